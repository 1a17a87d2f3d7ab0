import type { RunCheck, RunLock } from '@steward/contracts'
import { formatDisplaySize, parseVolume } from '@steward/pve-format'
import * as z from 'zod'
import { protectionLock } from '../backup-file/backup-file.ts'
import { block, defineRunbook, listChecks, noImpact, inform, ok, warn } from '../define-runbook.ts'
import { guest as guestField } from '../form/fields.ts'
import { guestTitleParams } from '../shared/guest/read-guest.ts'
import { guestAclPath } from '../permissions.ts'
import type { FileNow, GuestNow } from '../pve-reader.ts'
import { ageWithUnit } from '../shared/age.ts'
import { say } from '../say.ts'
import { testPool } from '../shared/guest/test-copy.ts'
import { quorateCheck } from '../shared/quorum.ts'
import { hasMemoryFor, isStartable, readForTest, type CopyPlan, type TestInput, type TestReadings } from './readings.ts'
import { testSteps } from './steps.ts'

const Input = z.object({
  vmid: guestField(),
  /** The backup to test; by default the guest's newest. */
  volume: z.string().max(400).optional(),
  /** The storage for the copy's disks; by default one with enough space. */
  storage: z.string().max(100).optional(),
})

/** All tests share one lock, so they run one at a time. The original is not locked, because a test never changes it. */
const restoreTestLock = { kind: 'bulk', id: 'restore-test' } as const satisfies RunLock

/** Restores a backup as an isolated copy, starts it, sees whether it works, and removes it. */
export const restoreTest = defineRunbook<TestInput, TestReadings>({
  id: 'restore-test',
  input: Input,
  traits: { adaptsToState: true, oneAtATime: 'cluster' },
  form: { title: 'restore-test.form' },
  subject: () => restoreTestLock,
  read: readForTest,
  title: ({ vmid }, { guest }) => say('restore-test.title', guestTitleParams(vmid, guest)),
  checks({ vmid, volume, storage }, readings) {
    const { guest, backup, copy } = readings
    if (!guest) return [block('guest', say('schedule.guest-unknown', { vmid }))]
    if (!backup || !copy)
      return [block('backup', say(volume === undefined ? 'restore-test.no-backup' : 'restore.gone'))]
    return listChecks(
      quorateCheck(readings),
      // The web app offers to create the token where a plan has a check with this ID.
      copy.isTokenOutdated && block('restore-test-token', say('restore-test.old-token')),
      backupCheck(backup, readings.readAt),
      !copy.isFromBackup && warn('config', say('restore-test.config-unreadable')),
      inform('isolated', say('restore-test.isolated', { pool: testPool })),
      resourceChecks(guest, copy, readings, storage),
      backupHourChecks(backup, readings),
      proofCheck(guest, copy),
      copy.isAltered && inform('altered', say('restore-test.altered')),
    )
  },
  locks: (_, { backup }) => (backup ? [protectionLock(backup.volid)] : []),
  steps: testSteps,
  impact: () => noImpact,
  permissions: [
    { privilege: 'VM.Backup', on: guestAclPath, beforeReading: true },
    (_, { backup, copy }) =>
      [...new Set([parseVolume(backup?.volid ?? '')?.storage, copy?.storage])].flatMap((storage) =>
        storage ? [{ path: `/storage/${storage}`, privilege: 'Datastore.AllocateSpace' }] : [],
      ),
  ],
})

function backupCheck({ takenAt }: FileNow, now: number): RunCheck {
  const { unit, count } = ageWithUnit(Math.max(0, now - (takenAt ?? now)))
  return ok('backup', say(`restore.age-${unit}`, { count }))
}

function resourceChecks(
  { node }: GuestNow,
  copy: CopyPlan,
  { memoryFree }: TestReadings,
  storage?: string,
): RunCheck[] {
  const size = formatDisplaySize(copy.diskBytes)
  const memory = { node, needed: formatDisplaySize(copy.memoryBytes), free: formatDisplaySize(memoryFree ?? 0) }
  const noMemory = say(memoryFree === null ? 'restore-test.memory-unknown' : 'restore-test.no-memory', memory)
  return listChecks(
    copy.unlimited.length > 0 && block('size', say('restore-test.no-size', { names: copy.unlimited.join(', ') })),
    copy.storage === null &&
      block('space', say('restore-test.no-space', { node, size, ...(storage && { storage, context: 'chosen' }) })),
    isStartable(copy) && !hasMemoryFor(copy, memoryFree) && block('memory', noMemory),
  )
}

/** A slow disk's speed, to estimate how long the test takes. */
const bytesPerSec = 50 * 1024 ** 2
const leastMarginSec = 600
const maxMarginSec = 3 * 3600

/** PVE cannot throttle a restore from a Backup Server, and a job for all guests would back up the copy too. */
function backupHourChecks({ bytes }: FileNow, { backups, readAt }: TestReadings): RunCheck[] {
  if (backups?.isRunning) return [{ ...block('backup-hours', say('restore-test.backup-running')), passes: true }]
  const marginSec = Math.min(maxMarginSec, leastMarginSec + (bytes ?? 0) / bytesPerSec)
  const inSec = (backups?.nextAt ?? Infinity) - readAt
  if (inSec > marginSec) return []
  const says = say('restore-test.backup-soon', { count: Math.max(1, Math.ceil(inSec / 60)) })
  return [{ ...block('backup-hours', says), passes: true }]
}

function proofCheck({ kind }: GuestNow, { irremovable, isTemplate, hasAgent }: CopyPlan): RunCheck {
  if (isTemplate) return inform('proof', say('restore-test.will-template'))
  if (irremovable.length > 0)
    return inform('proof', say('restore-test.will-not-start', { names: irremovable.join(', ') }))
  if (kind === 'lxc') return ok('proof', say('restore-test.will-list-services'))
  return inform('proof', say(hasAgent ? 'restore-test.will-ask-agent' : 'restore-test.will-take-screenshot'))
}
