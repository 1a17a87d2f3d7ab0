import { defineRule } from '../../engine/define-rule.ts'
import { seen } from '../../engine/evidence.ts'
import { onlineOf } from '../../helpers/nodes.ts'
import { listed } from '../../helpers/numbers.ts'

/**
 * A node's usage data and its tasks require the same permission, Sys.Audit: if the data is hidden, so are the tasks of
 * other users.
 */
export const readingAccountTasksBlind = defineRule({
  id: 'reading-account-tasks-blind',
  area: 'access',
  severity: 'warning',
  effects: 'none',
  needs: ['nodes', 'tasks'],
  confirmSec: 60,
  fix: 'grant-reading',
  check: ({ nodes, tasks }) => {
    const blind = onlineOf(nodes).filter((node) => node.unknown === 'no-right')
    if (blind.length === 0) return []
    return [
      {
        subject: { kind: 'steward', id: 'tasks' },
        params: { nodes: listed(blind.map((node) => node.name)), count: blind.length },
        evidence: [
          ...blind.map((node) => seen(nodes, `figures of ${node.name}`, null)),
          seen(tasks, 'tasks listed', tasks.value.length),
        ],
      },
    ]
  },
})
