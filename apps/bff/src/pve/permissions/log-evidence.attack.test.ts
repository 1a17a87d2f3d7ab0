import { explain } from '@steward/causes'
import type { FindingRow, LogSource } from '@steward/contracts'
import { expect, test } from 'vitest'
import { fullAccess, withoutPastSecrets, accessFilterOf } from './visibility.ts'

const task = (user: string): LogSource => ({
  kind: 'task',
  node: 'pve',
  upid: `UPID:pve:00000001:00000001:00000001:qmstart:101:${user}:`,
})
const journal: LogSource = { kind: 'journal', node: 'pve', at: 1 }
const owner = { '/vms/101': { 'VM.Audit': 1 } }
const auditor = { 'VM.Audit': 1, 'Sys.Audit': 1, 'Datastore.Audit': 1, 'VM.GuestAgent.Audit': 1 }

test.each([
  ["a guest's user, another user's task", owner, task('root@pam'), false],
  ["a guest's user, their own task", owner, task('lena@pve'), true],
  ['an auditor, a task', { '/': auditor }, task('root@pam'), true],
  ['an auditor, the journal', { '/': auditor }, journal, false],
  ['Sys.Syslog, the journal', { '/': { ...auditor, 'Sys.Syslog': 1 } }, journal, true],
  [
    'Sys.Syslog except on this node, the journal',
    { '/': { ...auditor, 'Sys.Syslog': 1 }, '/nodes/pve': auditor },
    journal,
    false,
  ],
])('evidence follows the permission for its log: %s', (_, permissions, source, isShown) => {
  const explanation = explain({ log: ["bridge 'secret0' does not exist"] }, {}, source)
  const row = { subject: { kind: 'guest', id: '101' }, params: {}, explanation } as unknown as FindingRow
  const seen = accessFilterOf('lena@pve', permissions, new Set()).row.findings(row)
  expect(seen?.explanation?.cause?.id).toBe('bridge-missing')
  expect(JSON.stringify(seen).includes('secret0')).toBe(isShown)
})

test('past problems name packages only to users from whom nothing is hidden', () => {
  const problems = [{ params: { packages: 'openssl' } }]
  const access = accessFilterOf('lena@pve', { '/': auditor }, new Set())
  expect(withoutPastSecrets(access, problems)).toMatchObject([{ params: { packages: '…' } }])
  expect(withoutPastSecrets(fullAccess, problems)).toEqual(problems)
})
