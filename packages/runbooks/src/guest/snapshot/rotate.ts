import * as z from 'zod'
import { advise, defineRunbook, listChecks, noImpact, inform } from '../../define-runbook.ts'
import { readHeldSnapshots } from '../../effects/snapshots.ts'
import { guestAclPath } from '../../permissions.ts'
import type { PveReader, SnapshotNow } from '../../pve-reader.ts'
import { say } from '../../say.ts'
import { requireGuest, guestTitleParams, Vmid } from '../../shared/guest/read-guest.ts'
import { upgradeWithDefaults } from '../../stored-readings.ts'
import { deleteStep, readForSnapshot, takeSnapshotChecks, takeStep, type SnapshotReadings } from './snapshot.ts'

const Input = z
  .object({
    vmid: Vmid,
    /** Identifies the snapshots that belong together. */
    series: z.string().regex(/^[a-z0-9]{4,12}$/),
    /** Makes the new snapshot's name unique, such as `20261227-2300`. */
    label: z.string().regex(/^[0-9-]{1,20}$/),
    'keep-last': z.int().min(1).max(1000).nullable().default(null),
    keepDays: z.int().min(1).max(3650).nullable().default(null),
  })
  .refine((input) => input['keep-last'] !== null || input.keepDays !== null, { path: ['keep-last'] })
type Input = z.infer<typeof Input>
/** `held`: expired too, but left for a later run because of a ZFS hold. */
type Readings = SnapshotReadings & { expired: readonly string[]; held: readonly string[] }

const nameOf = ({ series, label }: Pick<Input, 'series' | 'label'>): string => `auto-${series}-${label}`
const descriptionOf = ({ series }: Pick<Input, 'series'>): string =>
  `Steward schedule ${series}. Edit this text to keep the snapshot.`

/** A name alone could be anybody's. PVE adds a line break to the description. */
const isInSeries = ({ name, description = '' }: SnapshotNow, input: Pick<Input, 'series'>): boolean =>
  name.startsWith(`auto-${input.series}-`) && description.trim() === descriptionOf(input)

/** Whether a schedule has taken the snapshot, and will delete it in time. */
export const isScheduledSnapshot = (snapshot: SnapshotNow): boolean =>
  isInSeries(snapshot, { series: /^auto-([a-z0-9]+)-/.exec(snapshot.name)?.[1] ?? '' })

/** The snapshots of the series that exceed either limit once the new one exists, oldest first. */
export function expiredSnapshots(snapshots: readonly SnapshotNow[], input: Input, now: number): string[] {
  const { 'keep-last': keepLast, keepDays } = input
  return snapshots
    .filter((snapshot) => isInSeries(snapshot, input) && snapshot.name !== nameOf(input) && snapshot.state === null)
    .toSorted((a, b) => (b.takenAt ?? 0) - (a.takenAt ?? 0))
    .filter(
      ({ takenAt }, newer) =>
        (keepLast !== null && newer + 1 >= keepLast) ||
        (keepDays !== null && takenAt !== null && now - takenAt > keepDays * 86_400),
    )
    .map(({ name }) => name)
    .toReversed()
}

const snapshotOf = (input: Input) => ({
  vmid: input.vmid,
  name: nameOf(input),
  description: descriptionOf(input),
  memory: false,
})

/** Takes the next snapshot of a series, and only then deletes those that have expired. */
export const guestSnapshotRotate = defineRunbook<Input, Readings>({
  id: 'guest-snapshot-rotate',
  input: Input,
  traits: { batchTitle: ({ length: count }) => say('many.title-snapshot', { count }) },
  async read(input, pve) {
    const readings = await readForSnapshot(snapshotOf(input), pve)
    const due = expiredSnapshots(readings.snapshots, input, pve.now())
    const held = readings.guest && due.length > 0 ? await readHeldSnapshots(readings.guest, pve) : []
    const isHeld = (name: string) => held.includes(name)
    return { ...readings, expired: due.filter((name) => !isHeld(name)), held: due.filter(isHeld) }
  },
  stored: upgradeWithDefaults<Readings>(2, { held: [] }),
  title: (input, { guest }) =>
    say('snapshot.title-take', { ...guestTitleParams(input.vmid, guest), snapshot: nameOf(input) }),
  checks(input, readings) {
    // After Steward's data was restored, a schedule may repeat a time that it has already used.
    const snapshots = readings.snapshots.filter((snapshot) => !isInSeries(snapshot, input))
    const { expired, held } = readings
    return listChecks(
      takeSnapshotChecks(snapshotOf(input), { ...readings, snapshots }),
      expired.length > 0 && inform('expired', say('snapshot.expired', { names: expired.join(', ') })),
      held.length > 0 && advise('held', say('snapshot.expired-held', { names: held.join(', ') })),
    )
  },
  steps(input, readings) {
    const guest = requireGuest(readings)
    return [
      // The new snapshot stays, also if an old one cannot be deleted.
      {
        ...takeStep(guest, snapshotOf(input), readings),
        effects: [{ kind: 'takes-snapshot', guest, unattended: true, isRoutine: true }],
        undo: 'nothing-to-undo',
      },
      ...readings.expired.map((name) => ({
        ...deleteStep(guest, { name, force: false }),
        id: `delete-${name}`,
        title: say('snapshot.step-expire', { snapshot: name }),
        guard: async (pve: PveReader) =>
          (await pve.guest.snapshots(guest)).some((snapshot) => snapshot.name === name && isInSeries(snapshot, input))
            ? null
            : say('snapshot.other', { snapshot: name }),
        undo: 'nothing-to-undo' as const,
      })),
    ]
  },
  impact: () => noImpact,
  permissions: [{ privilege: 'VM.Snapshot', on: guestAclPath }],
})
