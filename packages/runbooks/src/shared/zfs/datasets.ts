import { parseZfsDatasets, type ZfsDataset, type ZfsSnapshot } from '@steward/pve-format'
import { isZfsName } from '../../channel/commands.ts'
import type { PveReader, SnapshotNow } from '../../pve-reader.ts'

type Listing = { node: string; of: string; withSnapshots: boolean }

/**
 * A ZFS dataset and all below it; null without SSH access. PVE's API shows neither reservations, holds, the snapshots of
 * other tools nor datasets that are no guest's.
 */
export async function readDatasets(pve: PveReader, { node, of, withSnapshots }: Listing): Promise<ZfsDataset[] | null> {
  if (!isZfsName(of)) return null
  const printed = await pve.node.runCommand({ name: 'zfs-datasets', of, withSnapshots }, node)
  if (printed?.status !== 0) return null
  return parseZfsDatasets(printed.output).filter(({ name }) => `${name}/`.startsWith(`${of}/`))
}

/** Replication, templates, migrations and backups take these, and PVE removes them by itself. */
const isInternal = (snapshot: string): boolean => /^(?:__replicate_.*|__base__|__migration__|vzdump)$/.test(snapshot)

/** The snapshots of tools such as sanoid. `own` are those that PVE lists for the guest. */
export const foreignSnapshotsOf = (
  snapshots: readonly ZfsSnapshot[],
  own: readonly Pick<SnapshotNow, 'name'>[],
): ZfsSnapshot[] => snapshots.filter(({ name }) => !isInternal(name) && !own.some((other) => other.name === name))
