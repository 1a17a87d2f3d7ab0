import { portsOf } from '@steward/pve-format'
import { defineRule } from '../../engine/define-rule.ts'
import { seen } from '../../engine/evidence.ts'
import { isMissing } from '../../helpers/network-ports.ts'
import { nodeSubject, readOnline } from '../../helpers/nodes.ts'
import { listed } from '../../helpers/numbers.ts'

/**
 * After a kernel update or a change of slots, a card may have a new name, while the configuration still has the old
 * one.
 */
export const bridgePortMissing = defineRule({
  id: 'bridge-port-missing',
  area: 'network',
  severity: 'warning',
  effects: 'none',
  needs: ['nodes', 'nodeNetwork'],
  fix: 'repair-ports',
  check: ({ nodes, nodeNetwork }) =>
    readOnline(nodeNetwork, nodes).flatMap(({ node, part }) =>
      part.value.interfaces
        .filter((item) => item.type === 'bridge')
        .flatMap((item) => {
          const missing = portsOf(item.bridge_ports).filter((port) => isMissing(port, part.value.interfaces))
          if (missing.length === 0) return []
          return [
            {
              subject: nodeSubject(node.name, item.iface),
              params: { node: node.name, iface: item.iface, missing: listed(missing) },
              evidence: [
                seen(part, `${item.iface} bridge_ports`, item.bridge_ports),
                seen(part, 'not there', listed(missing)),
              ],
              // The missing port also explains why the bridge is down.
              explains: [nodeSubject(node.name, item.iface)],
            },
          ]
        }),
    ),
})
