import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { onlineNodesOf } from '../../helpers/nodes.ts'
import { joinSorted } from '../../helpers/numbers.ts'

export const nodeCpuModelsDifferVendor = defineRule({
  id: 'node-cpu-models-differ-vendor',
  area: 'node',
  severity: 'notice',
  causedBy: [],
  needs: ['nodes'],
  lasting: true,
  fix: 'plan-migration',
  repairs: { manual: 'the hardware differs' },
  learnMore: 'https://pve.proxmox.com/wiki/Cluster_Manager#_requirements',
  check: ({ nodes }) => {
    const known = onlineNodesOf(nodes).flatMap(({ name, cpuModel }) => {
      const vendor = vendorOf(cpuModel)
      return vendor === null ? [] : [{ name, vendor, cpuModel }]
    })
    if (new Set(known.map((node) => node.vendor)).size < 2) return []
    return [
      {
        subject: { kind: 'cluster', id: 'cpu-vendors' },
        params: { vendors: joinSorted(known.map((node) => `${node.name}: ${node.vendor}`)) },
        evidence: known.map((node) =>
          evidenceFrom(
            { call: `GET /nodes/${node.name}/status`, readAt: nodes.readAt },
            'cpuinfo.model',
            node.cpuModel,
          ),
        ),
      },
    ]
  },
})

function vendorOf(model: string | null): string | null {
  if (/intel/i.test(model ?? '')) return 'Intel'
  return /\bamd\b/i.test(model ?? '') ? 'AMD' : null
}
