import { editNetwork } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { nodeSubject, readingsOfOnlineNodes } from '../../helpers/nodes.ts'
import { joinSorted } from '../../helpers/numbers.ts'

export const defaultGatewayTwice = defineRule({
  id: 'default-gateway-twice',
  area: 'network',
  severity: 'warning',
  causedBy: ['network'],
  effects: { optOut: { from: 'dependents', reason: 'it only affects how the node itself is reached' } },
  needs: ['nodes', 'nodeNetwork'],
  fix: 'one-gateway',
  repairs: [editNetwork],
  alsoRepairedBy: ['network-edit', 'network-remove', 'network-apply', 'network-put-back'],
  check: ({ nodes, nodeNetwork }) =>
    readingsOfOnlineNodes(nodeNetwork, nodes).flatMap(({ node, part }) => {
      const gates = part.value.interfaces.filter((item) => item.gateway !== undefined && item.gateway !== '')
      if (gates.length < 2) return []
      return [
        {
          subject: nodeSubject(node.name, 'gateway'),
          params: { node: node.name, gateways: joinSorted(gates.map((item) => `${item.iface}: ${item.gateway}`)) },
          evidence: gates.map((item) => evidenceFrom(part, `${item.iface} gateway`, item.gateway)),
        },
      ]
    }),
})
