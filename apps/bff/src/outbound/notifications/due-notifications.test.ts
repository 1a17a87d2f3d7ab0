import type { FindingRow } from '@steward/contracts'
import { expect, test } from 'vitest'
import type { NotifiedProblem } from '../../data/store/tables/notifications.ts'
import { findDueNotifications, isInQuietHours } from './due-notifications.ts'
import type { ProblemFilter } from './problem-filter.ts'
import { testProblem } from './testing/helpers.ts'

const day = 24 * 3600
const noon = Date.UTC(2026, 0, 10, 12) / 1000
const quietNight = { from: '22:00', to: '07:00', timeZone: 'UTC' }

const row = (id: string, more: Partial<FindingRow> = {}): FindingRow =>
  testProblem(id, { firstSeenAt: noon - 60, since: noon - 60, confirmedAt: noon, ...more })
const notifiedOf = (finding: FindingRow, at = noon): NotifiedProblem => ({ ...finding, at })

type More = {
  notified?: NotifiedProblem[]
  now?: number
  choices?: Partial<Parameters<typeof findDueNotifications>[0]['choices']>
  concerns?: ProblemFilter
  isReadable?: boolean
  restoredAt?: number
}
function due(rows: FindingRow[], more: More = {}) {
  const { notified = [], now = noon, choices = {}, concerns = () => true } = more
  const found = findDueNotifications({
    concerns,
    choices: { severity: 'warning', quiet: null, repeatHours: null, ...choices },
    notified: new Map(notified.map((problem) => [problem.id, problem])),
    rows: new Map(rows.map((other) => [other.id, other])),
    now,
    incidents: [],
    isReadable: more.isReadable ?? true,
    isFading: () => false,
    restoredAt: more.restoredAt,
  })
  return { problems: found.problems.map(({ id }) => id), resolved: found.resolved.map(({ id }) => id) }
}

test('each problem is reported once, the worst first, and again only when it gets worse', () => {
  const rows = [row('a'), row('b', { severity: 'critical' }), row('c', { severity: 'notice' })]
  expect(due(rows).problems).toEqual(['b', 'a'])
  expect(due(rows, { notified: [notifiedOf(row('a')), notifiedOf(row('b'))] }).problems).toEqual(['b'])
  expect(due(rows, { notified: rows.map((other) => notifiedOf(other)) }).problems).toEqual([])
})

test('problems that are unconfirmed, follow from another, or are snoozed or ignored are not reported', () => {
  const note = { reason: '', by: 'root@pam' }
  const rows = [
    row('a', { state: 'pending' }),
    row('b', { under: 'x' }),
    row('c', { snooze: { until: noon + 60, ...note } }),
    row('d', { onPurpose: { at: noon, ...note } }),
    row('e', { snooze: { until: noon - 60, ...note } }),
  ]
  expect(due(rows).problems).toEqual(['e'])
})

test('a target that does not get the cause gets its consequences', () => {
  const rows = [row('cause'), row('b', { under: 'cause', area: 'guest' })]
  expect(due(rows).problems).toEqual(['cause'])
  expect(due(rows, { concerns: ({ area }) => area === 'guest' }).problems).toEqual(['b'])
})

test('a recurring problem counts as resolved after half an hour without it', () => {
  const gone = row('a', { state: 'resolved', resolvedAt: noon, flaps: 1 })
  expect(due([gone], { notified: [notifiedOf(gone)], now: noon + 1700 }).resolved).toEqual([])
  expect(due([gone], { notified: [notifiedOf(gone)], now: noon + 1800 }).resolved).toEqual(['a'])
})

test.each([
  ['critical', 119, -600, []],
  ['critical', 120, -600, ['a']],
  ['critical', 900, 120, []],
  ['warning', 900, -600, []],
] as const)(
  'a %s problem that is back for %i s, last reported at %i s, is due: %j',
  (severity, age, notifiedAt, ids) => {
    const back = row('a', { severity, since: noon, flaps: 2 })
    expect(due([back], { notified: [notifiedOf(back, noon + notifiedAt)], now: noon + age }).problems).toEqual(ids)
  },
)

test('a resolved problem is reported when it stays resolved, only to targets that knew of it', () => {
  const gone = row('a', { state: 'resolved', resolvedAt: noon - 10 })
  expect(due([gone], { notified: [notifiedOf(gone)] }).resolved).toEqual([])
  expect(due([gone], { notified: [notifiedOf(gone)], now: noon + 60 }).resolved).toEqual(['a'])
  expect(due([gone], { now: noon + 60 }).resolved).toEqual([])
})

test('a problem is only called resolved if it was seen to end', () => {
  const closed = row('a', { state: 'resolved', resolvedAt: noon - 600, unseenSince: noon - 600 })
  expect(due([closed], { notified: [notifiedOf(closed)] }).resolved).toEqual([])
  expect(due([], { notified: [notifiedOf(closed)] }).resolved).toEqual([])
  const gone = { ...closed, unseenSince: null }
  expect(due([gone], { notified: [notifiedOf(gone)] }).resolved).toEqual(['a'])
  expect(due([gone], { notified: [notifiedOf(gone)], isReadable: false }).resolved).toEqual([])
})

