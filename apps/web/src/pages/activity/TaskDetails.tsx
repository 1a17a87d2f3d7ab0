import type { TaskRow } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { type GuestNames, useClusterId } from '../../cluster/index.ts'
import { formatClock, formatDay } from '../../format/index.ts'
import { useLocale } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { CopyButton, KeyValues, UntrustedText } from '../../ui/index.ts'
import { TaskSubject, TaskUser } from './TaskLabels.tsx'
import { TaskDuration } from './Times.tsx'

export function TaskDetails({ task, names }: { task: TaskRow; names: GuestNames }) {
  const { t } = useLocale()
  const cluster = useClusterId()
  return (
    <KeyValues
      rows={[
        { label: t('activity:subject'), value: <TaskSubject task={task} names={names} />, raw: task.type },
        {
          label: t('activity:node'),
          value: (
            <Link {...paths.node(cluster, task.node)} className="link">
              <UntrustedText text={task.node} max={63} />
            </Link>
          ),
        },
        { label: t('activity:who'), value: <TaskUser task={task} /> },
        { label: t('activity:started'), value: <Exact at={task.startedAt} /> },
        {
          label: t('activity:ended'),
          value: task.endedAt === null ? <NoEnd task={task} /> : <Exact at={task.endedAt} />,
        },
        { label: t('activity:duration'), value: <TaskDuration task={task} /> },
        {
          label: t('activity:upid'),
          value: (
            <span className="flex flex-wrap items-center gap-x-3 gap-y-1">
              <UntrustedText text={task.id} max={400} mono />
              <CopyButton text={task.id} />
            </span>
          ),
        },
      ]}
    />
  )
}

function Exact({ at }: { at: number }) {
  const { locale } = useLocale()
  return (
    <time dateTime={new Date(at * 1000).toISOString()}>
      {formatDay(at, locale)} {formatClock(at, true)}
    </time>
  )
}

/** Explains a missing end time: a node's status of a single task lacks it, unlike the cluster's lists. */
function NoEnd({ task }: { task: TaskRow }) {
  const { t } = useLocale()
  const runs = task.state === 'running' && !task.unconfirmed
  return <span className="text-ink-3">{runs ? '–' : t('activity:endOpen')}</span>
}
