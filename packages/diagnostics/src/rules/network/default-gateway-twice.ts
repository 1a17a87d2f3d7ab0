import { defineRule } from '../../engine/define-rule.ts'
import { seen } from '../../engine/evidence.ts'
import { nodeSubject, readOnline } from '../../helpers/nodes.ts'
import { listed } from '../../helpers/numbers.ts'

export const defaultGatewayTwice = defineRule({
  id: 'default-gateway-twice',
  area: 'network',
  severity: 'warning',
  effects: 'none',
  needs: ['nodes', 'nodeNetwork'],
  fix: 'one-gateway',
  check: ({ nodes, nodeNetwork }) =>
    readOnline(nodeNetwork, nodes).flatMap(({ node, part }) => {
      const gates = part.value.interfaces.filter((item) => item.gateway !== undefined && item.gateway !== '')
      if (gates.length < 2) return []
      return [
        {
          subject: nodeSubject(node.name, 'gateway'),
          params: { node: node.name, gateways: listed(gates.map((item) => `${item.iface}: ${item.gateway}`)) },
          evidence: gates.map((item) => seen(part, `${item.iface} gateway`, item.gateway)),
        },
      ]
    }),
})
