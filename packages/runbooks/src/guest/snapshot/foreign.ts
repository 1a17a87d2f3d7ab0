import * as z from 'zod'
import { block, defineRunbook, listChecks, warn, type ChildRun } from '../../define-runbook.ts'
import { readNewerForeign } from '../../effects/rollback.ts'
import { guestAclPath } from '../../permissions.ts'
import type { GuestNow, PveReader } from '../../pve-reader.ts'
import { say } from '../../say.ts'
import { guestExistsCheck } from '../../shared/guest/checks.ts'
import { displayName, guestTitleParams, requireGuest, Vmid } from '../../shared/guest/read-guest.ts'
import {
  describeForeignSnapshots,
  destroySnapshotsStep,
  maxDestroyedSnapshots,
  type ForeignSnapshots,
} from '../../shared/zfs/destroy-snapshots.ts'
import { readSnapshots, snapshotExistsCheck, SnapshotName, type SnapshotReadings } from './snapshot.ts'

const Input = z
  .object({
    vmid: Vmid,
    newerThan: SnapshotName.describe('The snapshot of PVE that the guest is to be rolled back to'),
    names: z
      .array(z.string().max(255))
      .max(5000)
      .describe('The snapshots that may be deleted. The plan is blocked if another tool has further newer ones.'),
  })
  .describe('Delete the ZFS snapshots of other tools that prevent a rollback. Needs SSH access, to list them.')
type Input = z.infer<typeof Input>

/** What other tools have taken after one of PVE's snapshots. */
export type NewerForeignSnapshots = { datasets: ForeignSnapshots[]; isUnlisted: boolean; held: string | null }

export async function readNewerForeignSnapshots(
  guest: GuestNow,
  name: string,
  pve: PveReader,
): Promise<NewerForeignSnapshots> {
  const { found, unlisted } = await readNewerForeign(guest, name, pve)
  return {
    datasets: found.map(({ dataset, newer }) => ({ dataset, names: newer.map((snapshot) => snapshot.name) })),
    isUnlisted: unlisted.length > 0,
    held:
      found.flatMap(({ dataset, newer }) => newer.flatMap((one) => (one.isHeld ? `${dataset}@${one.name}` : [])))[0] ??
      null,
  }
}

export const namesOfForeign = (datasets: readonly ForeignSnapshots[]): string[] => [
  ...new Set(datasets.flatMap(({ names }) => names)),
]

type Readings = SnapshotReadings & NewerForeignSnapshots

const inPortions = ({ dataset, names }: ForeignSnapshots): ForeignSnapshots[] =>
  Array.from({ length: Math.ceil(names.length / maxDestroyedSnapshots) }, (_, at) => ({
    dataset,
    names: names.slice(at * maxDestroyedSnapshots, (at + 1) * maxDestroyedSnapshots),
  }))

/** The input names the snapshots, so that a batch which plans this run again deletes none that its user has not seen. */
export const guestZfsSnapshotsDelete = defineRunbook<Input, Readings>({
  id: 'guest-zfs-snapshots-delete',
  input: Input,
  async read({ vmid, newerThan }, pve) {
    const readings = await readSnapshots(vmid, pve)
    if (!readings.guest || !readings.snapshots.some(({ name }) => name === newerThan))
      return { ...readings, datasets: [], isUnlisted: false, held: null }
    return { ...readings, ...(await readNewerForeignSnapshots(readings.guest, newerThan, pve)) }
  },
  title: ({ vmid }, { guest }) => say('zfs-snapshots.title', guestTitleParams(vmid, guest)),
  checks({ newerThan, names }, readings) {
    const { guest, datasets, isUnlisted, held } = readings
    const unseen = namesOfForeign(datasets).find((name) => !names.includes(name))
    return listChecks(
      guestExistsCheck(readings),
      snapshotExistsCheck(readings, newerThan),
      isUnlisted
        ? block('listed', say('zfs-snapshots.unlisted', { node: guest?.node ?? '' }))
        : datasets.length === 0 && block('newer', say('zfs-snapshots.none', { snapshot: newerThan })),
      unseen !== undefined && block('unseen', say('zfs-snapshots.unseen', { snapshot: unseen })),
      held !== null && block('held', say('safety.zfs-held', { snapshot: held })),
      datasets.map((found) => warn(`zfs-${found.dataset}`, describeForeignSnapshots(found))),
    )
  },
  steps: (_, readings) =>
    readings.datasets
      .flatMap(inPortions)
      .map((found, at) => ({ ...destroySnapshotsStep(requireGuest(readings).node, found), id: `delete-${at + 1}` })),
  impact: () => ({ downtime: 'none', data: 'lost', says: say('safety.zfs-costs') }),
  confirm: ({ vmid }, { guest }) => displayName(vmid, guest),
  permissions: [{ privilege: 'VM.Snapshot', on: guestAclPath }],
})

type InTheWay = { newer: readonly string[]; foreign: readonly string[]; needsZfsCheck: boolean }

/**
 * The child runs that make a snapshot the newest, in order. The user's own command comes first, so that nothing is lost
 * if they decide against it. `newer` are PVE's, newest first: some storages merge a removed snapshot into the next one.
 */
export const deletionsBeforeRollback = (
  { vmid, name }: { vmid: number; name: string },
  { newer, foreign, needsZfsCheck }: InTheWay,
): ChildRun[] => [
  ...(foreign.length > 0
    ? [{ runbook: 'guest-zfs-snapshots-delete' as const, input: { vmid, newerThan: name, names: [...foreign] } }]
    : []),
  ...newer.map((snapshot, at) => ({
    runbook: 'guest-snapshot-delete' as const,
    input: { vmid, name: snapshot, ...(at === 0 && needsZfsCheck && { forRollbackTo: name }) },
  })),
]
