import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { nodeSubject } from '../../helpers/nodes.ts'
import { wasTaskInterrupted } from '../../helpers/task-kinds.ts'

/** The newest backup task of a node (or of one guest on it) decides: a later success ends the problem. */
export const backupFailed = defineRule({
  id: 'backup-failed',
  area: 'backup',
  severity: 'warning',
  effects: 'none',
  needs: ['tasks'],
  settings: { within: { unit: 'days', home: 7, production: 7, min: 1, max: 60 } },
  lasting: true,
  fix: 'look-at-backup',
  check: ({ tasks }, { now, settings }) => {
    const newest = new Map<string, (typeof tasks.value)[number]>()
    for (const task of tasks.value) {
      if (task.type !== 'vzdump' || task.state === 'running') continue
      const key = `${task.node}/${task.subject === '' ? 'job' : task.subject}`
      const before = newest.get(key)
      if (before === undefined || before.startedAt < task.startedAt) newest.set(key, task)
    }
    return [...newest].flatMap(([key, task]) => {
      if (task.state !== 'failed' || wasTaskInterrupted(task.exit) || now - task.startedAt > settings.within * 86_400)
        return []
      const error = task.exit ?? '–'
      return [
        {
          subject: nodeSubject(key, 'vzdump'),
          began: task.endedAt ?? task.startedAt,
          // A job for several guests names none of them, so its error message is more informative.
          params: { node: task.node, about: task.subject || error, error, ...(task.subject && { context: 'guest' }) },
          evidence: [evidenceFrom(tasks, task.id, task.exit)],
        },
      ]
    })
  },
})
