import { guestRow } from '@steward/contracts/testing'
import { parseBackupLog, type BackupJob } from '@steward/pve-format'
import { expect, test } from 'vitest'
import { clusterWideKey, recordReading } from '../../pve/readers/reading-store.ts'
import { emptyRoundResults, type FinishedBackupTask } from '../../pve/readers/round-results.ts'
import { backupResultsOf } from './backup-results.ts'

const hour = 3600
const day = 24 * hour

/** Guest 101 on alder, whose jobs are first due at the end of the first day. Each job's ID is its storage. */
function createLab(...changes: (Partial<BackupJob> & { id: string })[]) {
  let now = hour
  const gathered = emptyRoundResults({ nowSec: () => now })
  const tasks: FinishedBackupTask[] = []
  const lab = {
    gathered,
    jobs: changes.map((job): BackupJob => ({ all: 1, storage: job.id, ...job })),
    guests: [{ ...guestRow(101), node: 'alder' }],
    log(startedAt: number, lines: string[], error?: string) {
      const log = parseBackupLog([...lines, ...(error ? [`TASK ERROR: ${error}`] : [])])
      const upid = `UPID:alder:${startedAt}:vzdump::root@pam:`
      tasks.unshift({ upid, startedAt, at: startedAt + 9, results: new Map(), log, ...(error && { error }) })
    },
    backUp(at: number, storage: string, reason?: string) {
      const result = reason ? `ERROR: Backup of VM 101 failed - ${reason}` : 'INFO: Finished Backup of VM 101'
      lab.log(
        at,
        [`INFO: starting new backup job: vzdump --all 1 --storage ${storage}`, result],
        reason && 'job errors',
      )
    },
    failuresAt(readAt: number) {
      now = readAt
      const value = lab.jobs.map((job) => ({ 'next-run': Math.ceil(now / day) * day, ...job }))
      recordReading(gathered.inputs.backupJobs, clusterWideKey, { value, readAt, call: '' })
      recordReading(gathered.backupRuns, 'alder', { value: tasks, readAt, call: '' })
      recordReading(gathered.backupRuns, 'birch', { value: [], readAt, call: '' })
      const guests = new Map(lab.guests.map((guest) => [guest.id, guest]))
      const { failures } = backupResultsOf(gathered, { guests, nodes: new Map() })
      return [...failures.values()].flat().map(({ vmid, job, cause }) => `${vmid} ${job} ${cause}`)
    },
  }
  lab.failuresAt(now)
  return lab
}
const later = day + 2 * hour

test('a job’s failure outlasts the success of another job, and ends with a backup to its storage', () => {
  const lab = createLab({ id: 'pbs' }, { id: 'local' })
  lab.backUp(day, 'pbs', 'no space')
  lab.backUp(day + 60, 'local')
  expect(lab.failuresAt(later)).toEqual(['101 pbs failed'])
  lab.backUp(later, 'pbs')
  expect(lab.failuresAt(later + 60)).toEqual([])
})

test('a manual backup’s failure ends with any later success, and a cancelled one is none', () => {
  const lab = createLab({ id: 'nas' })
  lab.backUp(2 * hour, 'usb', 'no space')
  expect(lab.failuresAt(3 * hour)).toEqual(['101 null failed'])
  lab.backUp(day, 'nas')
  lab.backUp(day + 60, 'nas', 'interrupted by signal')
  expect(lab.failuresAt(later)).toEqual([])
})

test('a task that cannot use its storage fails the job that was due', () => {
  const lab = createLab({ id: 'nas' }, { id: 'monthly', storage: 'nas', 'next-run': 30 * day })
  lab.log(day + 2, [], "could not activate storage 'nas': storage 'nas' is not online")
  expect(lab.failuresAt(day + 60)).toEqual(['101 nas aborted'])
})

test('a job without a storage is judged by the default of the node', () => {
  const lab = createLab({ id: 'plain', storage: undefined })
  recordReading(lab.gathered.backupDefaults, 'alder', { value: { storage: 'nas' }, readAt: 0, call: '' })
  lab.backUp(day, 'local')
  expect(lab.failuresAt(later)).toEqual(['101 plain missing'])
})

test('a job that does not run is missing after an hour, also if the guest is migrated then', () => {
  const lab = createLab({ id: 'nas' })
  expect(lab.failuresAt(day + hour - 1)).toEqual([])
  expect(lab.failuresAt(day + hour)).toEqual(['101 nas missing'])
  lab.guests = [{ ...guestRow(101), node: 'birch' }]
  expect(lab.failuresAt(later)).toEqual(['101 nas missing'])
})

test.each<[string, (lab: ReturnType<typeof createLab>) => unknown]>([
  ['a backup is still running', (lab) => lab.gathered.backupRunningSince.set('alder', day)],
  ['the guest is new', (lab) => (lab.guests = [{ ...guestRow(102), node: 'alder' }])],
  ['the guest was being migrated', (lab) => (lab.guests = [{ ...guestRow(101), node: 'birch' }])],
  ['the job is new', (lab) => (lab.jobs = [{ id: 'new', all: 1, storage: 'nas' }])],
  ['the job was paused', (lab) => (lab.jobs = [{ id: 'nas', all: 1, storage: 'nas', enabled: 0 }])],
  ['the job has become monthly', (lab) => (lab.jobs = [{ id: 'nas', all: 1, storage: 'nas', schedule: 'monthly' }])],
])('nothing is missing if %s', (_, change) => {
  const lab = createLab({ id: 'nas' })
  change(lab)
  expect(lab.failuresAt(later)).toEqual([])
})

test('a damaged archive takes back the success of its task', () => {
  const lab = createLab({ id: 'pbs' })
  lab.backUp(day, 'pbs')
  const archive = { vmid: 101, volid: 'pbs:backup/vm/101/x', storage: 'pbs', takenAt: day + 1, verified: 'failed' }
  lab.gathered.backups.setListing('pbs', [archive as never])
  expect(lab.failuresAt(later)).toEqual(['101 pbs damaged'])
})

test.each([
  ['00:00', 'two days ago', 8 * day + 2, true],
  ['00:00', 'before the clocks changed', 8 * day - hour, true],
  ['00:00', 'today', 10 * day + 2, false],
  ['00:00', 'at another time of day', 8.5 * day, false],
  ['mon..fri 00:00', 'two days ago', 8 * day, false],
  ['sun 00:00', 'nine days ago', day, true],
  ['monthly', 'nine days ago', day, false],
])('a job at %s whose last backup began %s is judged when it is first seen', (schedule, _, at, isMissing) => {
  const lab = createLab()
  lab.jobs = [{ id: 'nas', all: 1, storage: 'nas', schedule }]
  lab.backUp(at, 'nas')
  expect(lab.failuresAt(10.5 * day)).toEqual(isMissing ? ['101 nas missing'] : [])
})

test('a resumed job has not missed the times of its pause', () => {
  const lab = createLab({ id: 'nas', schedule: '00:00', enabled: 0 })
  lab.backUp(day, 'nas')
  lab.jobs = [{ id: 'nas', all: 1, storage: 'nas', schedule: '00:00' }]
  expect(lab.failuresAt(10.5 * day)).toEqual([])
})
