import { fitMemoryToNode, editHardware } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { memoryMibOf } from '../../helpers/guest-config.ts'
import { guestMatch, nodeOf } from '../../helpers/inspected-guests.ts'
import { scanVms } from '../../helpers/scan-configs.ts'

const mib = 1024 ** 2
const bytesOf = scanVms((config) => {
  const memory = memoryMibOf(config)
  return memory === null ? null : memory * mib
})

/** A container's memory is only a limit; a VM may actually use all of it. */
export const memoryOverNode = defineRule({
  id: 'memory-over-node',
  area: 'guest',
  severity: 'warning',
  causedBy: ['guest-memory'],
  effects: { warns: ['starts-guest'] },
  needs: ['guests', 'guestConfigs', 'nodes'],
  fix: 'size-guest',
  repairs: [fitMemoryToNode, editHardware],
  alsoRepairedBy: ['guest-config', 'guest-repair-start'],
  check: (facts) => {
    // A VM that fits on the smallest node fits on all, so most guests need no further check.
    const smallest = Math.min(...facts.nodes.value.map((node) => node.memoryMax ?? 0).filter((bytes) => bytes > 0))
    return bytesOf(facts).flatMap(({ item, held: memory }) => {
      const node = memory > smallest ? nodeOf(facts.nodes, item.guest) : undefined
      if (!node || node.memoryMax === null || node.memoryMax <= 0 || memory <= node.memoryMax) return []
      return [
        guestMatch(item, ['memory', 'balloon'], {
          // Sizes are in MiB, like PVE's own field. Rounded to GiB, a 16 GiB VM would be called too large for a 16 GiB
          // node.
          params: { node: node.name, memory: memory / mib, total: Math.floor(node.memoryMax / mib) },
          evidence: [evidenceFrom(facts.nodes, `${node.name} maxmem`, node.memoryMax)],
        }),
      ]
    })
  },
})
