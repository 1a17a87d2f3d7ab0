import { repairQuorum } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'

/** While a node joins, quorum may be lost for a few seconds, and passwords may be refused. */
export const clusterJoinRunning = defineRule({
  id: 'cluster-join-running',
  area: 'quorum',
  severity: 'notice',
  causedBy: [],
  needs: ['tasks'],
  confirmSec: 0,
  fix: 'wait-for-join',
  repairs: [repairQuorum],
  check: ({ tasks }) => {
    const running = tasks.value.find(
      (task) =>
        task.state === 'running' && !task.unconfirmed && (task.type === 'clusterjoin' || task.type === 'clustercreate'),
    )
    if (!running) return []
    return [
      {
        subject: { kind: 'cluster', id: 'join' },
        params: { node: running.node, type: running.type },
        evidence: [evidenceFrom(tasks, running.type, running.id)],
        explains: [
          { kind: 'cluster', id: 'votes' },
          { kind: 'cluster', id: 'status' },
        ],
      },
    ]
  },
})
