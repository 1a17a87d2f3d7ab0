import { editInterface } from '@steward/causes/repairs'
import { isWireless, parsePortList } from '@steward/pve-format'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { nodeSubject, readingsOfOnlineNodes } from '../../helpers/nodes.ts'
import { joinSorted } from '../../helpers/numbers.ts'

/** A wireless client may only send with its own MAC address, so the guests behind it get no replies. */
export const wirelessInBridge = defineRule({
  id: 'wireless-in-bridge',
  area: 'network',
  severity: 'warning',
  causedBy: ['network'],
  needs: ['nodes', 'nodeNetwork'],
  fix: 'replace-wireless',
  repairs: [editInterface],
  alsoRepairedBy: ['network-edit', 'network-remove', 'network-apply', 'network-put-back'],
  learnMore: 'https://pve.proxmox.com/wiki/WLAN',
  check: ({ nodes, nodeNetwork }) =>
    readingsOfOnlineNodes(nodeNetwork, nodes).flatMap(({ node, part }) =>
      part.value.interfaces
        .filter((item) => item.type === 'bridge')
        .flatMap((item) => {
          const wireless = parsePortList(item.bridge_ports).filter(isWireless)
          if (wireless.length === 0) return []
          return [
            {
              subject: nodeSubject(node.name, item.iface),
              params: { node: node.name, iface: item.iface, ports: joinSorted(wireless) },
              evidence: [evidenceFrom(part, `${item.iface} bridge_ports`, item.bridge_ports)],
            },
          ]
        }),
    ),
})
