import type { FindingRow } from '@steward/contracts'
import { stuckFixes } from '@steward/diagnostics'
import { expect, test } from 'vitest'
import { loadHelpStrings, loadRuleStrings, loadStartupStrings } from '../messages/index.ts'
import { translateRuleString, findingDisplayState, stuckGuide } from './finding-strings.ts'
import { subjectNamesOf, openProblems } from './problems.ts'

const row = (values: Partial<FindingRow>): FindingRow => ({
  id: 'r:node/a',
  rule: 'r',
  area: 'node',
  severity: 'warning',
  subject: { kind: 'node', id: 'a' },
  params: {},
  evidence: [],
  fix: 'g',
  state: 'open',
  under: null,
  firstSeenAt: 1,
  since: 1,
  confirmedAt: 2,
  severityChangedAt: null,
  resolvedAt: null,
  unseenSince: null,
  snooze: null,
  onPurpose: null,
  flaps: 0,
  ...values,
})

test('a snooze ends by itself, a mark does not', () => {
  const snoozed = row({ snooze: { until: 100, reason: 'x', by: 'a' } })
  expect(findingDisplayState(snoozed, 99)).toBe('snoozed')
  expect(findingDisplayState(snoozed, 101)).toBe('open')
  expect(findingDisplayState(row({ onPurpose: { at: 1, reason: 'x', by: 'a' } }), 1e9)).toBe('on-purpose')
})

test('only confirmed problems that are neither ignored nor consequences are listed, the worst first', () => {
  const rows = [
    row({ id: '1', rule: 'a', severity: 'notice' }),
    row({ id: '2', rule: 'b', severity: 'critical' }),
    row({ id: '3', rule: 'c', state: 'pending' }),
    row({ id: '4', rule: 'd', under: '2' }),
    row({ id: '5', rule: 'e', state: 'resolved' }),
    row({ id: '6', rule: 'f' }),
  ]
  const { grave, notices } = openProblems(rows, 10)
  expect(grave.map(({ rule }) => rule)).toEqual(['b', 'f'])
  expect(notices.map(({ rule }) => rule)).toEqual(['a'])
})

test('one finding on seven guests is one entry', () => {
  const rows = Array.from({ length: 7 }, (_, index) =>
    row({ id: `r:guest/${index}`, subject: { kind: 'guest', id: `${index}` } }),
  )
  const { grave } = openProblems(rows, 10)
  expect(grave).toHaveLength(1)
  expect(grave[0]?.rows).toHaveLength(7)
})

test('each hanging guest has its own row, and a few warnings keep theirs', () => {
  const of = (rule: string, count: number) =>
    Array.from({ length: count }, (_, id) =>
      row({ id: `${rule}:${id}`, rule, subject: { kind: 'guest', id: `${id}` } }),
    )
  const { grave } = openProblems([...of('lock-left-over', 3), ...of('shutdown-stuck', 7)], 10)
  expect(grave.map(({ rule, rows }) => `${rule} ${rows.length}`)).toEqual([
    ...Array.from({ length: 7 }, () => 'shutdown-stuck 1'),
    ...Array.from({ length: 3 }, () => 'lock-left-over 1'),
  ])
})

test('two dead services of one node name it once', () => {
  const services = ['pve1/pvescheduler', 'pve2/pve-ha-lrm', 'pve2/pvescheduler']
  expect(subjectNamesOf(services.map((id) => row({ subject: { kind: 'node', id } })))).toEqual(['pve1', 'pve2'])
  const twins = ['101', '102'].map((id) => row({ subject: { kind: 'guest', id }, params: { name: 'test' } }))
  expect(subjectNamesOf(twins)).toEqual(['test', 'test'])
  expect(subjectNamesOf([row({ subject: { kind: 'node', id: 'pve/101/vzdump' } })])).toEqual(['101 (pve)'])
})

test.each(['en', 'zh-CN'] as const)('no guide of a diagnosis shows a placeholder in %s', async (locale) => {
  const t = await loadStartupStrings(locale)
  await loadHelpStrings(locale)
  const lines = Object.values(stuckFixes).flatMap(({ guide: fix }) => stuckGuide(t, fix, { VMID: '103', NODE: 'ash' }))
  expect(lines).toContain('$ qm start 103')
  expect(lines.filter((line) => line.includes('{{'))).toEqual([])
})

test('counts use the right plural, and Chinese lists use their own separator', async () => {
  const [en, zh] = [await loadStartupStrings('en'), await loadStartupStrings('zh-CN')]
  await Promise.all([loadRuleStrings('en'), loadRuleStrings('zh-CN')])
  const expired = (days: number) =>
    translateRuleString(en, 'certificate-expired', 'detail', { file: 'a.pem', node: 'alder', days })
  expect(expired(1)).toContain('1 day ago')
  expect(expired(2)).toContain('2 days ago')
  expect(translateRuleString(en, 'backup-job-missing', 'detail', { guests: 1 })).toMatch(/ 1 guest\. /)
  const old = { guest: '101', count: 1, days: 40 }
  expect(translateRuleString(en, 'snapshot-old', 'detail', old)).toBe('1 snapshot is older than the rule allows')
  expect(translateRuleString(zh, 'backup-job-missing', 'detail', { guests: 4378 })).toContain('4,378')
  expect(zh('overview:moreGuests', { count: 4378 })).toContain('4,378')
  const split = { inside: 'alder, birch', outside: 'cedar' }
  expect(translateRuleString(zh, 'quorum-split', 'detail', split)).toBe('有仲裁的一方是 alder、birch')
})
