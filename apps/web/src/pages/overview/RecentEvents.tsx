import type { ScheduleRow } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { apiQuery } from '../../api/index.ts'
import { useClusterId, useSummary } from '../../cluster/index.ts'
import { daysBetween, formatClock, formatDay } from '../../format/index.ts'
import { useLocale, useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { translateRunMessage, useRuns } from '../../runs/index.ts'
import { cx, sanitizeInlineName, WithRunStrings } from '../../ui/index.ts'
import type { EventText } from './use-recent-events.ts'

export const maxShown = 4

/** `at` is null for a job whose next time PVE has not given yet. */
type Line = Omit<EventText, 'thing'> & { at: number | null; aside: string }

/** "08:52" today, "Fri 22:22" within a week. */
function sayTime(at: number, now: number, locale: ReturnType<typeof useLocale>['locale']): string {
  const days = Math.abs(daysBetween(now, at))
  if (days > 6) return formatDay(at, locale, now)
  const weekday = days === 0 ? '' : `${new Date(at * 1000).toLocaleDateString(locale, { weekday: 'short' })} `
  return `${weekday}${formatClock(at)}`
}

export function Lines({ lines, now, empty }: { lines: readonly Line[]; now: number; empty: string }) {
  const { locale } = useLocale()
  if (lines.length === 0) return <p className="py-1.25 text-ink-3">{empty}</p>
  return (
    <ul>
      {lines.slice(0, maxShown).map(({ key, at, text, aside, link, hasFailed }) => (
        <li key={key}>
          <Link {...link} className="group/line flex min-h-7.5 items-center gap-2 max-sm:min-h-touch">
            <time className="w-19 flex-none whitespace-nowrap text-ink-3 tabular-nums">
              {at === null ? '?' : sayTime(at, now, locale)}
            </time>{' '}
            <span
              className={cx(
                'min-w-0 flex-1 wrap-anywhere group-hover/line:underline sm:truncate',
                hasFailed && 'font-medium',
              )}
              title={text}
            >
              {text}
            </span>{' '}
            <span className="max-w-1/4 truncate text-ink-3">{aside}</span>
          </Link>
        </li>
      ))}
    </ul>
  )
}

/** The next runs of backup jobs, schedules and scheduled changes. */
export function ComingUp({ now }: { now: number }) {
  const schedules = useQuery(apiQuery('listSchedules', { params: { cluster: useClusterId() } })).data ?? []
  const hasPlanned = useRuns().rows.some(({ planned }) => planned !== null) || schedules.length > 0
  // The strings of runs are a large download, so load them only if needed.
  return hasPlanned ? (
    <WithRunStrings>
      <PlannedLines now={now} schedules={schedules} />
    </WithRunStrings>
  ) : (
    <PlannedLines now={now} schedules={schedules} />
  )
}

function PlannedLines({ now, schedules }: { now: number; schedules: readonly ScheduleRow[] }) {
  const t = useT()
  const cluster = useClusterId()
  const { summary, hasFailed } = useSummary()
  const runs = useRuns().rows
  if (!summary && !hasFailed) return null
  const jobs = (summary?.jobs ?? []).map(({ id, comment, nextRun, guests }): Line => {
    const text = comment ? t('overview:jobNamed', { name: sanitizeInlineName(comment, 60) }) : t('overview:job')
    return {
      key: id,
      at: nextRun !== null && nextRun >= now ? nextRun : null,
      text,
      aside: t('overview:jobGuests', { count: guests.length }),
      link: paths.backups(cluster),
    }
  })
  const planned = runs.flatMap(({ id, planned: window, pausedFor, title, user }): Line[] =>
    window && pausedFor === 'time'
      ? [
          {
            key: `run ${id}`,
            at: window.from,
            text: translateRunMessage(t, title),
            aside: sanitizeInlineName(user.replace(/@[^@]*$/, ''), 30),
            link: paths.run(cluster, id),
          },
        ]
      : [],
  )
  const repeated = schedules.flatMap(({ id, next, title, owner }): Line[] => {
    const aside = sanitizeInlineName(owner.replace(/@[^@]*$/, ''), 30)
    return next
      ? [
          {
            key: `schedule ${id}`,
            at: next.at,
            text: translateRunMessage(t, title),
            aside,
            link: paths.schedules(cluster),
          },
        ]
      : []
  })
  const lines = [...jobs, ...planned, ...repeated].toSorted(
    (a, b) => (a.at ?? Number.MAX_VALUE) - (b.at ?? Number.MAX_VALUE),
  )
  return <Lines lines={lines} now={now} empty={t(summary?.jobs ? 'overview:nothingPlanned' : 'overview:jobsUnknown')} />
}
