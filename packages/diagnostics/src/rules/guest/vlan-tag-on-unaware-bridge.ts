import { editHardware, editNetwork } from '@steward/causes/repairs'
import { parsePortList } from '@steward/pve-format'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { isMissingInput, type GuestNetworkCard, type NetworkInterface } from '../../engine/rule-input.ts'
import { nodeInterfacesForGuest } from '../../helpers/bridges.ts'
import { networkCardsOf } from '../../helpers/guest-config.ts'
import { guestMatch } from '../../helpers/inspected-guests.ts'
import { joinSorted } from '../../helpers/numbers.ts'
import { scanConfigs, nullIfEmpty } from '../../helpers/scan-configs.ts'

const tagged = scanConfigs((config) =>
  nullIfEmpty(
    networkCardsOf(config).flatMap((net) =>
      net.bridge !== null && /^\d+$/.test(net.options['tag'] ?? '') ? [{ net, bridge: net.bridge }] : [],
    ),
  ),
)

/**
 * On a bridge that is not VLAN aware, PVE creates another bridge for the tag on the physical port, which works. Without
 * a port, the start fails: "no physical interface on bridge 'vmbr1'". A VNet that is not VLAN aware takes no tag at all.
 */
export const vlanTagOnUnawareBridge = defineRule({
  id: 'vlan-tag-on-unaware-bridge',
  area: 'guest',
  severity: 'warning',
  causedBy: ['guest-network', 'network'],
  effects: { warns: ['starts-guest'] },
  needs: ['guests', 'guestConfigs', 'nodeNetwork'],
  wants: ['vnets'],
  fix: 'fix-guest-network',
  repairs: [editHardware, editNetwork],
  alsoRepairedBy: ['guest-network', 'guest-network-remove', 'guest-repair-start'],
  learnMore: 'https://pve.proxmox.com/wiki/Network_Configuration#sysadmin_network_vlan',
  check: (facts) =>
    tagged(facts).flatMap(({ item, held }) => {
      const interfaces = nodeInterfacesForGuest(item, facts)
      if (!interfaces) return []
      const stuck = held.flatMap(({ net, bridge: name }): { net: GuestNetworkCard; bridge: NetworkInterface }[] => {
        const vnet = isMissingInput(facts.vnets)
          ? undefined
          : facts.vnets.value.find((candidate) => candidate.vnet === name)
        if (vnet) return vnet.vlanaware ? [] : [{ net, bridge: { iface: name, type: 'vnet' } }]
        const bridge = interfaces.find(name)
        if (bridge?.type !== 'bridge' || bridge.bridge_vlan_aware) return []
        return parsePortList(bridge.bridge_ports).length === 0 ? [{ net, bridge }] : []
      })
      if (stuck.length === 0) return []
      return [
        guestMatch(
          item,
          stuck.map(({ net }) => net.key),
          {
            params: { node: item.guest.node, bridges: joinSorted(new Set(stuck.map(({ bridge }) => bridge.iface))) },
            evidence: stuck.flatMap(({ bridge }) => [
              evidenceFrom(interfaces.part, `${bridge.iface} bridge_vlan_aware`, bridge.bridge_vlan_aware),
              evidenceFrom(interfaces.part, `${bridge.iface} bridge_ports`, bridge.bridge_ports),
            ]),
          },
        ),
      ]
    }),
})
