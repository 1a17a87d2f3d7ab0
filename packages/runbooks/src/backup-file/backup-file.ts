import type { RunCheck, RunLock, RunSubject } from '@steward/contracts'
import { parseBackupName } from '@steward/pve-format'
import * as z from 'zod'
import { block, type Permission } from '../define-runbook.ts'
import { node } from '../form/fields.ts'
import type { BackupFile, PveReader } from '../pve-reader.ts'
import { say, timeParameter } from '../say.ts'
import type { Step } from '../step.ts'
import { removeVolumeAct } from '../storage/files.ts'

/** A backup, and a node that can read its storage. */
export const BackupPlace = z.object({
  node: node(),
  volid: z
    .string()
    .max(400)
    .regex(/^[A-Za-z][\w.-]*:backup\/\P{Cc}+$/u)
    .refine((volid) => parseBackupName(volid) !== null && !volid.split('/').includes('..')),
})
export type BackupPlace = z.infer<typeof BackupPlace>

export type BackupReadings = {
  file: BackupFile | null
  /** The name of the backup's guest; null if it has been removed. */
  name: string | null
  /** How many other restorable backups of this guest the storage has. */
  others: number
}

export const locate = ({ node: at, volid }: BackupPlace) => ({
  node: at,
  storage: volid.slice(0, volid.indexOf(':')),
  vmid: parseBackupName(volid)?.vmid ?? 0,
})

export const backupSubject = (place: BackupPlace): RunSubject => ({ kind: 'storage', id: locate(place).storage })

/** A restore test ends by removing the protection that it has set, so no other run may rely on it meanwhile. */
export const protectionLock = (volid: string): RunLock => ({ kind: 'bulk', id: `protection:${volid}` })

export const findBackup = async (pve: PveReader, place: BackupPlace): Promise<BackupFile | null> =>
  (await pve.backup.files(locate(place))).find(({ volid }) => volid === place.volid) ?? null

export async function readBackup(place: BackupPlace, pve: PveReader): Promise<BackupReadings> {
  const [files, guests] = await Promise.all([pve.backup.files(locate(place)), pve.backup.guests()])
  const file = files.find(({ volid }) => volid === place.volid) ?? null
  return {
    file,
    name: file?.former ? null : (guests.find(({ vmid }) => vmid === locate(place).vmid)?.name ?? null),
    others: files.filter(({ volid, fault, former }) => volid !== place.volid && !fault && former === file?.former)
      .length,
  }
}

/** Blocks a deletion that the Backup Server would refuse. */
export const pruningRefusedCheck = (storage: string): RunCheck =>
  block('prune-right', say('prune.refused', { storage }))

export const backupTitleParams = (place: BackupPlace, { name, file }: Partial<BackupReadings>) => ({
  name: name ?? String(locate(place).vmid),
  time: timeParameter(file?.takenAt ?? null),
})

export const backupExistsChecks = ({ volid }: BackupPlace, { file }: BackupReadings): RunCheck[] =>
  file ? [] : [block('backup', say('backup-file.not-found', { volid }))]

/** What PVE requires to delete a backup (pve-storage: src/PVE/API2/Storage/Content.pm). */
export const backupPermissions = ({ storage, vmid }: { storage: string; vmid: number }): Permission[] => [
  { path: `/storage/${storage}`, privilege: 'Datastore.AllocateSpace' },
  { path: `/vms/${vmid}`, privilege: 'VM.Backup' },
]

/** Deletes exactly this backup. PVE refuses if it has been protected meanwhile. */
export function deleteBackupStep(place: BackupPlace, params: { name: string; time: string }): Omit<Step, 'id'> {
  const isGone = async (pve: PveReader) => (await findBackup(pve, place)) === null
  return {
    title: say('backup-file.delete-title', params),
    act: removeVolumeAct({ ...locate(place), volid: place.volid }),
    isAlreadyDone: isGone,
    verify: async (pve) => ((await isGone(pve)) ? null : say('backup-file.still', { volid: place.volid })),
    isUnchanged: async (pve) => !(await isGone(pve)),
    undo: { notPossible: say('backup-file.gone') },
  }
}
