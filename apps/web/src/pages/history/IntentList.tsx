import type { HistoryProblem } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { useMemo, useState } from 'react'
import { apiQuery, useTimeDerivedValue } from '../../api/index.ts'
import { OwnTasksNote, useClusterId, useFindings, useGuests } from '../../cluster/index.ts'
import { formatClock } from '../../format/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { runDisplayState, RunFollowUp, runStateAppearance, useRunsWithChildren } from '../../runs/index.ts'
import { Button, cx, Loading, StatusIcon, StatusLabel } from '../../ui/index.ts'
import { DaySections, useActivityFilter } from '../activity/index.ts'
import { useRecentEvents } from '../overview/index.ts'
import { type ActivityRow, backupRow, intentRow, problemRow, rowsWithUndo } from './activity-rows.ts'
import { backupRoundsOf } from './backup-rounds.ts'
import { incidentRow, includesEvent, includesProblem } from './incident-rows.ts'
import { groupByIntent } from './intents.ts'
import { isEvent, tellsOf } from './past-problems.ts'

const pageSize = 200

/** Changes, backups, problems and reboots of the last days, newest first. */
export function IntentList({ days, problems }: { days: number; problems: readonly HistoryProblem[] }) {
  const t = useT()
  const cluster = useClusterId()
  const runs = useRunsWithChildren()
  const since = useTimeDerivedValue((now) => Math.floor(now / 60) * 60) - days * 86_400
  const { events, describe, hasFailed, hasOlderVersions } = useRecentEvents(since, days)
  const matches = useActivityFilter()
  const [limit, setLimit] = useState(pageSize)
  const backups = useQuery({
    ...apiQuery('readBackupHistory', { params: { cluster }, query: {} }),
    refetchInterval: 300_000,
  })
  const outages = useQuery({ ...apiQuery('listIncidents', { params: { cluster } }), staleTime: 0 })
  const rounds = useMemo(() => (backups.data ? backupRoundsOf(backups.data, runs.rows) : []), [backups.data, runs.rows])
  const names = new Map(useGuests().rows.map(({ id, name }) => [id, name]))
  const listed = new Set(useFindings().rows.map(({ id }) => id))
  if (!events || runs.isLoading || backups.isPending || outages.isPending) return <Loading rows={6} />

  const context = { t, cluster, names, describe }
  const isRecent = ({ at }: { at: number }) => at >= since
  const incidents = outages.data?.incidents.filter(({ startedAt }) => startedAt >= since) ?? []
  const past = problems.filter(
    (problem) =>
      isRecent(problem) && isEvent(problem) && !incidents.some((incident) => includesProblem(incident, problem)),
  )
  const all = [
    ...incidents.flatMap((incident) => incidentRow(incident, listed, context)),
    ...past.map((problem) => problemRow(problem, listed.has(problem.id), context)),
    ...groupByIntent(events, runs.rows)
      .filter((intent) => isRecent(intent) && !past.some((problem) => tellsOf(problem, intent)))
      .filter((intent) => !incidents.some((incident) => includesEvent(incident, intent)))
      .map((intent) => intentRow(intent, context)),
    ...rounds.filter(isRecent).map((round) => backupRow(round, context)),
  ].toSorted((a, b) => b.at - a.at)
  const undoable = rowsWithUndo(all)
  const rows = all.filter(({ thing, text, user, folded }) => matches([thing, text, user, ...folded]))
  return (
    <div className="text-sm">
      <DaySections items={rows.slice(0, limit)} timeOf={({ at }) => at}>
        {(ofDay) => (
          <ul>
            {ofDay.map((row) => (
              <IntentRow key={row.key} row={row} offersUndo={undoable.includes(row)} />
            ))}
          </ul>
        )}
      </DaySections>
      {hasFailed || runs.error || backups.error || outages.error ? (
        <p className="text-ink-2">{t('history:incomplete')}</p>
      ) : (
        rows.length === 0 && <p className="text-ink-2">{t(all.length === 0 ? 'history:none' : 'palette:nothing')}</p>
      )}
      {rows.length > limit && <Button onClick={() => setLimit(limit + pageSize)}>{t('more')}</Button>}
      {hasOlderVersions && (
        <p className="pt-2">
          <Link {...paths.allVersions(cluster)} className="link">
            {t('history:olderVersions')}
          </Link>
        </p>
      )}
      <OwnTasksNote />
    </div>
  )
}

function IntentRow({ row, offersUndo }: { row: ActivityRow; offersUndo: boolean }) {
  const { at, user, thing, text, link, detail, run, hasFailed, mark = hasFailed ? 'warn' : undefined } = row
  const t = useT()
  const cluster = useClusterId()
  return (
    <li className="relative flex min-h-row items-baseline gap-x-3 border-b border-line last:border-b-0 hover:bg-hover">
      <Link {...link} className="flex min-w-0 items-baseline gap-3 py-2 after:absolute after:inset-0">
        <time className="w-10 flex-none text-ink-3 tabular-nums">{formatClock(at)}</time>{' '}
        <span className="w-3 flex-none">{mark && <StatusIcon name={mark} />}</span>
        <span className="grid min-w-0 flex-1 grid-cols-1 items-baseline gap-x-3 sm:grid-cols-[9rem_minmax(0,1fr)] lg:grid-cols-[12rem_minmax(0,1fr)]">
          <span className="font-medium wrap-anywhere">{thing}</span>{' '}
          <span className="flex flex-wrap items-baseline gap-x-3">
            <span
              className={cx('wrap-anywhere', mark === 'warn' && 'text-warn', mark === 'critical' && 'text-critical')}
            >
              {text}
            </span>{' '}
            {run && run.state !== 'succeeded' && (
              <StatusLabel mark={runStateAppearance(run).mark} tone={runStateAppearance(run).tone}>
                {t(`run:state-${runDisplayState(run)}`)}
              </StatusLabel>
            )}{' '}
            {detail && <span className="truncate text-ink-3">{detail}</span>}
            {row.lines?.map((line) => (
              <span key={line} className="w-full wrap-anywhere text-ink-2">
                {' '}
                {line}
              </span>
            ))}
          </span>
        </span>
      </Link>{' '}
      <span className="relative max-w-1/3 flex-none empty:hidden">
        {run && offersUndo && <RunFollowUp run={run} />}
        {row.diagnoses !== undefined && (
          <Link {...paths.diagnose(cluster, row.diagnoses)} className="link-action tap">
            {t('actions:diagnose')}
          </Link>
        )}
      </span>{' '}
      <span className="relative ms-auto max-w-1/4 flex-none truncate text-ink-3" title={user}>
        {user.replace(/@[^@]*$/, '')}
      </span>
    </li>
  )
}
