import type { SnapshotNow } from '../../pve-reader.ts'

/**
 * Finds a guest's newest snapshot. PVE stores whole seconds of a clock that can be set back, so the parent links count
 * before the times.
 */
export function findNewestSnapshot<Snapshot extends Pick<SnapshotNow, 'name' | 'parent' | 'takenAt'>>(
  snapshots: readonly Snapshot[],
): Snapshot | undefined {
  const parents = new Set(snapshots.map(({ parent }) => parent))
  return snapshots.filter(({ name }) => !parents.has(name)).toSorted((a, b) => (b.takenAt ?? 0) - (a.takenAt ?? 0))[0]
}

/** The snapshots that have to go before this one is the newest, in the order in which to delete them. */
export function snapshotsNewerThan(name: string, snapshots: readonly SnapshotNow[]): string[] {
  const newest = findNewestSnapshot(snapshots)
  if (!newest || newest.name === name || !snapshots.some((snapshot) => snapshot.name === name)) return []
  return [
    newest.name,
    ...snapshotsNewerThan(
      name,
      snapshots.filter((snapshot) => snapshot !== newest),
    ),
  ]
}
