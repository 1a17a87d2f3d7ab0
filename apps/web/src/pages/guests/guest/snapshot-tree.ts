import type { Snapshot } from '@steward/pve-format'

export type SnapshotTreeLine = { snapshot: Snapshot; depth: number; isNow: boolean }

/** PVE's pseudo-snapshot for the current state. */
const nowName = 'current'

/** Snapshots below their parents, oldest first. Those without their parent are at the root, and loops are cut. */
export function toSnapshotTree(snapshots: readonly Snapshot[]): SnapshotTreeLine[] {
  const known = new Set(snapshots.map(({ name }) => name))
  const children = Map.groupBy(snapshots, ({ parent, name }) =>
    parent !== undefined && known.has(parent) && parent !== name ? parent : '',
  )
  const lines: SnapshotTreeLine[] = []
  const seen = new Set<string>()
  const walk = (parent: string, depth: number) => {
    const branch = (children.get(parent) ?? []).toSorted((a, b) => (a.snaptime ?? Infinity) - (b.snaptime ?? Infinity))
    for (const snapshot of branch) {
      if (seen.has(snapshot.name)) continue
      seen.add(snapshot.name)
      lines.push({ snapshot, depth, isNow: snapshot.name === nowName })
      walk(snapshot.name, depth + 1)
    }
  }
  walk('', 0)
  for (const snapshot of snapshots)
    if (!seen.has(snapshot.name)) lines.push({ snapshot, depth: 0, isNow: snapshot.name === nowName })
  return lines
}
