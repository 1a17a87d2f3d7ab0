import type { StorageRow } from '@steward/contracts'
import type { ClusterState } from './cluster-state.ts'

/** pvestatd polls a new storage within ten seconds. Until then PVE reports it as unknown, just like a dead one. */
const firstSeenWithinSec = 30

/**
 * Gives new storages a grace period, during which an unknown state is normal. The same goes for a node with none
 * available: a restart of pmxcfs drops all metrics, and a node's own return before those of its storages.
 */
export function applyNewStorageGrace(
  rows: ReadonlyMap<string, StorageRow>,
  { now, before }: { now: number; before: ClusterState },
) {
  const { storages, memory } = before
  const newSince = new Map<string, number>()
  const judged = new Map<string, StorageRow>()
  const reporting = new Set([...rows.values()].flatMap(({ node, state }) => (state === 'available' ? node : [])))
  for (const [id, row] of rows) {
    const last = storages.get(id)
    const isAwaited = last
      ? !reporting.has(row.node) && !last.fault && last.unknown !== 'read-failed'
      : storages.size > 0
    const since = memory.newStorages?.get(id) ?? (isAwaited ? now : undefined)
    const waits = row.unknown === 'read-failed' && since !== undefined && now - since < firstSeenWithinSec
    if (waits) newSince.set(id, since)
    judged.set(id, waits ? { ...row, unknown: 'not-read-yet' } : row)
  }
  return { rows: judged, newSince }
}
