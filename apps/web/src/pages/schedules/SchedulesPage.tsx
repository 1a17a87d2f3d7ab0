import type { ScheduleRow } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { useState } from 'react'
import { useTimeDerivedValue } from '../../api/index.ts'
import { ClusterFrame, useClusterId } from '../../cluster/index.ts'
import { daysBetween, formatClock, formatDateTime } from '../../format/index.ts'
import { type T, useLocale, useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { translateRunMessage, useOfferedRunbooks } from '../../runs/index.ts'
import {
  ButtonLink,
  type Column,
  DataTable,
  EmptyState,
  Loading,
  Notice,
  PageHead,
  sanitizeInlineName,
  StatusLabel,
  WithRunStrings,
} from '../../ui/index.ts'
import { offPeriodOf } from './off-period.ts'
import { ScheduleMenu } from './ScheduleMenu.tsx'
import { ScheduleResults } from './ScheduleResults.tsx'
import { describeRecurrence } from './timing.ts'
import { type Row, usePveRows } from './use-pve-rows.tsx'
import { useSchedules } from './use-schedules.ts'

const schedulable = ['guest-power', 'guest-snapshot', 'restore-test'] as const

/** Everything that repeats, by its next run. */
export function SchedulesPage() {
  const t = useT()
  const cluster = useClusterId()
  const offered = useOfferedRunbooks()
  return (
    <>
      <PageHead
        title={t('shell:schedules')}
        lead={t('schedules:lead')}
        aside={
          schedulable.some((runbook) => offered.has(runbook)) && (
            <ButtonLink icon="plus" variant="primary" {...paths.scheduleForm(cluster)}>
              {t('actions:schedule')}
            </ButtonLink>
          )
        }
      />
      <WithRunStrings fallback={<Loading rows={4} />}>
        <ScheduleTable />
      </WithRunStrings>
    </>
  )
}

const sortKeyOf = ({ isPaused, nextAt }: Row): number =>
  isPaused ? Number.MAX_VALUE : (nextAt ?? Number.MAX_SAFE_INTEGER)

function ScheduleTable() {
  const { t, locale } = useLocale()
  const cluster = useClusterId()
  const source = useSchedules()
  const [notice, setNotice] = useState<string | null>(null)
  const columns = useColumns()
  const own = source.rows.map((schedule): Row => {
    const title = translateRunMessage(t, schedule.title)
    return {
      key: String(schedule.id),
      name: schedule.mayEdit ? (
        <Link {...paths.scheduleForm(cluster, { id: String(schedule.id) })}>{title}</Link>
      ) : (
        title
      ),
      note: schedule.problem ? (
        <StatusLabel mark="warn" tone="warn" wrap>
          {translateRunMessage(t, schedule.problem)}
        </StatusLabel>
      ) : (
        noteOf(t, schedule, source.rows)
      ),
      when: describeRecurrence(t, locale, schedule.definition.recurrence),
      nextAt: schedule.next?.at ?? null,
      isPaused: schedule.paused !== null,
      results: <ScheduleResults schedule={schedule} />,
      actions: <ScheduleMenu schedule={schedule} onNotice={setNotice} />,
    }
  })
  const rows = [...own, ...usePveRows()].toSorted((a, b) => sortKeyOf(a) - sortKeyOf(b))
  return (
    <ClusterFrame source={source}>
      <div className="grid grid-cols-1 gap-3 pt-3">
        <div role="status" className="empty:hidden">
          {notice !== null && <Notice tone="warn">{notice}</Notice>}
        </div>
        {rows.length === 0 ? (
          <EmptyState title={t('schedules:none')}>{t('schedules:noneWhy')}</EmptyState>
        ) : (
          <DataTable label={t('shell:schedules')} columns={columns} rows={rows} keyOf={({ key }) => key} arranged />
        )}
      </div>
    </ClusterFrame>
  )
}

function noteOf(t: T, schedule: ScheduleRow, all: readonly ScheduleRow[]): string {
  const {
    paused,
    definition: { action },
  } = schedule
  const period = offPeriodOf(schedule, all)
  if (period) return t('schedules:offPeriod', period)
  if (paused?.by) return t('schedules:pausedBy', { user: sanitizeInlineName(paused.by, 64) })
  if (action.kind === 'application-updates') return action.applications?.join(t('comma')) ?? t('applications:all')
  if (action.kind !== 'snapshot') return ''
  const { 'keep-last': keepCount, keepDays } = action
  return [
    keepCount && t('schedules:keepsCount', { number: keepCount }),
    keepDays && t('schedules:keepsDays', { count: keepDays }),
  ]
    .filter(Boolean)
    .join(' · ')
}

function useColumns(): Column<Row>[] {
  const { t, locale } = useLocale()
  const minute = useTimeDerivedValue((now) => Math.floor(now / 60) * 60)
  function nextText({ isPaused, nextAt }: Row): string {
    if (isPaused) return t('schedules:paused')
    if (nextAt === null) return ''
    if (nextAt < minute) return t('schedules:waiting')
    // A time alone would only repeat the column before it.
    const isToday = daysBetween(minute, nextAt) === 0
    return isToday ? t('backups:today', { time: formatClock(nextAt) }) : formatDateTime(nextAt, locale)
  }
  return [
    {
      id: 'name',
      head: t('schedules:what'),
      width: '36%',
      cell: ({ name, note }) => (
        <>
          {name}
          <div className="text-xs font-normal text-ink-3">{note}</div>
        </>
      ),
    },
    { id: 'when', head: t('schedules:when'), onPhone: 'below', cell: ({ when }) => when },
    {
      id: 'next',
      head: t('schedules:next'),
      onPhone: 'below',
      cell: (row) => (
        <>
          {!row.isPaused && row.nextAt !== null && <span className="sm:hidden">{t('schedules:next')} </span>}
          {nextText(row)}
        </>
      ),
    },
    { id: 'results', head: t('schedules:results'), onPhone: 'below', width: '28%', cell: ({ results }) => results },
    {
      id: 'actions',
      head: t('actions:all'),
      headCell: <span className="sr-only">{t('actions:all')}</span>,
      onPhone: 'actions',
      align: 'end',
      cell: ({ actions }) => actions,
    },
  ]
}
