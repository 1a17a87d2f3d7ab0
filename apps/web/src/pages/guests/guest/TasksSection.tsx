import type { GuestRow } from '@steward/contracts'
import type { PveTask } from '@steward/pve-format'
import { useQueries, useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { useMemo } from 'react'
import { useNow } from '../../../api/index.ts'
import {
  guestAuditPermission,
  PveQueryBoundary,
  taskStateDisplay,
  seesOwnTasksOnly,
  useCluster,
  useClusterId,
  useNodes,
  useTasks,
} from '../../../cluster/index.ts'
import { formatDuration, formatDateTime } from '../../../format/index.ts'
import { type T, useLocale, useT } from '../../../messages/index.ts'
import { paths } from '../../../routes/index.ts'
import { StopTask } from '../../../runs/index.ts'
import { type Column, DataTable, UntrustedText, Section, StatusLabel } from '../../../ui/index.ts'
import { taskTypeLabel } from '../../activity/index.ts'
import { formerNodesOf } from './former-nodes.ts'
import { withoutFormerGuests } from './own-tasks.ts'
import { pveTaskStateOf } from './use-events.ts'
import { tasksQuery } from './use-guest.ts'

const maxShown = 20

export function TasksSection({ guest }: { guest: GuestRow }) {
  const t = useT()
  const cluster = useClusterId()
  const tasks = useQuery({
    ...tasksQuery(cluster, guest, guest.node),
    refetchInterval: 15_000,
  })
  const before = useTasksElsewhere(guest)
  const { clusterStatus: source } = useCluster()
  const none = source !== null && seesOwnTasksOnly(source) ? 'guest:noOwnTasks' : 'guest:noTasks'
  const columns = useMemo(() => toColumns(t, cluster, guest.id), [t, cluster, guest.id])
  return (
    <Section label={t('guest:tasks')}>
      <PveQueryBoundary query={tasks} right={guestAuditPermission(guest.id)}>
        {(own) => {
          const data = withoutFormerGuests([...own, ...before])
            .toSorted((a, b) => b.starttime - a.starttime)
            .slice(0, maxShown)
          return data.length === 0 ? (
            <p className="text-sm text-ink-2">{t(none)}</p>
          ) : (
            <DataTable label={t('guest:tasks')} columns={columns} rows={data} keyOf={({ upid }) => upid} />
          )
        }}
      </PveQueryBoundary>
    </Section>
  )
}

/** Each node keeps the tasks that ran on it: after a migration the others have what came before. */
function useTasksElsewhere(guest: GuestRow): PveTask[] {
  const cluster = useClusterId()
  const selected = formerNodesOf(guest, { nodes: useNodes().rows, tasks: useTasks().rows })
  const replies = useQueries({
    queries: selected.map((node) => ({
      ...tasksQuery(cluster, guest, node),
      staleTime: 60_000,
    })),
  })
  return replies.flatMap(({ data }) => data?.data ?? [])
}

function toColumns(t: T, cluster: string, guest: string): Column<PveTask>[] {
  return [
    {
      id: 'what',
      head: t('guest:taskWhat'),
      width: '11rem',
      cell: ({ type, upid }) => <Link {...paths.task(cluster, upid)}>{taskTypeLabel(type, t)}</Link>,
    },
    {
      id: 'state',
      head: t('overview:state'),
      onPhone: 'below',
      cell: (task) => {
        const display = taskStateDisplay(
          { state: pveTaskStateOf(task), exit: task.status ?? null, unconfirmed: false },
          t,
        )
        return (
          <StatusLabel wrap mark={display.mark} tone={display.tone}>
            {display.word} {pveTaskStateOf(task) === 'running' && <StopTask task={task} guest={guest} />}
            {display.reason !== null && display.reason !== 'RUNNING' && (
              <span className="text-ink-3">
                {' · '}
                <UntrustedText text={display.reason} max={120} />
              </span>
            )}
          </StatusLabel>
        )
      },
    },
    {
      id: 'user',
      head: t('guest:taskUser'),
      onPhone: 'never',
      cell: ({ user }) => <UntrustedText text={user} max={63} />,
    },
    {
      id: 'when',
      head: t('guest:taskWhen'),
      onPhone: 'beside',
      align: 'end',
      cell: ({ starttime }) => <Moment at={starttime} />,
    },
    { id: 'took', head: t('guest:taskTook'), onPhone: 'never', align: 'end', cell: (task) => <Took task={task} /> },
  ]
}

function Moment({ at }: { at: number }) {
  const { locale } = useLocale()
  const now = useNow()
  return <time className="text-ink-2">{formatDateTime(at, locale, now)}</time>
}

function Took({ task }: { task: PveTask }) {
  const { locale } = useLocale()
  const now = useNow()
  return <span className="text-ink-2">{formatDuration((task.endtime ?? now) - task.starttime, locale, true)}</span>
}
