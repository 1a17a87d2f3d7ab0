import { editInterface } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { nodeSubject, readingsOfOnlineNodes } from '../../helpers/nodes.ts'

export const nodeAddressByDhcp = defineRule({
  id: 'node-address-by-dhcp',
  area: 'network',
  severity: 'warning',
  impact: 'advice',
  causedBy: ['network'],
  effects: { optOut: { from: 'dependents', reason: 'it only affects how the node itself is reached' } },
  needs: ['nodes', 'nodeNetwork'],
  fix: 'fix-address',
  repairs: [editInterface],
  alsoRepairedBy: ['network-edit', 'network-remove', 'network-apply', 'network-put-back'],
  check: ({ nodes, nodeNetwork }) =>
    readingsOfOnlineNodes(nodeNetwork, nodes).flatMap(({ node, part }) => {
      const { interfaces } = part.value
      const leased = interfaces.find((item) => item.method === 'dhcp' && item.type !== 'loopback')
      // If the node's own address is static, DHCP is for something else.
      const written = interfaces.some(
        (item) => item.method === 'static' && (item.address === node.address || item.gateway !== undefined),
      )
      if (!leased || written) return []
      return [
        {
          subject: nodeSubject(node.name, 'address'),
          params: { node: node.name, iface: leased.iface },
          evidence: [
            evidenceFrom(part, `${leased.iface} method`, leased.method),
            evidenceFrom(nodes, 'address', node.address),
          ],
        },
      ]
    }),
})
