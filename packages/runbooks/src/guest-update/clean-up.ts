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
import { applicationObstacle, execPermissions } from './access.ts'
import { cleanImagesStep } from './applications/clean-step.ts'
import { mayExecuteIn, UpdateLabel } from './readings.ts'
import { mayHaveDamaged } from './report.ts'
import { findUpdateBackup, isUpdateSnapshot, snapshotNameOf } from './save-steps.ts'
import { findReport } from './update-context.ts'

const Input = z.object({ vmid: Vmid, label: UpdateLabel })
type Input = z.infer<typeof Input>
type Readings = SnapshotReadings & {
  hasSnapshot: boolean
  backup: { node: string; volid: string; takenAt: number | null } | null
  /** The Backup Server refuses to delete the backup, so it only loses its protection, and the server prunes it. */
  isPruningRefused?: true
  /** The update has left the guest broken or unchecked, so the way back stays until a user removes it. */
  isKept: boolean
  /** The application whose replaced images can be removed now. */
  imagesOf?: string
}

async function read({ vmid, label }: Input, pve: PveReader): Promise<Readings> {
  const readings = await readSnapshots(vmid, pve)
  const { guest, snapshots } = readings
  const report = await findReport({ guest: { vmid }, label }, pve)
  const made = guest ? report?.backup : null
  const isThere =
    made && (await findUpdateBackup({ vmid, node: made.node }, { storage: locate(made).storage, label }, pve))
  const isRefused = made && isThere && (await pve.backup.refusesPruning(locate(made)))
  const hasSnapshot = snapshots.some((snapshot) => isUpdateSnapshot(snapshot, label))
  const isKeptByUser = !hasSnapshot && snapshots.some(({ name }) => name === snapshotNameOf(label))
  const application = report?.application?.pull && !report.application.isCleaned ? report.application : null
  const mayEnter = application && guest && (guest.kind === 'lxc' || mayExecuteIn(vmid, pve))
  const hasImages = mayEnter && !isKeptByUser && (await applicationObstacle(guest, pve)) === null
  return {
    ...readings,
    ...(hasImages && { imagesOf: application.name }),
    ...(isRefused && { isPruningRefused: true }),
    hasSnapshot,
    backup: made && isThere ? { ...made, takenAt: report?.savedAt ?? null } : null,
    isKept: report !== null && mayHaveDamaged(report),
  }
}

const isNeedless = (_: Input, { hasSnapshot, backup, isKept, imagesOf }: Readings): boolean =>
  isKept || (!hasSnapshot && !backup && imagesOf === undefined)

/**
 * Removes the snapshot or backup that an update has made, unless a user has edited its description or notes, and then
 * the images that it has replaced.
 */
export const guestUpdateCleanUp = defineRunbook<Input, Readings>({
  id: 'guest-update-clean-up',
  input: Input,
  read,
  title: ({ vmid }, { guest, backup, isPruningRefused, hasSnapshot, imagesOf }) =>
    imagesOf !== undefined && !hasSnapshot && !backup
      ? say('application.title-clean', { name: imagesOf })
      : say(
          `guest-update.title-clean-${isPruningRefused ? 'protection' : backup ? 'backup' : 'snapshot'}`,
          guestTitleParams(vmid, guest),
        ),
  checks(input, readings) {
    if (isNeedless(input, readings))
      return [block('way-back', say(readings.isKept ? 'guest-update.kept' : 'guest-update.nothing-to-clean'))]
    if (!readings.backup && !readings.hasSnapshot) return [ok('images', say('application.removes-images'))]
    return readings.backup
      ? listChecks(
          ok('backup', say('guest-update.own-backup', { volid: readings.backup.volid })),
          readings.isPruningRefused &&
            inform('prune-right', say('guest-update.left-to-server', { storage: locate(readings.backup).storage })),
        )
      : deleteSnapshotChecks({ name: snapshotNameOf(input.label), force: false }, readings)
  },
  steps({ label }, readings) {
    const { imagesOf: name } = readings
    const images = name === undefined ? [] : [cleanImagesStep({ guest: requireGuest(readings), label, name })]
    return [...wayBackSteps(label, readings), ...images]
  },
  impact: (_, { backup }) => ({ downtime: 'none', data: backup ? 'old-backups' : 'none', says: null }),
  permissions: [
    { privilege: 'VM.Snapshot', or: 'VM.Backup' },
    ({ vmid }, { backup }) =>
      backup ? backupPermissions(locate(backup)) : [{ path: `/vms/${vmid}`, privilege: 'VM.Snapshot' }],
    (_, { guest, imagesOf }) => (imagesOf === undefined ? [] : execPermissions(guest)),
  ],
  isNeedless,
})

function wayBackSteps(label: string, readings: Readings): Step[] {
  const guest = requireGuest(readings)
  const { backup } = readings
  if (!backup) return readings.hasSnapshot ? [deleteStep(guest, { name: snapshotNameOf(label), force: false })] : []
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
}
