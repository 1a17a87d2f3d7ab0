import { isPveTrue, ownerOfVolume } from '@steward/pve-format'
import { hasContainerSnapshots } from '../../hardware/move-disk.ts'
import { contentFor, needsRestart } from '../../hardware/relocate.ts'
import type { GuestNow, PveReader, SpaceUsage, StorageWithUsage } from '../../pve-reader.ts'
import { say } from '../../say.ts'
import { foreignSnapshotsOf } from '../../shared/zfs/datasets.ts'
import type { Inventory } from '../inventory.ts'
import { formatSpace, percent, shareOf, sum, sumIfKnown, targetShare } from '../limits.ts'
import { fileNameOf, listNames, propose, type Proposal } from '../proposal.ts'
import { readChangeable } from './guests.ts'

const maxMoves = 3

const shareAfter = ({ free, filled }: StorageWithUsage, bytes: number): number =>
  free && filled !== null ? filled + ((1 - filled) * bytes) / free : Infinity

/** PVE does not say which storages lie in one pool or file system, but they have the same free space. */
const sharesSpace = ({ free }: StorageWithUsage, source: StorageWithUsage | undefined): boolean =>
  free === null || Math.abs(free - (source?.free ?? 0)) <= free / 100

/** The emptiest storage that takes the disks at their full size, and on which the guest can do what it does now. */
function targetFor(
  guest: GuestNow,
  bytes: number,
  rows: readonly StorageWithUsage[],
  storage: string,
): StorageWithUsage | undefined {
  const source = rows.find((row) => row.storage === storage)
  return rows
    .filter((row) => row.active && row.content.includes(contentFor(guest)) && !sharesSpace(row, source))
    .filter((row) => row.shared === source?.shared && shareAfter(row, bytes) < targetShare)
    .filter((row) => guest.kind === 'qemu' || hasContainerSnapshots(row) || !hasContainerSnapshots(source))
    .toSorted((a, b) => shareAfter(a, bytes) - shareAfter(b, bytes) || a.storage.localeCompare(b.storage))[0]
}

/** Only for disks whose move deletes nothing: without snapshots, replicas or clones. */
export async function proposeMoves(pve: PveReader, inventory: Inventory, usage: SpaceUsage): Promise<Proposal[]> {
  if (shareOf(usage) < targetShare) return []
  const { storage, residents, volumes, usesOf, zfs, datasets, kind } = inventory
  const able = residents.filter(
    ({ vmid, state, values, disks }) =>
      (state === 'running' || state === 'stopped') &&
      values?.['parent'] === undefined &&
      disks.length > 0 &&
      disks.every(
        ({ volume }) => ownerOfVolume(volume) === vmid && !volume.includes('base') && usesOf(volume).length <= 1,
      ),
  )
  const proposals: Proposal[] = []
  for (const { guest, disks: all } of await readChangeable(pve, able)) {
    const disks = all.map(({ key, volume, size }) => ({ key, volume, size }))
    const snapshots = disks.flatMap(({ volume }) => datasets.get(fileNameOf(volume))?.snapshots ?? [])
    const bytes = sum(disks.map(({ size }) => size))
    const target = targetFor(guest, bytes, await pve.storage.on(guest.node), storage)
    if (!target || guest.vmid === pve.self.vmid || foreignSnapshotsOf(snapshots, []).length > 0) continue
    if (kind === 'zfspool' && (await pve.guest.replication(guest)).length > 0) continue
    const relocation = { guest, disks, to: { storage: target.storage, kind: target.kind } }
    const isUnlisted = kind === 'zfspool' && zfs.length === 0
    // PVE reports only what was written to a disk, not what ZFS has reserved for it.
    const mayBeReserved = isUnlisted && guest.kind === 'qemu' && !isPveTrue(inventory.settings['sparse'])
    proposals.push(
      propose('move', {
        gain: mayBeReserved
          ? null
          : sumIfKnown(disks.map(({ volume }) => volumes.find(({ volid }) => volid === volume)?.used ?? null)),
        title: say('space.move', { count: disks.length, name: guest.name, target: target.storage }),
        detail: say('space.move-why', {
          names: listNames(disks.map(({ key }) => key)),
          target: target.storage,
          free: formatSpace(target.free ?? 0),
          percent: percent(shareAfter(target, bytes)),
        }),
        loss: say(isUnlisted ? 'space.move-may-lose' : 'space.no-loss'),
        lossDetail: say(needsRestart(relocation) ? 'space.move-restarts' : 'space.move-live', { name: guest.name }),
        actions: [{ kind: 'move-disks', ...relocation }],
      }),
    )
    if (proposals.length === maxMoves) break
  }
  return proposals
}
