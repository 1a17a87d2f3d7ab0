import type { RunCheck } from '@steward/contracts'
import { isNetworkKey, isPveTrue, parseProperty, withOption, type ConfigValues } from '@steward/pve-format'
import * as z from 'zod'
import { advise, block, defineRunbook, inform, listChecks, noImpact } from '../define-runbook.ts'
import { Vmid } from '../form/fields.ts'
import { linesStep, type Lines } from '../guest/config/lines-step.ts'
import { reversiblePowerStep } from '../guest/power/step.ts'
import { guestAclPath } from '../permissions.ts'
import type { GuestNow } from '../pve-reader.ts'
import { say } from '../say.ts'
import { editableGuestChecks, haStateChecks, notOwnGuestChecks } from '../shared/guest/checks.ts'
import { guestTitleParams, readGuest, requireGuest, type GuestReadings } from '../shared/guest/read-guest.ts'
import { roleLinesOf, standbyLinesOf } from '../shared/guest/standby.ts'
import type { Step } from '../step.ts'
import {
  noReferences,
  pauseHaSteps,
  readReferences,
  referenceChecks,
  referencePermissions,
  referenceSteps,
  type References,
} from './references.ts'

export const standbyStep = (guest: GuestNow, role: ConfigValues): Step[] =>
  linesStep(guest, role, standbyLinesOf(role), {
    id: 'standby',
    title: say('hand-over.step-standby', { vmid: guest.vmid }),
  })

export const handOverChecks = (readings: GuestReadings): RunCheck[] =>
  listChecks(editableGuestChecks(readings), notOwnGuestChecks(readings), haStateChecks(readings))

const Input = z.object({
  vmid: Vmid.describe('The container that is in use'),
  to: Vmid.describe('Its stopped twin, such as the original of `container-unprivileged`'),
})
type Readings = GuestReadings & {
  twin: GuestNow | null
  role: ConfigValues
  twinRole: ConfigValues
  references: References
}

const macsOf = (role: ConfigValues): string =>
  Object.entries(role)
    .flatMap(([key, line]) => (isNetworkKey(key) ? (parseProperty(line).options['hwaddr'] ?? []) : []))
    .toSorted()
    .join()

function activeLines({ role, twinRole }: Readings): Lines {
  const cards = Object.entries(twinRole).flatMap(([key, line]) =>
    isNetworkKey(key)
      ? [[key, withOption(line, 'link_down', parseProperty(role[key] ?? '').options['link_down'] ?? null)]]
      : [],
  )
  return { ...Object.fromEntries(cards), tags: role['tags'] ?? null, ...(isPveTrue(role['onboot']) && { onboot: '1' }) }
}

/** Lets a container's twin take its place, with everything that names its VMID. No data is copied. */
export const containerHandOver = defineRunbook<z.infer<typeof Input>, Readings>({
  id: 'container-hand-over',
  input: Input,
  changes: ['ha', 'ha-rule', 'job', 'permission'],
  locks: ({ to }) => [{ kind: 'guest', id: String(to) }],
  async read({ vmid, to }, pve) {
    const readings = await readGuest(vmid, pve)
    const [{ guest }, twin] = [readings, await pve.guest.find(to)]
    const roleOf = async (of: GuestNow | null) => (of ? roleLinesOf((await pve.guest.config(of)).values) : {})
    const references = guest && twin ? await readReferences(guest, pve) : noReferences
    return { ...readings, twin, references, role: await roleOf(guest), twinRole: await roleOf(twin) }
  },
  title: ({ vmid, to }, { guest }) => say('hand-over.title', { ...guestTitleParams(vmid, guest), to }),
  checks({ vmid, to }, readings) {
    const { guest, twin, role, twinRole } = readings
    const isTwin =
      guest?.kind === 'lxc' &&
      twin?.kind === 'lxc' &&
      to !== vmid &&
      !twin.template &&
      macsOf(role) === macsOf(twinRole)
    return listChecks(
      handOverChecks(readings),
      guest && !isTwin && block('twin', say('hand-over.no-twin', { vmid: to })),
      isTwin &&
        (twin.status !== 'stopped' || twin.lock !== null || twin.ha.managed) &&
        block('twin', say('hand-over.twin-busy', { vmid: to })),
      advise('data', say('hand-over.old-data', { from: vmid, to })),
      inform('standby', say('hand-over.standby', { vmid })),
      referenceChecks(readings.references, to),
    )
  },
  steps(_, readings) {
    const { role, twinRole, references } = readings
    const [guest, twin] = [requireGuest(readings), requireGuest({ ...readings, guest: readings.twin })]
    const runs = guest.status === 'running'
    return [
      ...pauseHaSteps(references, guest),
      ...(runs ? [reversiblePowerStep('shutdown', guest)] : []),
      ...standbyStep(guest, role),
      ...linesStep(twin, twinRole, activeLines(readings), {
        id: 'activate',
        title: say('hand-over.step-activate', { vmid: twin.vmid }),
      }),
      ...(runs ? [reversiblePowerStep('start', twin)] : []),
      ...referenceSteps(references, guest, twin),
    ].map(untilDone)
  },
  automaticRollback: (_, { guest }) =>
    guest?.status === 'running' ? { says: say('hand-over.rollback'), onFailureOf: ['start'], withinSec: 3600 } : null,
  revertRun: ({ vmid, to }) => ({
    title: say('hand-over.back', { vmid }),
    runbook: 'container-hand-over',
    input: { vmid: to, to: vmid },
  }),
  impact: (_, { guest }) => ({ ...noImpact, downtime: guest?.status === 'running' ? 'restart' : 'none' }),
  permissions: [
    { privilege: 'Permissions.Modify', on: '/' },
    { privilege: 'VM.PowerMgmt', on: guestAclPath },
    ({ to }, { references }) => [
      { path: `/vms/${to}`, privilege: 'VM.PowerMgmt' },
      ...referencePermissions(references),
    ],
  ],
})

/** After a success, Steward's records have moved too, so only another hand-over goes back. */
export const untilDone = (step: Step): Step =>
  typeof step.undo === 'object' && 'act' in step.undo ? { ...step, undo: { ...step.undo, untilDone: true } } : step
