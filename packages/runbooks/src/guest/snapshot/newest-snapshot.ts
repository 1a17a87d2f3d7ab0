import type { SnapshotNow } from '../../pve-reader.ts'

/** PVE stores whole seconds of a clock that can be set back, so a snapshot's children count before its time. */
export function findNewestSnapshot<Snapshot extends Pick<SnapshotNow, 'name' | 'parent' | 'takenAt'>>(
  snapshots: readonly Snapshot[],
): Snapshot | undefined {
  const parents = new Set(snapshots.map(({ parent }) => parent))
  return snapshots.filter(({ name }) => !parents.has(name)).toSorted((a, b) => (b.takenAt ?? 0) - (a.takenAt ?? 0))[0]
}
