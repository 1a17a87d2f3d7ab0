import { fixSettings } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { cpuTypeOf, unmappedDevicesOf } from '../../helpers/guest-config.ts'
import { guestMatch, vmsWithConfig } from '../../helpers/inspected-guests.ts'
import { onlineNodesOf } from '../../helpers/nodes.ts'

/**
 * The CPU type "host" gives a guest every feature of the node's CPU, so a live migration to a CPU with other features
 * crashes it.
 */
export const cpuHostInMixedCluster = defineRule({
  id: 'cpu-host-in-mixed-cluster',
  area: 'guest',
  severity: 'warning',
  causedBy: ['guest-cpu'],
  needs: ['guests', 'guestConfigs', 'nodes'],
  impact: 'advice',
  templates: 'too',
  fix: 'choose-cpu-type',
  repairs: [fixSettings],
  learnMore: 'https://pve.proxmox.com/wiki/QEMU/KVM_Virtual_Machines#qm_cpu',
  check: (facts) => {
    const known = onlineNodesOf(facts.nodes).filter((node) => node.cpuModel !== null && !node.ghost)
    if (new Set(known.map((node) => node.cpuModel)).size < 2) return []
    const models = known.map((node) => evidenceFrom(facts.nodes, `${node.name} processor`, node.cpuModel))
    return vmsWithConfig(facts)
      .filter(({ config }) => cpuTypeOf(config) === 'host' && unmappedDevicesOf(config).length === 0)
      .map((item) => guestMatch(item, ['cpu'], { evidence: models }))
  },
})
