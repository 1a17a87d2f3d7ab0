import type { NodeRow, StorageFault, StorageRow } from '@steward/contracts'
import { isImportError } from '@steward/pve-format'

/** What Steward has found out about a storage, apart from PVE's list. */
export type StorageEvidence = {
  /** PVE's error when it was asked to open the storage. */
  error?: string | undefined
  hangs?: boolean
  pool?: Exclude<StorageFault['reason'], 'inactive' | 'hangs' | 'pool-missing'> | undefined
  /** The ZFS pool on which it belongs. null: none; left out while the node's pools have not been read. */
  zfsPool?: StorageRow['zfsPool'] | null
}

type Context = {
  now: number
  before: ReadonlyMap<string, StorageRow>
  nodes: ReadonlyMap<string, Pick<NodeRow, 'rootMax'>>
  evidenceOf: ((row: StorageRow) => StorageEvidence) | undefined
}

/** Adds the input of `storageVerdict`. PVE's list calls a dead storage available for five minutes. */
export function applyStorageFaults(rows: Map<string, StorageRow>, { now, before, nodes, evidenceOf }: Context): void {
  for (const [id, listed] of rows) {
    const former = before.get(id)
    const remembered = { ...listed, ...(former?.zfsPool && { zfsPool: former.zfsPool }) }
    rows.set(id, remembered)
    if (listed.unknown !== null && listed.unknown !== 'read-failed' && listed.unknown !== 'statistics-stalled') continue
    const evidence = evidenceOf?.(remembered) ?? {}
    const zfsPool = evidence.zfsPool === undefined ? remembered.zfsPool : evidence.zfsPool
    const isMissing = zfsPool?.health === null && lacksItsPool(remembered, evidence, nodes.get(listed.node)?.rootMax)
    const row = { ...listed, ...(zfsPool && (isMissing || zfsPool.health !== null || former?.zfsPool) && { zfsPool }) }
    const reason = isMissing ? 'pool-missing' : reasonOf(row, evidence)
    const isClosed = evidence.error !== undefined || reason === 'pool-failed' || isMissing
    const fault = reason && { reason, since: former?.fault?.since ?? now, error: evidence.error ?? null }
    rows.set(id, fault ? { ...row, ...(isClosed && closed), fault } : row)
  }
}

/** For a storage whose pool is not in the node's list. That list may be older than a new pool. */
function lacksItsPool(row: StorageRow, { error = '' }: StorageEvidence, rootBytes?: number | null): boolean {
  const wasSeen = row.zfsPool !== undefined
  if (row.kind === 'zfspool') return wasSeen || isImportError(error)
  if (row.unknown === 'read-failed' || error !== '') return wasSeen
  // A directory that has fallen back to the root disk has its size, which moves a little on ZFS.
  return Boolean(rootBytes && row.max && Math.abs(row.max - rootBytes) <= rootBytes / 100)
}

/** The row as it will be when PVE's list has caught up. */
const closed = { state: 'unknown', unknown: 'read-failed', used: null, free: null } as const

function reasonOf(row: StorageRow, { error, hangs, pool }: StorageEvidence): StorageFault['reason'] | undefined {
  if (pool === 'pool-failed') return pool
  if (hangs) return 'hangs'
  if (error !== undefined || row.unknown === 'read-failed') return pool === 'pool-inactive' ? pool : 'inactive'
  // PVE activates an intact pool when it needs it.
  return pool === 'pool-inactive' ? undefined : pool
}
