import { chooseBridge, editHardware, editNetwork } from '@steward/causes/repairs'
import { isStandardBridgeName } from '@steward/verdicts/dependencies'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { nodeInterfacesForGuest } from '../../helpers/bridges.ts'
import { networkCardsOf } from '../../helpers/guest-config.ts'
import { guestMatch } from '../../helpers/inspected-guests.ts'
import { joinSorted } from '../../helpers/numbers.ts'
import { scanConfigs, nullIfEmpty } from '../../helpers/scan-configs.ts'

const bridged = scanConfigs((config) =>
  nullIfEmpty(networkCardsOf(config).filter((net) => isStandardBridgeName(net.bridge))),
)

/**
 * A guest fails to start with "bridge 'vmbr1' does not exist", for example after a migration to a node that is
 * configured differently.
 */
export const bridgeMissingOnNode = defineRule({
  id: 'bridge-missing-on-node',
  area: 'guest',
  severity: 'warning',
  causedBy: ['guest-network', 'network'],
  effects: { warns: ['starts-guest'] },
  needs: ['guests', 'guestConfigs', 'nodeNetwork'],
  fix: 'fix-guest-network',
  repairs: [chooseBridge, editHardware, editNetwork],
  alsoRepairedBy: ['guest-network', 'guest-network-remove', 'guest-repair-start'],
  check: (facts) =>
    bridged(facts).flatMap(({ item, held }) => {
      const interfaces = nodeInterfacesForGuest(item, facts)
      if (!interfaces) return []
      const lost = held.filter((net) => !interfaces.find(net.bridge ?? ''))
      if (lost.length === 0) return []
      const bridges = joinSorted(new Set(lost.flatMap((net) => net.bridge ?? [])))
      const there = joinSorted(interfaces.part.value.interfaces.map((row) => row.iface))
      return [
        guestMatch(
          item,
          lost.map((net) => net.key),
          {
            params: { node: item.guest.node, bridges, nic: lost[0]?.key ?? '' },
            evidence: [evidenceFrom(interfaces.part, 'interfaces', there)],
          },
        ),
      ]
    }),
})
