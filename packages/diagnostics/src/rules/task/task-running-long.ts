import { showTaskLog } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { isConsoleTask } from '../../helpers/task-kinds.ts'
import { taskParams } from '../../helpers/task-params.ts'

export const taskRunningLong = defineRule({
  id: 'task-running-long',
  area: 'task',
  severity: 'notice',
  causedBy: [],
  needs: ['tasks'],
  settings: { hours: { unit: 'hours', home: 6, production: 6, min: 1, max: 168 } },
  lasting: false,
  fix: 'check-task',
  repairs: [showTaskLog],
  check: ({ tasks }, { now, passed, settings }) =>
    tasks.value
      .filter((task) => task.state === 'running' && !task.unconfirmed && !isConsoleTask(task.type))
      .filter((task) => passed(task.startedAt, settings.hours * 3600))
      .map((task) => ({
        subject: { kind: 'task' as const, id: task.id },
        began: task.startedAt,
        params: {
          ...taskParams(task),
          hours: Math.floor((now - task.startedAt) / 3600),
        },
        evidence: [evidenceFrom(tasks, 'started at', task.startedAt), evidenceFrom(tasks, 'user', task.user)],
      })),
})
