import { guestVolumeIn } from '@steward/pve-format'
import { isZfsName } from '../../channel/commands.ts'
import type { PveReader } from '../../pve-reader.ts'
import { say, timeParameter } from '../../say.ts'
import { foreignSnapshotsOf } from '../../shared/zfs/datasets.ts'
import { describeForeignSnapshots, maxDestroyedSnapshots } from '../../shared/zfs/destroy-snapshots.ts'
import type { Inventory } from '../inventory.ts'
import { formatSpace, maxProposalsOfKind, mebibyte, sum } from '../limits.ts'
import { propose, type Proposal } from '../proposal.ts'

/** For each of the guests' volumes, the snapshots of tools such as sanoid, which PVE does not list. */
export async function proposeForeignSnapshots(pve: PveReader, { datasets, residents }: Inventory): Promise<Proposal[]> {
  const largest = [...datasets.values()]
    .filter(({ name, snapshotBytes }) => (snapshotBytes ?? 0) >= mebibyte && isZfsName(name))
    .toSorted((a, b) => (b.snapshotBytes ?? 0) - (a.snapshotBytes ?? 0))
  const proposals: Proposal[] = []
  for (const { name: dataset, snapshots, snapshotBytes } of largest) {
    const vmid = guestVolumeIn(dataset)?.vmid
    const guest = residents.find((resident) => resident.vmid === vmid)
    if (!guest) continue
    const foreign = foreignSnapshotsOf(snapshots, await pve.guest.snapshots(guest))
    // A replication tool such as syncoid needs its newest snapshot for the next transfer.
    const lastSent = foreign.findLast(({ name }) => /^(?:syncoid|zrepl|rep)_/.test(name))
    const chosen = foreign.filter((one) => !one.isHeld && one !== lastSent).slice(0, maxDestroyedSnapshots)
    const others = sum(snapshots.filter((one) => !chosen.includes(one)).map(({ bytes }) => bytes))
    if (chosen.length === 0 || (snapshotBytes ?? 0) - others < mebibyte) continue
    const found = { dataset, names: chosen.map(({ name }) => name) }
    proposals.push(
      propose('zfs-snapshots', {
        // ZFS reports what one snapshot holds alone, and what all hold together, but nothing about a part of them.
        gain:
          chosen.length === snapshots.length ? snapshotBytes : chosen.length === 1 ? (chosen[0]?.bytes ?? null) : null,
        title: say('space.foreign-snapshots', { count: chosen.length, name: guest.name }),
        detail: say('space.foreign-why', {
          first: found.names[0] ?? '',
          dataset,
          size: formatSpace(snapshotBytes ?? 0),
        }),
        loss: say('space.snapshot-loss', { count: chosen.length, day: timeParameter(chosen.at(-1)?.takenAt ?? null) }),
        lossDetail: say('space.foreign-return'),
        onlyCopyWarning: describeForeignSnapshots(found),
        actions: [{ kind: 'delete-zfs-snapshots', ...found }],
      }),
    )
    if (proposals.length === maxProposalsOfKind) break
  }
  return proposals
}
