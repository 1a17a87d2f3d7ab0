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
export const bondMemberMissing = defineRule({
  id: 'bond-member-missing',
  area: 'network',
  severity: 'warning',
  traits: { logUnit: 'kernel' },
  causedBy: ['network'],
  needs: ['nodes', 'nodeNetwork'],
  lasting: false,
  fix: 'repair-ports',
  repairs: [editInterface],
  alsoRepairedBy: ['network-edit', 'network-remove', 'network-apply', 'network-put-back'],
  check: ({ nodes, nodeNetwork }) =>
    readingsOfOnlineNodes(nodeNetwork, nodes).flatMap(({ node, part }) =>
      part.value.interfaces
        .filter((item) => item.type === 'bond')
        .flatMap((item) => {
          const missing = parsePortList(item.slaves).filter((port) => isPortMissing(port, part.value.interfaces))
          if (missing.length === 0) return []
          return [
            {
              subject: nodeSubject(node.name, item.iface),
              params: { node: node.name, iface: item.iface, missing: joinSorted(missing) },
              evidence: [
                evidenceFrom(part, `${item.iface} slaves`, item.slaves),
                evidenceFrom(part, 'not there', joinSorted(missing)),
              ],
            },
          ]
        }),
    ),
})
