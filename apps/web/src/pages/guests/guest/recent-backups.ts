import type { BackupHistory, GuestBackupHistory, GuestRow, StorageRow } from '@steward/contracts'
import { backupVerdict } from '@steward/verdicts'

export type RecentBackups = {
  /** The storages that have its backups; without any, those of its node that could. */
  storages: readonly string[]
  /** The good ones, newest first; null: not known. */
  backups: readonly { time: number; storage: string }[] | null
  /** The number of all its backups, if every storage of its node could be listed. */
  count: number | null
}
type History = Pick<BackupHistory, 'unlisted'> & { guests: Pick<GuestBackupHistory, 'vmid' | 'backups' | 'attempts'>[] }

/** A guest's backups on all storages, from the same history that the Backups page shows. */
export function recentBackupsOf(
  guest: GuestRow,
  history: History | undefined,
  storages: readonly StorageRow[],
): RecentBackups {
  const own = history?.guests.find(({ vmid }) => vmid === guest.vmid)
  const { backups: listed = [], attempts = [] } = own ?? {}
  const backups = [
    ...listed
      .filter((backup) => backupVerdict(backup).isGood)
      .map(({ takenAt, storage }) => ({ time: takenAt, storage })),
    // Where a storage cannot be listed, only the task shows the backup.
    ...attempts.flatMap(({ state, at, storage }) => (state === 'succeeded' && storage ? { time: at, storage } : [])),
  ].toSorted((a, b) => b.time - a.time)
  const isComplete = own !== undefined && !history?.unlisted.some(({ node }) => node === null || node === guest.node)
  const near = storages.filter(
    ({ content, node, shared }) => content.includes('backup') && (shared || node === guest.node),
  )
  return {
    storages: [...new Set((backups.length > 0 ? backups : near).map(({ storage }) => storage))],
    backups: isComplete || backups.length > 0 ? backups : null,
    count: isComplete ? listed.length : null,
  }
}
