import type { RecentEvents } from '@steward/contracts'
import type { Locale } from '@steward/messages'
import type { NotificationMessage } from './compose.ts'
import { notificationTranslator } from './phrases.ts'

/** A cluster's changes in a month, from its history. */
export type MonthlyReport = { id: string; name: string; changes: RecentEvents }

const maxNames = 5
const gib = 1024 ** 3

/**
 * The month of the most recent report that is due, in the server's time zone. Reports are sent on the first of a month
 * at 08:00, or at the next start after that.
 */
export function dueReportMonth(nowMs: number): string {
  const morning = new Date(nowMs - 8 * 3_600_000)
  return `${morning.getFullYear()}-${String(morning.getMonth() + 1).padStart(2, '0')}`
}

export async function composeMonthlyReport(
  { id, name, changes: found }: MonthlyReport,
  locale: Locale,
  origin: string | null,
) {
  const say = await notificationTranslator(locale)
  const { changes, storages, problems, since } = found
  const guests = changes.filter(({ kind }) => kind === 'guest')
  const named = (what: string) => guests.filter((change) => change.what === what).map((change) => change.name)
  const begun = (problems ?? []).filter(({ at }) => at >= since)
  const open = (problems ?? []).filter(({ endedAt }) => endedAt === null)
  const list = (key: string, names: readonly string[]) =>
    names.length === 0
      ? []
      : [say(`notification:${key}`, { names: names.slice(0, maxNames).join(', '), count: names.length })]
  const restarted = guests
    .filter(({ what }) => what === 'restarted')
    .toSorted((a, b) => b.times - a.times)
    .map((change) => `${change.name} (${change.times})`)
  const lines = [
    say('notification:reportProblems', { count: begun.length, open: open.length }),
    ...list('reportNew', named('new')),
    ...list('reportGone', named('gone')),
    ...list('reportRestarted', restarted),
    ...storages.map(({ name: storage, before, now, max }) =>
      say('notification:reportStorage', {
        storage,
        percent: max === null ? '?' : Math.round((now / max) * 100),
        size: `${now > before ? '+' : ''}${Math.round((now - before) / gib)}`,
      }),
    ),
  ]
  const link = origin === null ? null : `${origin}/c/${id}/history?days=31`
  return { title: say('notification:report', { name }), lines, severity: 'notice', link } satisfies NotificationMessage
}
