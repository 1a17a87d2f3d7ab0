import { guestVolumeIn, type ZfsDataset, type ZfsSnapshot } from '@steward/pve-format'
import { isZfsName } from '../../channel/commands.ts'
import type { GuestNow, PveReader, SnapshotNow } from '../../pve-reader.ts'
import { say, timeParameter } from '../../say.ts'
import { foreignSnapshotsOf } from '../../shared/zfs/datasets.ts'
import { describeForeignSnapshots, maxDestroyedSnapshots } from '../../shared/zfs/destroy-snapshots.ts'
import type { Inventory } from '../inventory.ts'
import { formatSpace, maxProposalsOfKind, mebibyte, sum } from '../limits.ts'
import { listNames, propose, type Proposal } from '../proposal.ts'
import { readChangeable } from './guests.ts'

/** `own` are snapshots of PVE. */
type Choice = { foreign: readonly ZfsSnapshot[]; own: readonly SnapshotNow[]; gain: number }

/** The snapshots that hold space alone are enough if they hold this share of it. */
const enoughShare = 0.9

/**
 * ZFS reports what one snapshot holds alone, and what all hold together. Any other part of them may free nothing,
 * because one that stays has the same data.
 */
function choicesOf({ snapshots, snapshotBytes }: ZfsDataset, listed: readonly SnapshotNow[]): Choice[] {
  const foreign = foreignSnapshotsOf(snapshots, listed)
  // A replication tool such as syncoid needs its newest snapshot for the next transfer.
  const lastSent = foreign.findLast(({ name }) => /^(?:syncoid|zrepl|rep)_/.test(name))
  const deletable = foreign.filter((one) => !one.isHeld && one !== lastSent)
  const large = deletable.filter(({ bytes }) => (bytes ?? 0) >= mebibyte).slice(0, maxDestroyedSnapshots)
  const part = { foreign: large, own: [], gain: sum(large.map(({ bytes }) => bytes)) }
  const own = listed.filter(
    ({ name, state }) => state === null && snapshots.some((one) => one.name === name && !one.isHeld),
  )
  const all = { foreign: deletable, own, gain: snapshotBytes ?? 0 }
  const canDeleteAll = deletable.length + own.length === snapshots.length && deletable.length <= maxDestroyedSnapshots
  return [part, ...(canDeleteAll && part.gain < all.gain * enoughShare ? [all] : [])].filter(
    (choice) => choice.foreign.length > 0,
  )
}

function proposalOf(
  guest: GuestNow,
  { name: dataset, snapshotBytes }: ZfsDataset,
  { foreign, own, gain }: Choice,
): Proposal {
  const found = { dataset, names: foreign.map(({ name }) => name) }
  const count = foreign.length + own.length
  const about = { first: found.names[0] ?? '', dataset, size: formatSpace(snapshotBytes ?? 0) }
  const newest = Math.max(...[...foreign, ...own].map(({ takenAt }) => takenAt ?? 0))
  return propose('zfs-snapshots', {
    gain,
    title: say(own.length > 0 ? 'space.all-snapshots' : 'space.foreign-snapshots', { count, name: guest.name }),
    detail:
      own.length > 0
        ? say('space.all-snapshots-why', { dataset, names: listNames(own.map(({ name }) => name)) })
        : say('space.foreign-why', about),
    loss: say('space.snapshot-loss', { count, day: timeParameter(newest || null) }),
    lossDetail: say('space.foreign-return'),
    onlyCopyWarning:
      own.length > 0
        ? say('space.all-snapshots-named', { dataset, names: [...foreign, ...own].map(({ name }) => name).join(', ') })
        : describeForeignSnapshots(found),
    actions: [
      { kind: 'delete-zfs-snapshots', ...found },
      ...own.map(({ name, takenAt }) => ({ kind: 'delete-snapshot' as const, guest, name, takenAt })),
    ],
  })
}

/** For each of the guests' volumes, the snapshots of tools such as sanoid, which PVE does not list. */
export async function proposeForeignSnapshots(pve: PveReader, { datasets, residents }: Inventory): Promise<Proposal[]> {
  const largest = [...datasets.values()]
    .filter(({ name, snapshotBytes }) => (snapshotBytes ?? 0) >= mebibyte && isZfsName(name))
    .toSorted((a, b) => (b.snapshotBytes ?? 0) - (a.snapshotBytes ?? 0))
  const proposals: Proposal[] = []
  for (const dataset of largest) {
    const owners = residents.filter(({ vmid }) => vmid === guestVolumeIn(dataset.name)?.vmid)
    for (const { guest } of await readChangeable(pve, owners))
      for (const choice of choicesOf(dataset, await pve.guest.snapshots(guest)))
        proposals.push(proposalOf(guest, dataset, choice))
    if (proposals.length >= maxProposalsOfKind) break
  }
  return proposals
}
