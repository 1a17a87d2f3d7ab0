import { editHostsFile } from '@steward/causes/repairs'
import { addressesInHostsFile } from '@steward/pve-format'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { nodeSubject, readingsOfOnlineNodes } from '../../helpers/nodes.ts'

/** pmxcfs only resolves the node's name when it starts, so the fault stays hidden until the next boot or update. */
export const nodeMissingFromHosts = defineRule({
  id: 'node-missing-from-hosts',
  area: 'network',
  severity: 'warning',
  causedBy: ['network'],
  effects: { optOut: { from: 'dependents', reason: 'a running node is not affected' } },
  needs: ['nodes', 'nodeHosts'],
  lasting: true,
  fix: 'correct-hosts-file',
  repairs: [editHostsFile],
  check: ({ nodes, nodeHosts }) =>
    readingsOfOnlineNodes(nodeHosts, nodes)
      .filter(({ node, part }) => addressesInHostsFile(part.value.data, node.name).length === 0)
      .map(({ node: { name }, part }) => ({
        subject: nodeSubject(name, 'hosts'),
        params: { node: name },
        evidence: [evidenceFrom(part, `addresses of ${name}, without loopback`, 0)],
      })),
})
