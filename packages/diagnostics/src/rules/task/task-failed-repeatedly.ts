import { showTaskLog } from '@steward/causes/repairs'
import type { TaskRow } from '@steward/contracts'
import { defineRule, type ProblemSubject } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { isMissingInput, type RuleInputs } from '../../engine/rule-input.ts'
import { explainTask } from '../../helpers/explanations.ts'
import { knowledgeInputs } from '../../helpers/knowledge.ts'
import { isConsoleTask, isGuestTask, wasTaskInterrupted } from '../../helpers/task-kinds.ts'
import { taskParams } from '../../helpers/task-params.ts'

/** Reports a task that keeps failing, with no success since. Backups have their own rules. */
export const taskFailedRepeatedly = defineRule({
  id: 'task-failed-repeatedly',
  area: 'task',
  severity: 'warning',
  causedBy: [],
  needs: ['tasks'],
  wants: [...knowledgeInputs, 'guests'],
  settings: {
    failures: { unit: 'count', home: 3, production: 3, min: 2, max: 20 },
    within: { unit: 'hours', home: 24, production: 24, min: 1, max: 168 },
  },
  lasting: true,
  fix: 'check-task',
  repairs: [showTaskLog],
  alsoRepairedBy: ['guest-repair-start'],
  check: ({ tasks, ...inputs }, { now, settings }) =>
    [...grouped(tasks.value)].flatMap(([key, group]) => {
      const sorted = group.toSorted((a, b) => b.startedAt - a.startedAt)
      const well = sorted.findIndex((task) => task.state === 'ok' || task.state === 'warnings')
      const failures = (well === -1 ? sorted : sorted.slice(0, well)).filter(
        (task) =>
          task.state === 'failed' && !wasTaskInterrupted(task.exit) && now - task.startedAt <= settings.within * 3600,
      )
      const [last] = failures
      if (!last || failures.length < settings.failures || isOfRemovedGuest(last, inputs.guests)) return []
      const explanation = explainTask(inputs, last)
      // Other causes, such as a lock, come and go, so only a success shows that they are over.
      const dependsOnDisks = explanation?.cause?.id === 'snapshot-unsupported'
      if (dependsOnDisks && explanation.cause?.isGone) return []
      const hasConfig = !isMissingInput(inputs.guestConfigs) && inputs.guestConfigs.read.has(last.subject)
      const subject = subjectOf(last, key)
      const params = taskParams(last)
      return [
        {
          subject,
          began: last.endedAt ?? last.startedAt,
          explanation,
          unsure: dependsOnDisks && !hasConfig,
          params: {
            ...params,
            ...(subject.kind === 'guest' && 'operation' in params && { context: 'guest' }),
            count: failures.length,
            error: last.exit ?? '–',
          },
          evidence: failures.slice(0, 5).map((task) => evidenceFrom(tasks, task.id, task.exit)),
        },
      ]
    }),
})

/** A creation or restore that fails leaves no guest either. */
const isOfRemovedGuest = ({ type, subject }: TaskRow, guests: RuleInputs['guests']): boolean =>
  isGuestTask(type, subject) &&
  !/(?:create|restore)$/.test(type) &&
  !isMissingInput(guests) &&
  !guests.value.some(({ id }) => id === subject)

function grouped(tasks: readonly TaskRow[]): Map<string, TaskRow[]> {
  const groups = new Map<string, TaskRow[]>()
  for (const task of tasks) {
    if (isConsoleTask(task.type) || task.type === 'vzdump') continue
    // Guest tasks are grouped across nodes, because the guest may have moved. Other tasks are grouped by node.
    const key = isGuestTask(task.type, task.subject)
      ? `${task.subject}/${task.type}`
      : [task.node, task.type, ...(task.subject === '' ? [] : [task.subject])].join('/')
    groups.set(key, [...(groups.get(key) ?? []), task])
  }
  return groups
}

const subjectOf = (task: TaskRow, key: string): ProblemSubject => ({
  kind: isGuestTask(task.type, task.subject) ? 'guest' : 'node',
  id: key,
})
