import * as z from 'zod'
import { attributeStep } from '../backup-file/attributes.ts'
import { backupPermissions, deleteBackupStep, locate } from '../backup-file/backup-file.ts'
import { block, defineRunbook, inform, listChecks, ok } from '../define-runbook.ts'
import { Vmid } from '../form/fields.ts'
import { guestTitleParams, requireGuest } from '../shared/guest/read-guest.ts'
import { deleteSnapshotChecks, deleteStep, readSnapshots, type SnapshotReadings } from '../guest/snapshot/snapshot.ts'
import type { PveReader } from '../pve-reader.ts'
import { say, timeParameter } from '../say.ts'
import type { Step } from '../step.ts'
import { mayHaveDamaged } from './report.ts'
import { findUpdateBackup, isUpdateSnapshot, snapshotNameOf } from './save-steps.ts'
import { findReport } from './update-context.ts'

/** Long enough to notice a fault that the check has missed. */
export const keepDays = 2

const Input = z.object({ vmid: Vmid, label: z.string().regex(/^\d{8}-\d{6}$/) })
type Input = z.infer<typeof Input>
type Readings = SnapshotReadings & {
  hasSnapshot: boolean
  backup: { node: string; volid: string; takenAt: number | null } | null
  /** The Backup Server refuses to delete the backup, so it only loses its protection, and the server prunes it. */
  isPruningRefused?: true
  /** The update has left the guest broken or unchecked, so the way back stays until a user removes it. */
  isKept: boolean
}

async function read({ vmid, label }: Input, pve: PveReader): Promise<Readings> {
  const readings = await readSnapshots(vmid, pve)
  const { guest, snapshots } = readings
  const report = await findReport({ guest: { vmid }, label }, pve)
  const made = guest ? report?.backup : null
  const isThere =
    made && (await findUpdateBackup({ vmid, node: made.node }, { storage: locate(made).storage, label }, pve))
  const isRefused = made && isThere && (await pve.backup.refusesPruning(locate(made)))
  return {
    ...readings,
    ...(isRefused && { isPruningRefused: true }),
    hasSnapshot: snapshots.some((snapshot) => isUpdateSnapshot(snapshot, label)),
    backup: made && isThere ? { ...made, takenAt: report?.savedAt ?? null } : null,
    isKept: report !== null && mayHaveDamaged(report),
  }
}

const isNeedless = (_: Input, { hasSnapshot, backup, isKept }: Readings): boolean => isKept || (!hasSnapshot && !backup)

/** Removes the snapshot or backup that an update has made, unless a user has edited its description or notes. */
export const guestUpdateCleanUp = defineRunbook<Input, Readings>({
  id: 'guest-update-clean-up',
  input: Input,
  read,
  title: ({ vmid }, { guest, backup, isPruningRefused }) =>
    say(
      `guest-update.title-clean-${isPruningRefused ? 'protection' : backup ? 'backup' : 'snapshot'}`,
      guestTitleParams(vmid, guest),
    ),
  checks(input, readings) {
    if (isNeedless(input, readings))
      return [block('way-back', say(readings.isKept ? 'guest-update.kept' : 'guest-update.nothing-to-clean'))]
    return readings.backup
      ? listChecks(
          ok('backup', say('guest-update.own-backup', { volid: readings.backup.volid })),
          readings.isPruningRefused &&
            inform('prune-right', say('guest-update.left-to-server', { storage: locate(readings.backup).storage })),
        )
      : deleteSnapshotChecks({ name: snapshotNameOf(input.label), force: false }, readings)
  },
  steps({ label }, readings): Step[] {
    const guest = requireGuest(readings)
    const { backup } = readings
    if (!backup) return [deleteStep(guest, { name: snapshotNameOf(label), force: false })]
    const deletion = deleteBackupStep(backup, { name: guest.name, time: timeParameter(backup.takenAt) })
    const unprotect = attributeStep(backup, 'protected', '1', '0')
    return [
      {
        ...unprotect,
        isAlreadyDone: async (pve) =>
          (await deletion.isAlreadyDone?.(pve)) === true || (await unprotect.isAlreadyDone?.(pve)) === true,
      },
      ...(readings.isPruningRefused ? [] : [{ id: 'delete', ...deletion }]),
    ]
  },
  impact: (_, { backup }) => ({ downtime: 'none', data: backup ? 'old-backups' : 'none', says: null }),
  permissions: [
    { privilege: 'VM.Snapshot', or: 'VM.Backup' },
    ({ vmid }, { backup }) =>
      backup ? backupPermissions(locate(backup)) : [{ path: `/vms/${vmid}`, privilege: 'VM.Snapshot' }],
  ],
  isNeedless,
})
