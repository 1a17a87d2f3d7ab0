import { defineRule } from '../../engine/define-rule.ts'
import { seen } from '../../engine/evidence.ts'
import { interfacesFor, isPlainBridge } from '../../helpers/bridges.ts'
import { netsOf } from '../../helpers/guest-config.ts'
import { foundIn } from '../../helpers/inspected-guests.ts'
import { listed } from '../../helpers/numbers.ts'
import { scanConfigs, some } from '../../helpers/scan-configs.ts'

const bridged = scanConfigs((config) => some(netsOf(config).filter((net) => isPlainBridge(net.bridge))))

/**
 * A guest fails to start with "bridge 'vmbr1' does not exist", for example after a migration to a node that is
 * configured differently.
 */
export const bridgeMissingOnNode = defineRule({
  id: 'bridge-missing-on-node',
  area: 'guest',
  severity: 'warning',
  effects: { warns: ['starts-guest'] },
  needs: ['guests', 'guestConfigs', 'nodeNetwork'],
  fix: 'mend-guest-network',
  check: (facts) =>
    bridged(facts).flatMap(({ item, held }) => {
      const interfaces = interfacesFor(item, facts)
      if (!interfaces) return []
      const lost = held.filter((net) => !interfaces.find(net.bridge ?? ''))
      if (lost.length === 0) return []
      const bridges = listed(new Set(lost.flatMap((net) => net.bridge ?? [])))
      const there = listed(interfaces.part.value.interfaces.map((row) => row.iface))
      return [
        foundIn(
          item,
          lost.map((net) => net.key),
          { params: { node: item.guest.node, bridges }, evidence: [seen(interfaces.part, 'interfaces', there)] },
        ),
      ]
    }),
})
