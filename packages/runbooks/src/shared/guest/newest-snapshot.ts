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
