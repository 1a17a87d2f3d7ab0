import type { StorageRow, UnknownReason } from '@steward/contracts'
import { usableCapacityOf, usageRatio } from '@steward/pve-format'
import { sortRows } from '../ui/index.ts'

/** A storage as users count them: a shared one is one storage, however many nodes see it. */
export type DistinctStorage = {
  id: string
  storage: string
  node: string
  nodes: readonly string[]
  shared: boolean
  kind: string | null
  used: number | null
  max: number | null
  /** Bytes that PVE counts in its size although they cannot be used. */
  reserved: number
  /** Until the reserved space has been read, `max` may be too large and `fraction` too small. */
  isExact: boolean
  fraction: number | null
  unknown: UnknownReason | null
}

export function mergeSharedStorages(rows: readonly StorageRow[]): DistinctStorage[] {
  const groups = Map.groupBy(rows, (row) => (row.shared ? row.storage : row.id))
  const folded = [...groups].map(([id, views]) => {
    // Any node's values will do, because all nodes see the same disks.
    const filled = views.filter((view) => view.used !== null && view.max !== null && view.max > 0)
    const current = filled.filter((view) => view.unknown === null)
    const seen = current.find((view) => view.free !== null) ?? current[0] ?? filled[0] ?? views[0]
    return seen ? fold(id, seen, views) : null
  })
  return sortRows(
    folded.filter((storage) => storage !== null),
    ({ storage, node }) => `${storage} ${node}`,
    false,
  )
}

function fold(id: string, seen: StorageRow, views: readonly StorageRow[]): DistinctStorage {
  const known = seen.used !== null && seen.max !== null && seen.max > 0
  return {
    id,
    storage: seen.storage,
    node: seen.node,
    nodes: views.map(({ node }) => node),
    shared: seen.shared,
    kind: seen.kind,
    used: seen.used,
    max: usableCapacityOf(seen),
    reserved: (seen.max ?? 0) - (usableCapacityOf(seen) ?? 0),
    isExact: seen.free !== null || !known,
    fraction: known ? usageRatio(seen) : null,
    unknown: seen.unknown ?? (known ? null : 'not-read-yet'),
  }
}

/** Local storages that have the same name on every node, merged into one line with the usage of the fullest. */
export type StorageNameGroup = DistinctStorage & { members: readonly DistinctStorage[] }

export function groupStoragesByName(storages: readonly DistinctStorage[]): StorageNameGroup[] {
  const groups = Map.groupBy(storages, ({ id, shared, storage, kind }) => (shared ? id : `${storage} ${kind ?? ''}`))
  return [...groups.values()].flatMap((members) => {
    const [fullest] = members.toSorted((a, b) => (b.fraction ?? -1) - (a.fraction ?? -1))
    if (!fullest) return []
    const known = members.filter((member) => member.used !== null)
    return [
      {
        ...fullest,
        members,
        isExact: members.every((member) => member.isExact),
        nodes: members.flatMap((member) => member.nodes),
        reserved: known.reduce((sum, member) => sum + member.reserved, 0),
        used: known.length === 0 ? null : known.reduce((sum, member) => sum + (member.used ?? 0), 0),
        max: known.length === 0 ? fullest.max : known.reduce((sum, member) => sum + (member.max ?? 0), 0),
      },
    ]
  })
}
