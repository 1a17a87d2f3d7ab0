import { fitCoresToNode, editHardware } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { vcpusOf } from '../../helpers/guest-config.ts'
import { guestMatch, nodeOf } from '../../helpers/inspected-guests.ts'
import { scanVms } from '../../helpers/scan-configs.ts'

const processors = scanVms(vcpusOf)

/**
 * PVE refuses to start a VM with more vCPUs than its node has: "MAX <n> vcpus allowed per VM on this node". A container
 * just gets fewer.
 */
export const vcpusOverNode = defineRule({
  id: 'vcpus-over-node',
  area: 'guest',
  severity: 'warning',
  causedBy: ['guest-cpu'],
  effects: { warns: ['starts-guest'] },
  needs: ['guests', 'guestConfigs', 'nodes'],
  fix: 'size-guest',
  repairs: [fitCoresToNode, editHardware],
  alsoRepairedBy: ['guest-config', 'guest-repair-start'],
  check: (facts) => {
    // A VM that fits on the smallest node fits on all, so most guests need no further check.
    const smallest = Math.min(...facts.nodes.value.map((node) => node.cpuMax ?? 0).filter((count) => count > 0))
    return processors(facts).flatMap(({ item, held: vcpus }) => {
      const node = vcpus > smallest ? nodeOf(facts.nodes, item.guest) : undefined
      if (!node || node.cpuMax === null || node.cpuMax <= 0 || vcpus <= node.cpuMax) return []
      return [
        guestMatch(item, ['cores', 'sockets'], {
          params: { node: node.name, vcpus, threads: node.cpuMax },
          evidence: [evidenceFrom(facts.nodes, `${node.name} maxcpu`, node.cpuMax)],
        }),
      ]
    })
  },
})
