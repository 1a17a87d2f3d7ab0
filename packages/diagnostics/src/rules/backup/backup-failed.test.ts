import { expect, test } from 'vitest'
import type { BackupFailure } from '../../engine/rule-input.ts'
import { backupInputs, failedTask } from '../../testing/backups.ts'
import { findingsOf, guest, now, paramsOf, subjectsOf, testReading } from '../../testing/inputs.ts'
import { backupFailed } from './backup-failed.ts'

const old = now - 8 * 86_400

test.each<[string, Partial<BackupFailure>[], string[]]>([
  ['two failures of a guest are one problem', [{}, { job: null }], ['guest/101']],
  ['an old failure of a job stays', [{ at: old }], ['guest/101']],
  ['an old failure of a manual backup ends', [{ at: old, job: null }], []],
  ['an aborted job is one problem', [{ cause: 'aborted' }, { vmid: '102', cause: 'aborted' }], ['job/nightly']],
  ['a damaged backup is left to other rules', [{ cause: 'damaged', task: null }], []],
  ['a guest that no longer exists is no problem', [{ vmid: '999000001' }], []],
])('%s', (_, failures, subjects) => {
  expect(subjectsOf(backupFailed, backupInputs(failures))).toEqual(subjects)
})

test.each([
  ['/mnt/private: No space left on device', 'the backup storage is full'],
  ['/mnt/private: failed', 'the cause is not known'],
])('after the line “%s”, the problem names the guest, the job and “%s”', (line, because) => {
  expect(paramsOf(backupFailed, backupInputs([{ task: { ...failedTask, line } }]))).toMatchObject({
    about: 'shop',
    job: 'nightly',
    because,
    error: 'job errors',
  })
})

test('an aborted task of no job is a problem of its node, for a week', () => {
  const subjects = (at: number) =>
    subjectsOf(backupFailed, backupInputs([], { aborted: [{ ...failedTask, error: null, at }] }))
  expect(subjects(now)).toEqual(['node/alder/job/vzdump'])
  expect(subjects(old)).toEqual([])
})

test.each([
  ['backup', 'the guest is locked', 'guest-clear-lock'],
  [null, 'the guest is locked (no longer the case)', 'guest-backup'],
])('a backup has failed because of a lock, which is now %s', (lock, because, runbook) => {
  const inputs = backupInputs([{ task: { ...failedTask, line: 'CT is locked (backup)' } }])
  expect(findingsOf(backupFailed, { ...inputs, guests: testReading([guest(101, { lock })]) })).toMatchObject([
    { params: { because }, explanation: { repairs: [{ runbook }] } },
  ])
})

test('a storage that was removed is not offered for repair', () => {
  const line =
    "unable to activate storage 'usb' - directory is expected to be a mount point but is not mounted: '/mnt/usb'"
  const inputs = backupInputs([{ task: { ...failedTask, line, storage: 'usb' } }])
  expect(findingsOf(backupFailed, { ...inputs, storageConfig: testReading([]) })).toMatchObject([
    { explanation: { repairs: [{ runbook: 'guest-backup' }] } },
  ])
})