test('outages come first and pass quiet hours, and advice comes last', () => {
  const rows = [
    row('a', { impact: 'advice' }),
    row('b'),
    row('c', { severity: 'critical' }),
    row('d', { impact: 'outage' }),
  ]
  expect(due(rows).problems).toEqual(['d', 'c', 'b', 'a'])
  expect(due(rows, { now: noon + 12 * 3600, choices: { quiet: quietNight } }).problems).toEqual(['d', 'c'])
})

test('during quiet hours only critical problems are sent, the rest comes in the morning', () => {
  const night = noon + 11 * 3600
  const rows = [row('a'), row('b', { severity: 'critical' })]
  const choices = { quiet: quietNight }
  expect(due(rows, { now: night, choices }).problems).toEqual(['b'])
  expect(due(rows, { now: night, notified: [notifiedOf(row('old'))], choices }).resolved).toEqual([])
  expect(due(rows, { now: night + 9 * 3600, choices }).problems).toEqual(['b', 'a'])
})

test('existing problems of a new cluster are reported later, unless they are critical or concern Steward itself', () => {
  const old = { tellFrom: noon + day }
  const rows = [
    row('a', old),
    row('b', { severity: 'critical', ...old }),
    row('c', { area: 'steward', ...old }),
    row('d'),
  ]
  expect(due(rows).problems).toEqual(['b', 'c', 'd'])
  expect(due(rows, { now: noon + day }).problems).toEqual(['b', 'a', 'c', 'd'])
})

test('critical problems are repeated if the target is set up so', () => {
  const worst = row('a', { severity: 'critical' })
  const known = [notifiedOf(worst), notifiedOf(row('b'))]
  expect(due([worst, row('b')], { notified: known, now: noon + 7 * 3600 }).problems).toEqual([])
  expect(
    due([worst, row('b')], { notified: known, now: noon + 7 * 3600, choices: { repeatHours: 6 } }).problems,
  ).toEqual(['a'])
})

test('a lasting problem that pages show at once is only reported after half a minute', () => {
  const rows = [row('a', { rule: 'cloud-init-disk-tiny', firstSeenAt: noon, since: noon })]
  expect(due(rows, { now: noon + 29 }).problems).toEqual([])
  expect(due(rows, { now: noon + 30 }).problems).toEqual(['a'])
})

test('a node’s orderly shutdown is not reported', () => {
  expect(due([row('a', { rule: 'node-stopped-by-change' })]).problems).toEqual([])
  expect(due([row('a', { rule: 'corosync-restarting' })]).problems).toEqual([])
})

test.each([
  [7, []],
  [8, ['a']],
])('after the failed update R-7 was reported, R-%i is due as %j', (run, problems) => {
  const failed = row('a', { rule: 'guest-update-failed', params: { run: 7 } })
  expect(due([{ ...failed, params: { run } }], { notified: [notifiedOf(failed)] }).problems).toEqual(problems)
})

const starting = (service: string): Partial<FindingRow> => ({
  repairs: [
    { kind: 'plan', label: { en: 'Start', 'zh-CN': '启动' }, runbook: 'node-start-service', input: { service } },
  ],
})

test('a cause that is found after its effect was sent is only news if it is worse, or has another repair', () => {
  const effect = row('effect', { under: 'cause', ...starting('pvestatd') })
  const dueWith = (cause: Partial<FindingRow>) =>
    due([effect, row('cause', cause)], { notified: [notifiedOf(effect)] }).problems
  expect(dueWith(starting('pvestatd'))).toEqual([])
  expect(dueWith(starting('corosync'))).toEqual(['cause'])
  expect(dueWith({ ...starting('pvestatd'), severity: 'critical' })).toEqual(['cause'])
})

test.each<[string, Partial<FindingRow>, number, string[]]>([
  ['a problem that was left out of its message gets time to end too', {}, 29, []],
  ['a problem that outlasts it is sent', {}, 30, ['b']],
  ['a later problem is sent at once', { since: noon + 90 }, 1, ['b']],
  ['a worse problem is sent at once', { severity: 'critical' }, 1, ['b']],
])('after the end of a problem, %s', (_, other, seconds, ids) => {
  const ended = row('a', { state: 'resolved', resolvedAt: noon + 100 })
  expect(due([ended, row('b', other)], { notified: [notifiedOf(ended)], now: noon + 100 + seconds }).problems).toEqual(
    ids,
  )
})

test('a restored Steward does not announce the end of a problem that was over before the restore', () => {
  const restoredAt = noon + day
  const endedAfter = (seconds: number) =>
    due([row('a', { state: 'resolved', resolvedAt: restoredAt + seconds })], {
      notified: [notifiedOf(row('a'))],
      now: restoredAt + day,
      restoredAt,
    }).resolved
  expect([endedAfter(30), endedAfter(3600)]).toEqual([[], ['a']])
})

test.each([
  ['JST', '09:00', '09:01'],
  ['SystemV/EST5', '19:00', '19:01'],
])('quiet hours work in %s, as in every zone that a target may be saved with', (timeZone, from, to) => {
  const midnightUtc = Date.UTC(2027, 0, 9) / 1000
  expect([0, 60].map((sec) => isInQuietHours({ from, to, timeZone }, midnightUtc + sec))).toEqual([true, false])
})
