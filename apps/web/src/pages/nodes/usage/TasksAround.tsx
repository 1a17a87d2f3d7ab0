import type { TaskRow } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { pveQuery } from '../../../api/index.ts'
import { nameInTask, useClusterId, useTasks } from '../../../cluster/index.ts'
import { formatClock, formatDateTime } from '../../../format/index.ts'
import { useLocale } from '../../../messages/index.ts'
import { paths } from '../../../routes/index.ts'
import { cx, sanitizeInlineName } from '../../../ui/index.ts'
import { taskTypeLabel, toTaskRow, useGuestNames } from '../../activity/index.ts'
import { rowLinkClass, UsageList, usageRowClass } from './UsageRows.tsx'

const maxShown = 4
const nearSec = 3600
/** PVE selects tasks by their start, and a backup can take a day. */
const longestTaskSec = 86_400
const limit = 500

const isWork = ({ type }: TaskRow) => !/^(vnc|spice|termproxy)/.test(type)

/** The node's tasks around the pinned time, or its latest ones. */
export function TasksAround({ node, time, stepSec }: { node: string; time: number | null; stepSec: number }) {
  const { t, locale } = useLocale()
  const cluster = useClusterId()
  const names = useGuestNames()
  const latest = useTasks()
    .rows.filter((task) => task.node === node && isWork(task))
    .toSorted((a, b) => b.startedAt - a.startedAt)
  const from = time ?? 0
  // Whole hours, so that nearby times share a request.
  const hour = Math.floor(from / nearSec) * nearSec
  const query = useQuery({
    ...pveQuery(
      cluster,
      'guestTasks',
      { node },
      { source: 'all', since: hour - longestTaskSec, until: hour + stepSec + 2 * nearSec, limit },
    ),
    enabled: time !== null,
  })
  const distanceOf = ({ startedAt, endedAt }: TaskRow) =>
    Math.max(0, startedAt - from - stepSec, from - (endedAt ?? from))
  const near = (query.data?.data ?? [])
    .map(toTaskRow)
    .filter((task) => isWork(task) && distanceOf(task) <= nearSec)
    .toSorted((a, b) => distanceOf(a) - distanceOf(b))
  const wasIdle = query.data && query.data.data.length < limit && near.every((task) => distanceOf(task) > 0)
  const rows = (time === null ? latest : near)
    .slice(0, maxShown)
    .map((task): { at: number; task?: TaskRow } => ({ at: task.startedAt, task }))
  if (wasIdle) rows.push({ at: from })
  const hasDates = rows.some(({ at }) => formatDateTime(at, locale, time ?? undefined) !== formatClock(at))

  function describe(task: TaskRow): string {
    const what =
      `${taskTypeLabel(task.type, t)} ${sanitizeInlineName(nameInTask(task, names) ?? task.subject, 40)}`.trim()
    if (task.state !== 'ok') return t('actions:withReason', { what, reason: t(`facts:task-${task.state}`) })
    return task.endedAt !== null && task.endedAt - task.startedAt >= 60
      ? t('node:taskDoneAt', { what, time: formatClock(task.endedAt) })
      : what
  }
  return (
    <UsageList
      title={time === null ? t('node:latestTasks') : t('node:around', { time: formatDateTime(time, locale) })}
      action={
        <Link {...paths.nodeLog(cluster, node, time === null ? {} : { at: String(time) })} className="link-action tap">
          {time === null ? t('node:latestLog') : t('node:logAt', { time: formatClock(time) })}
        </Link>
      }
    >
      {rows
        .toSorted((a, b) => (time === null ? b.at - a.at : a.at - b.at))
        .map(({ at, task }) => (
          <li key={task?.id ?? ''} className={usageRowClass}>
            <time className={cx('flex-none text-ink-3', hasDates ? 'min-w-24' : 'min-w-12')}>
              {formatDateTime(at, locale, time ?? undefined)}
            </time>{' '}
            {task ? (
              <Link {...paths.task(cluster, task.id)} className={cx(rowLinkClass, 'truncate')}>
                {describe(task)}
              </Link>
            ) : (
              <span className="text-ink-3">{t('node:noTaskThen')}</span>
            )}
          </li>
        ))}
      {rows.length === 0 && !query.isLoading && (
        <li className={cx(usageRowClass, 'text-ink-3')}>
          {t(time === null ? 'node:tasksNone' : 'facts:why-read-failed')}
        </li>
      )}
    </UsageList>
  )
}
