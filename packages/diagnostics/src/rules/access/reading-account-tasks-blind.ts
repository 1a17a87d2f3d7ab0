import { page, plan } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { onlineNodesOf } from '../../helpers/nodes.ts'
import { joinSorted } from '../../helpers/numbers.ts'

/**
 * A node's usage data and its tasks require the same permission, Sys.Audit: if the data is hidden, so are the tasks of
 * other users.
 */
export const readingAccountTasksBlind = defineRule({
  id: 'reading-account-tasks-blind',
  area: 'access',
  severity: 'warning',
  causedBy: ['access'],
  needs: ['nodes', 'tasks'],
  confirmSec: 60,
  fix: 'grant-reading',
  repairs: [plan('give-read-access', 'reading-access', () => ({})), page('check-permissions', 'permissions')],
  check: ({ nodes, tasks }) => {
    const blind = onlineNodesOf(nodes).filter((node) => node.unknown === 'no-right')
    if (blind.length === 0) return []
    return [
      {
        subject: { kind: 'steward', id: 'tasks' },
        params: { nodes: joinSorted(blind.map((node) => node.name)), count: blind.length },
        evidence: [
          ...blind.map((node) => evidenceFrom(nodes, `figures of ${node.name}`, null)),
          evidenceFrom(tasks, 'tasks listed', tasks.value.length),
        ],
      },
    ]
  },
})
