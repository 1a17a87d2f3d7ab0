import * as z from 'zod'
import { block, defineRunbook, noImpact, inform } from '../define-runbook.ts'
import { Vmid } from '../form/fields.ts'
import { deleteSnapshotChecks, readSnapshots } from '../guest/snapshot/snapshot.ts'
import { say } from '../say.ts'
import { upgradeWithDefaults } from '../stored-readings.ts'
import { checkEachGuest, skippedGuestsOf, skippedGuestChecks, type SkippedGuest } from './each-guest.ts'
import { timeInSavePointName, savePointOf } from '../shared/save-point-name.ts'
import { maxSavePointGuests } from './take.ts'

/** A save point and the guests that have it. */
export const SavePointInput = z.object({
  name: z.string().refine((name) => timeInSavePointName(name) !== null),
  vmids: z.array(Vmid).min(1).max(maxSavePointGuests),
})
const Input = SavePointInput.extend({
  /** The removal at a save point's expiry leaves this out. */
  evenIfKept: z.boolean().optional(),
})
type Input = z.infer<typeof Input>

type Readings = {
  label: string | null
  vmids: readonly number[]
  leftOut: readonly SkippedGuest[]
  /** Guests that have the save point's snapshot but cannot be changed now, or that cannot be read. */
  later: readonly number[]
}

/** Removes the snapshots of one save point, and no others. */
export const savePointRemove = defineRunbook<Input, Readings>({
  id: 'save-point-remove',
  changes: ['save-points'],
  input: Input,
  subject: ({ name }) => ({ kind: 'bulk', id: name }),
  locks: (_, { vmids }) => vmids.map((vmid) => ({ kind: 'guest', id: String(vmid) })),
  async read({ name, vmids, evenIfKept }, pve) {
    const judged = await checkEachGuest(vmids, pve, async (vmid) => {
      const readings = await readSnapshots(vmid, pve)
      const own = readings.snapshots.find((snapshot) => snapshot.name === name)
      const point = own ? savePointOf(own) : null
      if (point?.isKept && !evenIfKept)
        return { found: { point: null }, checks: [block('kept', say('savepoint.is-kept', { snapshot: name }))] }
      return {
        found: { point },
        checks:
          own && !point
            ? [block('foreign', say('savepoint.foreign', { snapshot: name }))]
            : deleteSnapshotChecks({ name, force: false }, readings),
      }
    })
    return {
      label: judged.flatMap(({ found }) => found?.point?.label ?? [])[0] ?? null,
      vmids: judged.flatMap(({ vmid, reasons }) => (reasons.length === 0 ? [vmid] : [])),
      leftOut: skippedGuestsOf(judged),
      later: judged.flatMap(({ vmid, found, reasons }) => (found?.point !== null && reasons.length > 0 ? [vmid] : [])),
    }
  },
  stored: upgradeWithDefaults(2, { later: [] }),
  title: ({ name }, { label, vmids, later }) =>
    later?.length > 0 && vmids.length > 0
      ? say('savepoint.title-remove-some', {
          label: label ?? name,
          some: vmids.length,
          all: vmids.length + later.length,
        })
      : say('savepoint.title-remove', { label: label ?? name }),
  checks: (_, { vmids, leftOut, later }) => [
    vmids.length === 0
      ? block('able', say('savepoint.none-there'))
      : inform('able', say('savepoint.removed-from', { count: vmids.length })),
    ...leftOut.flatMap((entry) =>
      skippedGuestChecks([entry]).map((check) =>
        later.includes(entry.vmid) ? { ...check, passes: true as const } : check,
      ),
    ),
  ],
  steps: () => [],
  batch: ({ name }, { vmids }) => ({
    // Merging the disks of many guests at once would slow down all others.
    atOnce: 2,
    runs: vmids.map((vmid) => ({ runbook: 'guest-snapshot-delete', input: { vmid, name } })),
  }),
  impact: () => ({ ...noImpact, says: say('snapshot.delete-costs') }),
  permissions: [{ privilege: 'VM.Snapshot' }],
  isNeedless: (_, { vmids, later }) => vmids.length + later.length === 0,
})
