import { repairNode } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { taskParams } from '../../helpers/task-params.ts'

/** A node that is off cannot report that its tasks have ended, so PVE lists them as running until it is back. */
export const taskUnconfirmed = defineRule({
  id: 'task-unconfirmed',
  area: 'task',
  severity: 'notice',
  causedBy: [],
  needs: ['tasks'],
  confirmSec: 60,
  atOnce: true,
  fix: 'bring-node-back',
  repairs: [repairNode],
  check: ({ tasks }) =>
    tasks.value
      .filter((task) => task.unconfirmed)
      .map((task) => ({
        subject: { kind: 'task' as const, id: task.id },
        params: taskParams(task),
        evidence: [evidenceFrom(tasks, 'listed as', 'running'), evidenceFrom(tasks, 'started at', task.startedAt)],
      })),
})
