import type { TaskRow } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { type GuestNames, nameInTask, useClusterId } from '../../cluster/index.ts'
import { type T, useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { sanitizeInlineName, UntrustedText } from '../../ui/index.ts'
import { taskGuestId } from './filter.ts'
import { isTaskType } from './task-types.ts'

/** The label of a task type. An unknown type is shown as PVE's raw value. */
export const taskTypeLabel = (type: string, t: T): string =>
  isTaskType(type) ? t(`activity:type-${type}`) : sanitizeInlineName(type, 40)

/** The subject of a task: a guest's name, or the text that PVE gives. */
export function TaskSubject({ task, names }: { task: TaskRow; names: GuestNames }) {
  const cluster = useClusterId()
  const guest = taskGuestId(task)
  if (task.subject === '') return <span className="text-ink-3">–</span>
  const name = guest === null ? null : nameInTask(task, names)
  if (guest === null || name === undefined)
    return (
      <span className="text-ink-2">
        <UntrustedText text={task.subject} max={60} />
      </span>
    )
  return (
    // On a phone the whole card links to the task; the guest inside it remains a separate link.
    <Link {...paths.guest(cluster, guest)} className="link-quiet tap z-1">
      <UntrustedText text={name ?? guest} max={48} />
      {name !== null && <span className="text-ink-3 text-xs"> {guest}</span>}
    </Link>
  )
}

export function TaskUser({ task }: { task: Pick<TaskRow, 'user' | 'token'> }) {
  const t = useT()
  return (
    <>
      <UntrustedText text={task.user} max={60} />
      {task.token !== null && (
        <span className="text-ink-3"> {t('activity:token', { token: sanitizeInlineName(task.token, 40) })}</span>
      )}
    </>
  )
}
