import type { RunCheck } from '@steward/contracts'
import { block, defineRunbook, noImpact } from '../define-runbook.ts'
import { configLocks, configPermissions, rebootIfPending } from '../guest/config/config.ts'
import type { PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import { guestTitleParams } from '../shared/guest/read-guest.ts'
import { cachedReader } from './cached-reader.ts'
import { creationChecks, creationPermissions, creationSteps, readCreation, type Creation } from './creation.ts'
import { DesiredGuestInput, type DesiredGuestRequest } from './schema.ts'
import {
  detachedDisksOf,
  differsFromDesiredState,
  placesNeeded,
  readDesiredState,
  settingsChecks,
  settingsEffects,
  settingsSteps,
  upgradeDesiredState,
  type DesiredStateReadings,
} from './settings.ts'

/** With `creation`, the other readings are those of the future clone. */
export type DesiredGuestReadings = DesiredStateReadings & { creation?: Creation }

/** Creates or changes a guest to match a document, with the same steps as the forms for clones and settings. */
export const guestDesiredState = defineRunbook<DesiredGuestRequest, DesiredGuestReadings>({
  id: 'guest-wanted',
  input: DesiredGuestInput,
  read: readDesiredGuest,
  stored: { version: 2, upgrade: upgradeDesiredState },
  title: ({ vmid }, { guest, creation }) =>
    creation
      ? say('clone.title-one', { source: creation.template.name, name: creation.input.name, vmid })
      : say('wanted.title', guestTitleParams(vmid, guest)),
  locks: (input, readings) => [
    ...configLocks(input, readings),
    ...(readings.creation
      ? [{ kind: 'guest', id: String(readings.creation.template.vmid), shared: true } as const]
      : []),
  ],
  checks: checksOf,
  steps: (_, readings, known) =>
    readings.creation ? creationSteps(readings.creation, readings, known) : settingsSteps(readings),
  effects: (_, readings) => [...(readings.creation?.effects ?? []), ...settingsEffects(readings)],
  impact: () => noImpact,
  next: rebootIfPending,
  savePointGuests: ({ vmid }, { guest, creation }) => (guest?.template || creation ? [] : [vmid]),
  permissions: [
    (input, readings) => {
      const forSettings = [...configPermissions(input, readings), ...placesNeeded(input, readings)]
      return readings.creation ? creationPermissions(readings.creation, forSettings) : forSettings
    },
  ],
})

export async function readDesiredGuest(input: DesiredGuestRequest, pve: PveReader): Promise<DesiredGuestReadings> {
  const present = await readDesiredState(input, pve)
  return present.guest ? present : ((await readCreation(input, cachedReader(pve))) ?? present)
}

function checksOf(input: DesiredGuestRequest, readings: DesiredGuestReadings): RunCheck[] {
  const { vmid, clone, mayDetach } = input
  const { guest, creation, wanted } = readings
  if (guest && mayDetach && detachedDisksOf(readings).some((disk) => !mayDetach.includes(disk)))
    return [block('detached', say('wanted.old', { name: guest.name }))]
  if (creation) return creationChecks(input, creation, readings)
  if (clone && !guest) return [block('clone.template', say('wanted.no-template', { vmid: clone.template }))]
  // Otherwise a document for a new guest would rename and change whichever guest has got its VMID.
  if (clone && guest && ('name' in wanted || 'hostname' in wanted))
    return [block('clone.vmid', say('wanted.other-guest', { vmid, name: guest.name }))]
  if (guest && !differsFromDesiredState(readings)) return [block('same', say('wanted.same', { name: guest.name }))]
  return settingsChecks(readings)
}
