import type { BackupAttempt, BackupJobRow, GuestBackup, GuestBackupHistory } from '@steward/contracts'
import { guestRow } from '@steward/contracts/testing'
import { expect, test } from 'vitest'
import { loadPageStrings, loadRunStrings, loadStartupStrings } from '../../messages/index.ts'
import { groupBackupRows } from './backup-rows.ts'
import { backupHeadline } from './headline.ts'
import { describeJobChanges } from './jobs/job-changes.ts'
import { toEditInput, toJobValues } from './jobs/job-values.ts'
import { lastNightShown, nightOf, nightState } from './nights.ts'

const at = (day: number, hour: number) => new Date(2026, 5, day, hour).getTime() / 1000
const now = at(20, 9)

const job = (id: string, guests: number[], more: Partial<BackupJobRow> = {}): BackupJobRow => ({
  id,
  comment: '',
  isEnabled: true,
  schedule: '02:00',
  nextRun: null,
  storage: id,
  mode: null,
  node: null,
  selection: 'some',
  vmids: guests,
  pool: null,
  guests,
  delivered: 0,
  keep: null,
  bwlimit: null,
  fleecingStorage: null,
  storageKeep: { 'keep-last': 3 },
  ...more,
})
const backup = (storage: string, takenAt: number, verified: string | null = null): GuestBackup => ({
  vmid: 101,
  volid: `${storage}:${takenAt}`,
  storage,
  node: 'pve',
  takenAt,
  bytes: 1,
  notes: '',
  isProtected: false,
  isEncrypted: false,
  verified,
})
const attempt = (storage: string, time: number, state: BackupAttempt['state']): BackupAttempt => ({
  at: time,
  state,
  storage,
  upid: null,
  line: state === 'failed' ? 'No space left on device' : null,
})
const failure = (cause: 'failed' | 'damaged' | 'missing') => ({
  ...attempt('nas', at(20, 2), 'failed'),
  job: 'nas',
  cause,
})

function groupsOf(jobs: BackupJobRow[], histories: Partial<GuestBackupHistory>[]) {
  const empty = { backups: [], attempts: [], failures: [], known: { from: at(15, 0), until: null }, notInBackup: [] }
  const guests = histories.map((history, index) => ({ vmid: 101 + index, ...empty, ...history }))
  const rows = guests.map(({ vmid }) => ({ ...guestRow(vmid), name: `guest${vmid}`, lastBackup: null }))
  return groupBackupRows({ jobs, guests, removed: [], unlisted: [] }, rows)
}

async function headlineOf(jobs: BackupJobRow[], histories: Partial<GuestBackupHistory>[]) {
  const [t] = await Promise.all([loadStartupStrings('en'), loadPageStrings('en')])
  const rows = groupsOf(jobs, histories).flatMap((group) => group.rows)
  return backupHeadline(t, { jobs, rows, tooOld: new Set(), now })
}

test('a job that fails comes first, even if another one has backed up the guest since', async () => {
  const jobs = [job('pbs', [101]), job('nas', [101]), job('empty', [])]
  const histories = [
    {
      backups: [backup('pbs', at(20, 4))],
      attempts: [attempt('nas', at(20, 2), 'failed')],
      failures: [failure('failed')],
    },
    {},
  ]
  expect(groupsOf(jobs, histories).map(({ key, rows }) => [key, rows.map(({ goodAt }) => goodAt)])).toEqual([
    ['job nas', [null]],
    ['none', [null]],
    ['job pbs', [at(20, 4)]],
    ['job empty', []],
  ])
  expect(await headlineOf(jobs, histories)).toEqual({
    title: 'Backup of guest101 failed last night',
    lead: 'No space left on device. 1 other backup succeeded. 1 guest is in no job.',
  })
})

test.each([
  ['All 2 backups succeeded last night', {}, { attempts: [attempt('nas', at(20, 2), 'succeeded')] }],
  ['1 backup succeeded last night', {}, { backups: [backup('nas', at(14, 2))] }],
  ['No result known for 1 guest', {}, {}],
  [
    'Backup of guest102 failed last night',
    {},
    { backups: [backup('nas', at(20, 2), 'failed')], failures: [failure('damaged')] },
  ],
  ['The last backup of guest102 failed', {}, { failures: [{ ...failure('failed'), job: null }] }],
  ['The backup of 1 guest did not run', {}, { failures: [failure('missing')] }],
  ['All backup jobs are paused', { isEnabled: false }, {}],
])('the headline is “%s”', async (title, more, second) => {
  const first = { backups: [backup('nas', at(20, 2))] }
  expect(await headlineOf([job('nas', [101, 102], more)], [first, second])).toMatchObject({ title })
})

test('a night has the state of its backups, and is only empty if its tasks are known', () => {
  const backups = [backup('nas', at(20, 3)), backup('nas', at(18, 23))]
  const attempts = [
    attempt('nas', at(20, 2), 'failed'),
    attempt('nas', at(19, 1), 'failed'),
    attempt('nas', at(18, 2), 'pruned'),
  ]
  const [row] = groupsOf([job('nas', [101])], [{ backups, attempts }])[0]?.rows ?? []
  const states = [20, 19, 18, 17, 15].map((day) => row && nightState(row, nightOf(at(day, 12))))
  expect(states).toEqual(['kept', 'failed', 'pruned', 'none', 'unknown'])
})

test('a job that ended before it reached the guest has a failed night', () => {
  const [row] = groupsOf([job('nas', [101])], [{ failures: [failure('failed')] }])[0]?.rows ?? []
  expect(row && nightState(row, nightOf(now))).toBe('failed')
})

test('the coming night is shown once it has a backup', () => {
  expect(lastNightShown(at(20, 22), at(20, 2))).toBe(at(20, 12))
  expect(lastNightShown(at(20, 22), at(20, 21))).toBe(at(21, 12))
})

test('an edit sends only what was changed', () => {
  const before = toJobValues(job('nas', [102, 101]))
  expect(toEditInput('nas', before, { ...before, included: [101, 102] })).toBeNull()
  expect(toEditInput('nas', before, { ...before, retention: 'own', selection: 'all' })).toEqual({
    id: 'nas',
    allExcept: [],
    retention: 'own',
    'keep-last': 3,
  })
})

test('an open job shows its edits, beside what somebody else has changed meanwhile', async () => {
  const [t] = await Promise.all([loadStartupStrings('en'), loadPageStrings('en'), loadRunStrings('en')])
  const opened = toJobValues(job('nas', [102, 101]))
  const changes = describeJobChanges(t, [{ vmid: 101, name: 'web' }], {
    opened,
    now: { ...opened, schedule: '04:00' },
    edited: { ...opened, selection: 'all', excluded: [101] },
  })
  expect(changes).toContainEqual({ label: 'Schedule', before: '04:00', after: '04:00' })
  expect(changes).toContainEqual({ label: 'Guests', before: '102, web', after: 'All except web' })
})
