import type { StorageRow } from '@steward/contracts'
import { storageId, type NewestBackups } from '@steward/diagnostics'
import type { ClusterState } from '@steward/cluster-state'
import { isStorageActive } from '@steward/verdicts'
import { toGuestBackups } from '../catalog/list-backups.ts'
import type { RoundContext, PollTarget } from '../../pve/readers/scheduler/round.ts'
import { listAllBackups } from './broken-backups.ts'
import { clusterWideKey, recordReading } from '../../pve/readers/reading-store.ts'

/** Storages for backups, a shared one once, each with a row of a node that can use it, or null if none can. */
export function backupStorages({ storages }: Pick<ClusterState, 'storages'>): Map<string, StorageRow | null> {
  const found = new Map<string, StorageRow | null>()
  for (const row of storages.values())
    if (row.content.includes('backup') && !found.get(storageId(row)))
      found.set(storageId(row), isStorageActive(row) && row.unknown === null ? row : null)
  return found
}

/** While a user or token may see its backups, a storage is due at once, and again after each backup. */
export function backupStorageTargets({ clusterState, backupViewerOf }: RoundContext): PollTarget[] {
  const backups = [...clusterState.tasks.values()].filter(({ type }) => type === 'vzdump')
  return [...backupStorages(clusterState)].flatMap(([id, row]): PollTarget[] => {
    if (!row) return []
    const ends = backups.map(({ node, endedAt }) => (row.shared || node === row.node ? (endedAt ?? 0) : 0))
    return backupViewerOf(row.storage) ? [{ id, due: `seen ${Math.max(0, ...ends)}` }] : [{ id }]
  })
}

export async function readNewestBackups(id: string, context: RoundContext): Promise<NewestBackups> {
  const row = backupStorages(context.clusterState).get(id)
  if (!row) return []
  const renumbered = (await context.renumbered?.()) ?? []
  const listedAt = context.nowSec()
  const backups = toGuestBackups(await listAllBackups(row, context), row, renumbered)
  // The newest backups may have a key that the storage has got since its settings were read.
  if (backups.some((backup) => context.gathered.backups.marksOf(backup).missingKey)) {
    const { data: value } = await context.api.call('storageConfig', {}, { signal: context.signal })
    recordReading(context.gathered.inputs.storageConfig, clusterWideKey, {
      value,
      readAt: listedAt,
      call: 'GET /storage',
    })
  }
  context.gathered.backupListings.set(id, { listedAt, backups })
  context.gathered.backups.update(context.clusterState)
  return context.gathered.backups.setListing(id, backups)
}
