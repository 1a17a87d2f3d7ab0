import { defineRule } from '../../engine/define-rule.ts'
import { seen } from '../../engine/evidence.ts'
import { guestsOf, nodeSubject, storagesOf } from '../../helpers/nodes.ts'

/** Allows for guests that shut down, and for a slow boot. After that, a node that is missing is a problem. */
const expectedSec = 600

/** The services of a node that shuts down end one after another, and each would look like a failure of its own. */
export const nodeStoppedByChange = defineRule({
  id: 'node-stopped-by-change',
  area: 'node',
  severity: 'warning',
  effects: 'none',
  needs: ['stoppingNodes', 'guests', 'storages'],
  atOnce: true,
  onlyInTests: 'it is about a change that Steward is carrying out',
  fix: 'wait-for-node',
  check: ({ stoppingNodes, guests, storages }, { passed }) =>
    stoppingNodes.value
      .filter(({ since }) => !passed(since, expectedSec))
      .map(({ run, node, reboots }) => ({
        subject: nodeSubject(node, 'change'),
        params: { node, run, ...(!reboots && { context: 'off' }) },
        evidence: [seen(stoppingNodes, 'change', `R-${run}`)],
        explains: [
          nodeSubject(node),
          { kind: 'cluster', id: 'votes' } as const,
          ...guestsOf(node, guests),
          ...storagesOf(node, storages),
        ],
      })),
})
