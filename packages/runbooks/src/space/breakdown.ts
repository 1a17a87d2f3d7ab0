import type { SpaceReport } from '@steward/contracts'
import { guestVolumeIn } from '@steward/pve-format'
import type { ListedVolume } from '../pve-reader.ts'
import { say } from '../say.ts'
import { isGuestDisk, type Inventory } from './inventory.ts'
import { mebibyte, sum } from './limits.ts'
import { fileNameOf } from './proposal.ts'

type Part = SpaceReport['parts'][number]
const maxLines = 5

const kindOf = (volume: ListedVolume): Part['kind'] =>
  isGuestDisk(volume)
    ? 'disks'
    : ((['backup', 'import', 'iso', 'vztmpl'] as const).find((kind) => kind === volume.content) ?? 'other')

export const partsOf = ({ volumes, datasets }: Inventory): Part[] =>
  volumes.flatMap((volume): Part[] => {
    const dataset = datasets.get(fileNameOf(volume.volid))
    const [snapshots, reserved] = [dataset?.snapshotBytes ?? 0, dataset?.reservedBytes ?? 0]
    return [
      { kind: kindOf(volume), bytes: (volume.used ?? 0) - snapshots - reserved },
      { kind: 'snapshots', bytes: snapshots },
      { kind: 'reserved', bytes: reserved },
    ]
  })

/** What takes the space that no measured volume accounts for. */
export function restKindOf({ kind, volumes, datasets }: Inventory): Part['kind'] {
  if (kind === 'pbs') return 'backup'
  const hasUnmeasured = volumes.some(({ used }) => used === null)
  return hasUnmeasured || kind === 'lvmthin' || (kind === 'zfspool' && datasets.size === 0) ? 'unmeasured' : 'other'
}

/** One part of each kind, which together are exactly `used`. Compressed or shared data is listed larger than it is. */
export function addUpParts(parts: readonly Part[], used: number, restKind: Part['kind']): Part[] {
  const scale = Math.min(1, used / (sum(parts.map(({ bytes }) => bytes)) || 1))
  const named = [...Map.groupBy(parts, ({ kind }) => kind)]
    .map(([kind, same]) => ({ kind, bytes: Math.floor(sum(same.map(({ bytes }) => bytes)) * scale) }))
    .filter(({ kind, bytes }) => kind !== restKind && bytes > 0)
    .toSorted((a, b) => b.bytes - a.bytes)
  const rest = used - sum(named.map(({ bytes }) => bytes))
  const [largest, ...others] = named
  // Rounding and directories are not worth a part.
  if (largest && rest < mebibyte) return [{ ...largest, bytes: largest.bytes + rest }, ...others]
  return rest > 0 ? [...named, { kind: restKind, bytes: rest }] : named
}

/** The grown disks, the files that are new since then, and what remains of the whole change, if that is known. */
export function growthOf(
  inventories: readonly Inventory[],
  grownDisks: SpaceReport['growth'],
  since: number,
  change: number | null,
): SpaceReport['growth'] {
  // The time of a disk's file is that of its last write, so it does not show that the disk is new.
  const fresh = inventories
    .flatMap(({ volumes }) => volumes)
    .filter((file) => !isGuestDisk(file) && file.used && (file.takenAt ?? 0) >= since)
  const backups = fresh.filter(({ content }) => content === 'backup')
  const lines = [
    ...grownDisks,
    {
      title: say('space.grown-backups'),
      detail: say('space.grown-count', { number: backups.length }),
      bytes: sum(backups.map(({ used }) => used)),
    },
    ...fresh
      .filter(({ content }) => content !== 'backup')
      .map(({ volid, used }) => ({
        title: say('space.names', { names: fileNameOf(volid) }),
        detail: say('space.grown-file'),
        bytes: used ?? 0,
      })),
  ]
    .filter(({ bytes }) => bytes >= mebibyte)
    .toSorted((a, b) => b.bytes - a.bytes)
    .slice(0, maxLines)
  const rest = change === null ? 0 : change - sum(lines.map(({ bytes }) => bytes))
  const title = say(lines.length > 0 ? 'space.grown-rest' : 'space.grown-all')
  return Math.abs(rest) < mebibyte ? lines : [...lines, { title, detail: say('space.grown-rest-why'), bytes: rest }]
}

/** What occupies the most, among the things whose real size is known. On ZFS, that includes the rest of the pool. */
export function largestOf({ volumes, guests, datasets, zfs }: Inventory): SpaceReport['largest'] {
  const ofGuests = volumes.filter(isGuestDisk).flatMap(({ volid, vmid, used }) => {
    const volume = fileNameOf(volid)
    const title = say('space.names', { names: guests.find((guest) => guest.vmid === vmid)?.name ?? `VMID ${vmid}` })
    const held = datasets.get(volume)?.snapshotBytes ?? 0
    return [
      { title, detail: say('space.names', { names: volume }), bytes: (used ?? 0) - held },
      { title, detail: say('space.held-by-snapshots', { volume }), bytes: held },
    ]
  })
  const others = zfs
    .filter(({ name }) => guestVolumeIn(name) === null)
    .map(({ name, mountPoint, ownBytes, snapshotBytes, reservedBytes }) => ({
      title: say('space.names', { names: mountPoint ?? name }),
      detail: say('space.other-dataset'),
      bytes: ownBytes === null ? 0 : ownBytes + (snapshotBytes ?? 0) + (reservedBytes ?? 0),
    }))
  return [...ofGuests, ...others]
    .filter(({ bytes }) => bytes >= 16 * mebibyte)
    .toSorted((a, b) => b.bytes - a.bytes)
    .slice(0, maxLines)
}
