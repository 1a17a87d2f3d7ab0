import type { StorageRow } from '@steward/contracts'
import type { ClusterState } from './cluster-state.ts'

/** pvestatd polls a new storage within ten seconds. Until then PVE reports it as unknown, just like a dead one. */
const firstSeenWithinSec = 30

/** Gives new storages a grace period, during which an unknown state is normal. */
export function applyNewStorageGrace(
  rows: ReadonlyMap<string, StorageRow>,
  { now, before }: { now: number; before: ClusterState },
) {
  const { storages, memory } = before
  const newSince = new Map<string, number>()
  const judged = new Map<string, StorageRow>()
  for (const [id, row] of rows) {
    const since = storages.size > 0 && !storages.has(id) ? now : memory.newStorages?.get(id)
    const waits = row.unknown === 'read-failed' && since !== undefined && now - since < firstSeenWithinSec
    if (waits) newSince.set(id, since)
    judged.set(id, waits ? { ...row, unknown: 'not-read-yet' } : row)
  }
  return { rows: judged, newSince }
}
