import { editInterface } from '@steward/causes/repairs'
import { parsePortList } from '@steward/pve-format'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { isPortMissing } from '@steward/verdicts/dependencies'
import { nodeSubject, readingsOfOnlineNodes } from '../../helpers/nodes.ts'
import { joinSorted } from '../../helpers/numbers.ts'

/**
 * After a kernel update or a change of slots, a card may have a new name, while the configuration still has the old
 * one.
 */
export const bridgePortMissing = defineRule({
  id: 'bridge-port-missing',
  area: 'network',
  severity: 'warning',
  traits: { logUnit: 'networking' },
  causedBy: ['network'],
  needs: ['nodes', 'nodeNetwork'],
  fix: 'repair-ports',
  repairs: [editInterface],
  alsoRepairedBy: ['network-edit', 'network-remove', 'network-apply', 'network-put-back'],
  check: ({ nodes, nodeNetwork }) =>
    readingsOfOnlineNodes(nodeNetwork, nodes).flatMap(({ node, part }) =>
      part.value.interfaces
        .filter((item) => item.type === 'bridge')
        .flatMap((item) => {
          const missing = parsePortList(item.bridge_ports).filter((port) => isPortMissing(port, part.value.interfaces))
          if (missing.length === 0) return []
          return [
            {
              subject: nodeSubject(node.name, item.iface),
              params: { node: node.name, iface: item.iface, missing: joinSorted(missing) },
              evidence: [
                evidenceFrom(part, `${item.iface} bridge_ports`, item.bridge_ports),
                evidenceFrom(part, 'not there', joinSorted(missing)),
              ],
              // The missing port also explains why the bridge is down.
              explains: [nodeSubject(node.name, item.iface)],
            },
          ]
        }),
    ),
})
