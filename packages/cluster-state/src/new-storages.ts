import type { StorageRow } from '@steward/contracts'
import type { ClusterState } from './cluster-state.ts'

/** pvestatd reads a storage within ten seconds after it was added; until then PVE calls it unknown, like a dead one. */
const firstSeenWithinSec = 30

/** New storages that were not seen available yet: their state is not known, which is normal. */
export function waitForNew(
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
