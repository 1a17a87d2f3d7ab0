import type { StorageFault, StorageRow } from '@steward/contracts'

/** What Steward has found out about a storage, apart from PVE's list. */
export type StorageEvidence = {
  /** PVE's error when it was asked to open the storage. */
  error?: string | undefined
  hangs?: boolean
  pool?: Exclude<StorageFault['reason'], 'inactive' | 'hangs'> | undefined
}

type Context = {
  now: number
  before: ReadonlyMap<string, StorageRow>
  evidenceOf: ((row: StorageRow) => StorageEvidence) | undefined
}

/** Adds the input of `storageVerdict`. PVE's list calls a dead storage available for five minutes. */
export function applyStorageFaults(rows: Map<string, StorageRow>, { now, before, evidenceOf }: Context): void {
  for (const [id, row] of rows) {
    if (row.unknown !== null && row.unknown !== 'read-failed' && row.unknown !== 'statistics-stalled') continue
    const evidence = evidenceOf?.(row) ?? {}
    const reason = reasonOf(row, evidence)
    if (reason === undefined) continue
    const fault = { reason, since: before.get(id)?.fault?.since ?? now, error: evidence.error ?? null }
    const isClosed = evidence.error !== undefined || reason === 'pool-failed'
    rows.set(id, { ...row, ...(isClosed && closed), fault })
  }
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
