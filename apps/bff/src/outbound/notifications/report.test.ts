import { expect, test } from 'vitest'
import { composeMonthlyReport, dueReportMonth } from './report.ts'

const changes = {
  since: 1000,
  changes: [
    {
      kind: 'guest' as const,
      id: '101',
      name: 'web',
      at: 2000,
      what: 'restarted' as const,
      from: null,
      to: 'running',
      times: 3,
    },
    { kind: 'guest' as const, id: '102', name: 'old', at: 1500, what: 'gone' as const, from: null, to: null, times: 1 },
  ],
  more: 0,
  problems: [
    { id: 'a', rule: 'node-offline', severity: 'critical' as const, params: {}, at: 1200, endedAt: 1300 },
    { id: 'b', rule: 'node-offline', severity: 'critical' as const, params: {}, at: 500, endedAt: null },
  ],
  storages: [{ id: 'nas', name: 'nas', before: 10 * 1024 ** 3, now: 40 * 1024 ** 3, max: 80 * 1024 ** 3 }],
}

test('describes a month in a few lines, with a link to the full history', async () => {
  const report = await composeMonthlyReport({ id: 'home', name: 'Home', changes }, 'en', 'https://steward.lan')
  expect(report).toMatchObject({
    title: 'Monthly report: Home',
    lines: [
      '1 new problem, 1 unresolved',
      'Removed guests: old',
      'Restarted guests: web (3)',
      'Storage nas: 50 % full, +30 GiB',
    ],
    link: 'https://steward.lan/c/home/history?days=31',
  })
})

test('a new month begins at eight in the morning', () => {
  const at = (hour: number) => new Date(2026, 11, 1, hour).getTime()
  expect([dueReportMonth(at(7)), dueReportMonth(at(8))]).toEqual(['2026-11', '2026-12'])
})
