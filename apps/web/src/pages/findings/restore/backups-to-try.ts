import type { BackupMarks, StorageVolume } from '@steward/pve-format'
import { isRestorable } from '@steward/verdicts'
type Backup = Pick<StorageVolume, 'volid' | 'ctime' | 'verification'> & BackupMarks

/** The number of backups that are offered. */
const maxBackups = 5

/** Orders the backups to offer: newest first, but the one that has just failed last. Others with a fault are left out. */
export function backupsToTry(all: readonly Backup[], failed: string): (Backup & { hasFailed: boolean })[] {
  const newest = all
    .filter((backup) => backup.volid === failed || isRestorable(backup))
    .toSorted((a, b) => (b.ctime ?? 0) - (a.ctime ?? 0))
    .map((backup) => ({ ...backup, hasFailed: backup.volid === failed }))
  return [
    ...newest.filter(({ hasFailed }) => !hasFailed).slice(0, maxBackups),
    ...newest.filter(({ hasFailed }) => hasFailed),
  ]
}
