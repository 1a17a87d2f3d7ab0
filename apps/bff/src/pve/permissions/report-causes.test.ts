import type { FindingRow } from '@steward/contracts'
import { toParams } from '@steward/messages'
import { expect, test } from 'vitest'
import { accessFilterOf, withoutPastSecrets } from './visibility.ts'

const past = {
  rule: 'board-tile-reported',
  params: { target: 'Films', ...toParams('because', { en: 'payroll', 'zh-CN': 'payroll' }) },
}
const row = {
  ...past,
  subject: { kind: 'guest', id: '101/a' },
  evidence: [{ value: 'payroll' }],
  explanation: { cause: { detail: 'payroll' } },
  repairs: [{ kind: 'form', label: 'payroll' }],
} as unknown as FindingRow
const auditor = { 'Sys.Audit': 1, 'VM.Audit': 1, 'Datastore.Audit': 1 }

test.each([
  [{ 'Sys.Syslog': 1, 'VM.GuestAgent.Audit': 1 }, true],
  [{ 'Sys.Syslog': 1 }, false],
  [{ 'VM.GuestAgent.Audit': 1 }, false],
])('an auditor with %j gets the cause of a report, also in the history: %s', (more, isShown) => {
  const access = accessFilterOf('kim@pve', { '/': { ...auditor, ...more } }, new Set())
  for (const seen of [access.row.findings(row), withoutPastSecrets(access, [past])]) {
    expect(JSON.stringify(seen)).toContain('Films')
    expect(JSON.stringify(seen).includes('payroll')).toBe(isShown)
  }
})

test('a user from whom a guest is hidden gets no report', () => {
  expect(accessFilterOf('kim@pve', { '/': auditor }, new Set(['guest/102'])).row.findings(row)).toBeNull()
})
