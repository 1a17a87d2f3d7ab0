import type { RunRow, ScheduleRow } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { Link, type LinkOptions } from '@tanstack/react-router'
import { apiQuery } from '../../api/index.ts'
import { OwnTasksNote, useClusterId, useGuests, useSummary, useTasks } from '../../cluster/index.ts'
import { daysBetween, formatClock, formatDay } from '../../format/index.ts'
import { describeHistoryEvent } from '../../history/index.ts'
import { loadHistoryStrings, loadVersionStrings, useLocale, useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { translateRunMessage, useRuns } from '../../runs/index.ts'
import { cx, sanitizeInlineName, WithLazyStrings, WithRunStrings } from '../../ui/index.ts'
import { useVersionedObjectLabels } from '../../versions/index.ts'
import { type RecentEvent, mergeRecentEvents, describeTask, describeVersion } from './recent.ts'

const shownAtMost = 4

/** `at` is null for a job whose next time PVE has not given yet. */
type Line = { key: string; at: number | null; text: string; aside: string; link: LinkOptions; hasFailed?: boolean }

/** "08:52" today, "Fri 22:22" within a week. */
function sayTime(at: number, now: number, locale: ReturnType<typeof useLocale>['locale']): string {
  const days = Math.abs(daysBetween(now, at))
  if (days > 6) return formatDay(at, locale, now)
  const weekday = days === 0 ? '' : `${new Date(at * 1000).toLocaleDateString(locale, { weekday: 'short' })} `
  return `${weekday}${formatClock(at)}`
}

function Lines({
  lines,
  now,
  empty,
  atMost = shownAtMost,
}: {
  lines: readonly Line[]
  now: number
  empty: string
  atMost?: number
}) {
  const { locale } = useLocale()
  if (lines.length === 0) return <p className="py-1.25 text-ink-3">{empty}</p>
  return (
    <ul>
      {lines.slice(0, atMost).map(({ key, at, text, aside, link, hasFailed }) => (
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

type Props = {
  now: number
  since: number
  days: number
  atMost: number
  /** Listed instead of their tasks. The caller has loaded their messages. */
  runs?: readonly RunRow[]
}

/** Changed settings, what users did to guests, and other changes of state. `days` reach back to `since` or further. */
export const RecentEventList = (props: Props) => (
  <WithLazyStrings load={loadHistoryStrings} fallback={null}>
    <WithLazyStrings load={loadVersionStrings} fallback={null}>
      <RecentLines {...props} />
    </WithLazyStrings>
  </WithLazyStrings>
)

/** The events since yesterday morning. */
export const SinceYesterday = ({ now }: { now: number }) => (
  <RecentEventList
    now={now}
    since={new Date((now - 86_400) * 1000).setHours(0, 0, 0, 0) / 1000}
    days={2}
    atMost={shownAtMost}
  />
)

function RecentLines({ now, since, days, atMost, runs }: Props) {
  const tasks = useTasks().rows
  const guests = useGuests().rows
  const t = useT()
  const cluster = useClusterId()
  const params = { cluster }
  const { nameOf, pageOf } = useVersionedObjectLabels()
  const versions = useQuery({ ...apiQuery('listVersions', { params, query: {} }), refetchInterval: 120_000 })
  const changes = useQuery({ ...apiQuery('listEvents', { params, query: { days } }), refetchInterval: 300_000 })
  if (versions.isPending || changes.isPending) return null
  const recent = mergeRecentEvents(
    { versions: versions.data?.versions ?? [], changes: changes.data?.changes ?? [], tasks, ...(runs && { runs }) },
    since,
  )
  const describe = (one: RecentEvent): Omit<Line, 'at' | 'aside'> => {
    if ('version' in one)
      return {
        key: `${one.version.id}`,
        text: describeVersion(t, one.version, nameOf(one.version)),
        link: pageOf(one.version),
      }
    if ('run' in one) {
      const { id, title } = one.run
      return {
        key: `run ${id}`,
        text: t('history:runDone', { title: translateRunMessage(t, title) }),
        link: paths.run(cluster, id),
      }
    }
    if ('task' in one) {
      const { task } = one
      return {
        key: task.id,
        text: describeTask(t, task, guests, tasks),
        link: paths.task(cluster, task.id),
        hasFailed: task.state === 'failed',
      }
    }
    const { kind, id, name, what } = one.change
    const text = t('history:changeOf', {
      // PVE lists a new guest before its name.
      name: sanitizeInlineName(
        (kind === 'guest' && name === id && guests.find((guest) => guest.id === id)?.name) || name,
        40,
      ),
      what: describeHistoryEvent(one.change, t),
    })
    return {
      key: `${kind} ${id} ${what} ${one.at}`,
      text,
      link:
        kind === 'guest'
          ? paths.guest(cluster, id, 'activity')
          : kind === 'node'
            ? paths.node(cluster, id, 'activity')
            : paths.storages(cluster),
    }
  }
  const lines = recent.slice(0, atMost).map((one) => ({
    ...describe(one),
    at: one.at,
    aside: sanitizeInlineName(one.user?.replace(/@[^@]*$/, '') ?? '', 30),
  }))
  return (
    <>
      <Lines
        lines={lines}
        atMost={atMost}
        now={now}
        empty={t(versions.error || changes.error ? 'facts:why-read-failed' : 'history:none')}
      />
      {recent.length > atMost && <p className="text-ink-3">{t('history:more', { count: recent.length - atMost })}</p>}
      <OwnTasksNote />
    </>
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
