import type { GuestBackup } from '@steward/contracts'
import type { NewestBackups } from '@steward/diagnostics'
import { isDamagedBackup, type BackupMarks } from '@steward/pve-format'
import type { DamagedBackups } from '../../data/store/tables/restore-tests.ts'
import { recordReading, type ReadingStore } from '../readers/reading-store.ts'

/**
 * What Steward knows about backups beyond PVE's lists. Plans, lists and rules all ask here, so that they agree about
 * each archive.
 */
export type BackupCatalog = {
  marksOf(backup: { volid: string }): BackupMarks
  /** When those backups of a guest were taken that failed a restore test. */
  damagedTimes(vmid: number): number[]
  /** Keeps the complete list of a storage, and returns its summary for the rules. */
  setListing(storage: string, backups: readonly GuestBackup[]): NewestBackups
  /** Updates the summaries from the kept lists, because a storage can only be listed while a user is signed in. */
  update(): void
  /** Changes whenever a verdict may have changed. */
  version(): number
}

export type CatalogSources = { damagedBackups?: () => DamagedBackups }

export function createBackupCatalog(inputs: ReadingStore, { damagedBackups }: CatalogSources): BackupCatalog {
  const listings = new Map<string, readonly GuestBackup[]>()
  let damaged = damagedBackups?.()
  let version = 0

  const marksOf: BackupCatalog['marksOf'] = ({ volid }) =>
    damagedBackups?.().has(volid) ? { failedRestoreTest: true } : {}

  function summarize(storage: string): NewestBackups {
    const newest = new Map<number, number>()
    for (const backup of listings.get(storage) ?? [])
      if (!isDamagedBackup({ ...backup, ...marksOf(backup) }))
        newest.set(backup.vmid, Math.max(backup.takenAt, newest.get(backup.vmid) ?? 0))
    return [...newest].map(([vmid, takenAt]) => ({ vmid, takenAt }))
  }

  return {
    marksOf,
    damagedTimes: (vmid) =>
      [...(damaged?.values() ?? [])].flatMap((test) => (test.vmid === vmid ? (test.backupAt ?? []) : [])),
    setListing(storage, backups) {
      listings.set(storage, backups)
      return summarize(storage)
    },
    update() {
      if (damaged === damagedBackups?.()) return
      damaged = damagedBackups?.()
      version += 1
      for (const [storage, reading] of inputs.newestBackups.read)
        recordReading(inputs.newestBackups, storage, { ...reading, value: summarize(storage) })
    },
    version: () => version,
  }
}
