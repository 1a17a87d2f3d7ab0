import { editNetwork, plan, valueOf } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import type { NetworkInterface } from '../../engine/rule-input.ts'
import { nodeSubject, readingsOfOnlineNodes } from '../../helpers/nodes.ts'

/**
 * Reports interfaces that should start at boot but are not up. Network cards are skipped, because they are switched on
 * by what uses them. So are interfaces with pending changes, because PVE lists them with those changes applied (pve-common:
 * src/PVE/INotify.pm).
 */
export const interfaceInactive = defineRule({
  id: 'interface-inactive',
  area: 'network',
  severity: 'warning',
  traits: { logUnit: 'kernel' },
  causedBy: ['network'],
  needs: ['nodes', 'nodeNetwork'],
  lasting: false,
  fix: 'bring-interface-up',
  repairs: [
    plan('bring-up', 'network-interface-up', (context) => ({
      node: context.node,
      name: valueOf(context, 'iface'),
    })),
    editNetwork,
  ],
  alsoRepairedBy: ['network-edit', 'network-remove', 'network-apply', 'network-put-back'],
  check: ({ nodes, nodeNetwork }) =>
    readingsOfOnlineNodes(nodeNetwork, nodes).flatMap(({ node, part }) =>
      part.value.interfaces
        .filter((item) => isDown(item) && !isChanging(item.iface, part.value.changes))
        .map((item) => ({
          subject: nodeSubject(node.name, item.iface),
          params: { node: node.name, iface: item.iface, type: item.type },
          evidence: [
            evidenceFrom(part, `${item.iface} autostart`, item.autostart),
            evidenceFrom(part, `${item.iface} active`, item.active ?? 'absent'),
          ],
        })),
    ),
})

/**
 * Only these types have a state of their own. An alias shares its card's state, and types that PVE does not know have
 * none.
 */
const judged = new Set(['bridge', 'bond', 'vlan', 'OVSBridge', 'OVSBond', 'OVSIntPort'])
const isDown = (item: NetworkInterface) => Boolean(item.autostart) && !item.active && judged.has(item.type)

const isChanging = (iface: string, changes: string | null) =>
  changes !== null && changes.split(/[\s:]+/).includes(iface)
