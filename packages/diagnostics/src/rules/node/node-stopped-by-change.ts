import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { guestSubjectsOnNode, nodeSubject, storageSubjectsOnNode } from '../../helpers/nodes.ts'

/**
 * How long a rebooting node may be away, allowing for guest shutdowns and a slow boot. After that, its absence is a
 * problem.
 */
const expectedSec = 600

/**
 * Reports a node that a change is shutting down. Its services stop one after another, and each would otherwise look
 * like a separate failure.
 */
export const nodeStoppedByChange = defineRule({
  id: 'node-stopped-by-change',
  area: 'node',
  severity: 'warning',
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
        evidence: [evidenceFrom(stoppingNodes, 'change', `R-${run}`)],
        explains: [
          nodeSubject(node),
          { kind: 'cluster', id: 'votes' } as const,
          ...guestSubjectsOnNode(node, guests),
          ...storageSubjectsOnNode(node, storages),
        ],
      })),
})
