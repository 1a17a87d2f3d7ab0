import { isAgentEnabled, isPveTrue, ownerOfVolume, type Disk } from '@steward/pve-format'
import { snapshotsContainingVolume } from '../../hardware/remove-disk.ts'
import type { GuestNow, PveReader, SnapshotNow } from '../../pve-reader.ts'
import { say, timeParameter } from '../../say.ts'
import { savePointOf } from '../../shared/save-point-name.ts'
import { foreignSnapshotsOf } from '../../shared/zfs/datasets.ts'
import type { GuestOnStorage } from '../guests-on.ts'
import type { Inventory } from '../inventory.ts'
import { maxFilesInProposal, maxProposalsOfKind, mebibyte, sum, sumIfKnown } from '../limits.ts'
import { fileNameOf, listNames, propose, type Proposal } from '../proposal.ts'

const oldAfterSec = 7 * 86_400

export const largestFirst = (guests: readonly GuestOnStorage[]): GuestOnStorage[] =>
  guests.toSorted(
    (a, b) => sum(b.disks.map(({ size }) => size)) - sum(a.disks.map(({ size }) => size)) || a.vmid - b.vmid,
  )

/** The current state of the largest of these guests, without those that PVE would not change now. */
export async function readChangeable(
  pve: PveReader,
  residents: readonly GuestOnStorage[],
): Promise<(GuestOnStorage & { guest: GuestNow })[]> {
  const found: (GuestOnStorage & { guest: GuestNow })[] = []
  for (const resident of largestFirst(residents.filter(({ state }) => state !== 'unknown')).slice(
    0,
    maxProposalsOfKind,
  )) {
    const guest = await pve.guest.find(resident.vmid)
    if (guest && guest.lock === null && guest.qemuAnswers) found.push({ ...resident, guest })
  }
  return found
}

export async function proposeUnusedDisks(
  pve: PveReader,
  { storage, residents, volumes, usesOf }: Inventory,
): Promise<Proposal[]> {
  const owners = residents.filter(({ unused, values }) => unused.length > 0 && !isPveTrue(values?.['protection']))
  const proposals: Proposal[] = []
  for (const { guest, unused } of await readChangeable(pve, owners))
    for (const { key, volume: volid } of unused) {
      const volume = volumes.find((candidate) => candidate.volid === volid)
      if (!volume || ownerOfVolume(volid) !== guest.vmid) continue
      if (usesOf(volid).some((use) => use.vmid !== guest.vmid || use.key !== key)) continue
      if ((await snapshotsContainingVolume(guest, volid, pve)).length > 0) continue
      proposals.push(
        propose('unused', {
          gain: volume.used,
          title: say('space.unused', { name: guest.name }),
          detail: say('space.names', { names: fileNameOf(volid) }),
          loss: say('space.disk-loss'),
          lossDetail: say('space.in-no-backup'),
          onlyCopyWarning: say('space.only-copy', { name: fileNameOf(volid) }),
          actions: [{ kind: 'delete-unused', storage, guest, key, volid }],
        }),
      )
    }
  return proposals
}

/** For each guest, its old snapshots and its recent ones. */
export async function proposeSnapshots(pve: PveReader, { residents, datasets }: Inventory): Promise<Proposal[]> {
  const owners = residents.filter(({ disks, values }) => disks.length > 0 && values?.['parent'] !== undefined)
  const proposals: Proposal[] = []
  for (const { guest, disks } of await readChangeable(pve, owners)) {
    const complete = (await pve.guest.snapshots(guest))
      .filter(({ name, state }) => name !== 'current' && state === null)
      .toSorted((a, b) => (a.takenAt ?? 0) - (b.takenAt ?? 0) || a.name.localeCompare(b.name))
      .slice(0, maxFilesInProposal)
    for (const [isOld, snapshots] of Map.groupBy(complete, ({ takenAt }) => (takenAt ?? 0) < pve.now() - oldAfterSec)) {
      const names = snapshots.map(({ name }) => name)
      const labels = listNames(snapshots.map((snapshot) => savePointOf(snapshot)?.label ?? snapshot.name))
      const day = timeParameter(snapshots.at(-1)?.takenAt ?? null)
      proposals.push(
        propose('snapshots', {
          gain: sumIfKnown(disks.map((disk) => heldBySnapshots(datasets, fileNameOf(disk.volume), names, complete))),
          title: say(isOld ? 'space.old-snapshots' : 'space.new-snapshots', { count: names.length, name: guest.name }),
          detail: say('space.names', { names: labels }),
          loss: say('space.snapshot-loss', { count: names.length, day }),
          lossDetail: say('space.snapshot-stays'),
          onlyCopyWarning: say('space.only-state', { name: guest.name, names: labels }),
          actions: snapshots.map(({ name, takenAt }) => ({ kind: 'delete-snapshot', guest, name, takenAt })),
        }),
      )
    }
  }
  return proposals
}

/** ZFS reports what one snapshot holds alone, and what all hold together, but nothing about a part of them. */
function heldBySnapshots(
  datasets: Inventory['datasets'],
  disk: string,
  names: readonly string[],
  own: readonly SnapshotNow[],
): number | null {
  const { snapshots = [], snapshotBytes = null } = datasets.get(disk) ?? {}
  // If all together hold next to nothing, so does any part of them.
  if (snapshots.every(({ name }) => names.includes(name)) || (snapshotBytes ?? mebibyte) < mebibyte)
    return snapshotBytes
  // Beside another tool's frequent snapshots, little more than what each holds alone comes back.
  const isKnown = names.length === 1 || foreignSnapshotsOf(snapshots, own).length > 0
  return isKnown ? sumIfKnown(names.map((name) => snapshots.find((one) => one.name === name)?.bytes ?? null)) : null
}

export const hasDiscard = ({ options }: Disk): boolean => options['discard'] === 'on'

/** Whether a storage takes back the blocks that a guest has trimmed. */
export const takesTrim = ({ kind, settings }: Inventory): boolean =>
  kind === 'zfspool' ? isPveTrue(settings['sparse']) : ['lvmthin', 'rbd', 'dir', 'btrfs'].includes(kind ?? '')

const canTrim = ({ kind, state, values, disks }: GuestOnStorage): boolean =>
  state === 'running' &&
  values?.['lock'] === undefined &&
  (kind === 'lxc'
    ? disks.some(({ volume }) => !volume.includes('subvol-'))
    : isAgentEnabled(values?.['agent']) && disks.some(hasDiscard))

export async function proposeTrim(_: PveReader, inventory: Inventory): Promise<Proposal[]> {
  const able = takesTrim(inventory) ? largestFirst(inventory.residents.filter(canTrim)) : []
  return [...Map.groupBy(able, ({ kind }) => kind)].map(([kind, all]) => {
    const guests = all.slice(0, maxProposalsOfKind)
    return propose('trim', {
      gain: null,
      title: say(`space.trim-${kind}`, { count: guests.length }),
      detail: say('space.names', { names: listNames(guests.map(({ name }) => name)) }),
      loss: say('space.no-loss'),
      lossDetail: say('space.trim-why'),
      actions: guests.map(({ vmid, node, name }) => ({ kind: 'trim', guest: { vmid, kind, node, name } })),
    })
  })
}
