import type { BackupHistoryStore } from '../../data/store/tables/backup-history.ts'
import { recordReading } from '../../pve/readers/reading-store.ts'
import type { RoundResults } from '../../pve/readers/round-results.ts'

export type StoredBackups = Pick<BackupHistoryStore, 'listings' | 'tasksSince' | 'observations'>

/** Loads what was known about backups before a restart. The returned function hands it to a new poller. */
export async function loadStoredBackups(
  store: StoredBackups,
  cluster: string,
): Promise<(gathered: RoundResults) => void> {
  const listings = await store.listings(cluster)
  const tasks = await store.tasksSince(cluster, 0)
  const observations = await store.observations(cluster).read()
  return (gathered) => {
    for (const task of tasks) gathered.backupRecords.set(task.upid, task)
    gathered.observedJobs = observations?.jobs ?? []
    // A storage can only be listed again when a user signs in.
    for (const [storage, { backups, listedAt }] of listings) {
      const value = gathered.backups.setListing(storage, backups)
      recordReading(gathered.inputs.newestBackups, storage, { value, readAt: listedAt, call: 'stored by Steward' })
    }
    gathered.backups.restoreArchivedIdentities(observations?.archives ?? [])
  }
}
