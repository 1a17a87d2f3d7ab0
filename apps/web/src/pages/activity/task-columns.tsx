import type { TaskRow } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { type GuestNames, TaskStateText } from '../../cluster/index.ts'
import type { T } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { StopTask } from '../../runs/index.ts'
import { type Column, UntrustedText } from '../../ui/index.ts'
import { taskGuestId, taskFilterStateOf } from './filter.ts'
import { TaskSubject, taskTypeLabel, TaskUser } from './TaskLabels.tsx'
import { Timestamp, TaskDuration } from './Times.tsx'

const sorted = () => null

/** The columns of a task table. Pass `sortable` only where the page sorts the rows itself. */
export function taskColumns(
  t: T,
  { cluster, names, sortable }: { cluster: string; names: GuestNames; sortable: boolean },
): Column<TaskRow>[] {
  const columns: Column<TaskRow>[] = [
    {
      id: 'what',
      head: t('activity:what'),
      width: '16rem',
      cell: (task) => (
        <Link {...paths.task(cluster, task.id)} preload={false}>
          {taskTypeLabel(task.type, t)}{' '}
          <span className="font-mono text-xs wrap-anywhere text-ink-3 font-normal">{task.type}</span>
        </Link>
      ),
    },
    {
      id: 'subject',
      head: t('activity:subject'),
      onPhone: 'beside',
      width: '12rem',
      cell: (task) => <TaskSubject task={task} names={names} />,
    },
    {
      id: 'state',
      head: t('activity:state'),
      onPhone: 'below',
      width: '22rem',
      cell: (task) => (
        <span className="flex items-center gap-x-3 max-sm:grid max-sm:justify-items-start [&>span:first-child]:whitespace-normal sm:[&>span:first-child>span]:line-clamp-2">
          <TaskStateText task={task} withReason />
          {taskFilterStateOf(task) === 'running' && (
            <StopTask task={{ upid: task.id, user: task.user }} guest={taskGuestId(task)} />
          )}
          <span className="sm:hidden text-ink-3">
            <UntrustedText text={task.node} max={63} />, <Timestamp at={task.startedAt} />, <TaskDuration task={task} />
          </span>
        </span>
      ),
    },
    {
      id: 'node',
      head: t('activity:node'),
      onPhone: 'never',
      cell: (task) => (
        <span className="text-ink-2">
          <UntrustedText text={task.node} max={63} />
        </span>
      ),
    },
    {
      id: 'user',
      from: 'lg',
      head: t('activity:user'),
      onPhone: 'never',
      cell: (task) => (
        <span className="text-ink-2">
          <TaskUser task={task} />
        </span>
      ),
    },
    {
      id: 'start',
      head: t('activity:start'),
      onPhone: 'never',
      align: 'end',
      cell: (task) => <Timestamp at={task.startedAt} />,
    },
    {
      id: 'took',
      head: t('activity:took'),
      onPhone: 'never',
      align: 'end',
      cell: (task) => <TaskDuration task={task} />,
    },
  ]
  return sortable ? columns.map((column) => ({ ...column, sortBy: sorted })) : columns
}
