import type { StorageVolume } from '@steward/pve-format'
import { isDamagedBackup } from '@steward/verdicts'
type Backup = Pick<StorageVolume, 'volid' | 'ctime' | 'verification' | 'failedRestoreTest'>

/** The number of backups that are offered. */
const maxBackups = 5

/** Orders the backups to offer: newest first, but the one that has just failed last. Other damaged ones are left out. */
export function backupsToTry(all: readonly Backup[], failed: string): (Backup & { hasFailed: boolean })[] {
  const newest = all
    .filter((backup) => backup.volid === failed || !isDamagedBackup(backup))
    .toSorted((a, b) => (b.ctime ?? 0) - (a.ctime ?? 0))
    .map((backup) => ({ ...backup, hasFailed: backup.volid === failed }))
  return [
    ...newest.filter(({ hasFailed }) => !hasFailed).slice(0, maxBackups),
    ...newest.filter(({ hasFailed }) => hasFailed),
  ]
}
