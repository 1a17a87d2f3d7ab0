import type { RunCheck } from '@steward/contracts'
import { revertibleKeys, type StoredSettings } from '@steward/pve-format'
import * as z from 'zod'
import { pveAct, type PveAct } from '../acts.ts'
import { defineRunbook, listChecks, noImpact, inform } from '../define-runbook.ts'
import { guest as guestField, toggle } from '../form/fields.ts'
import { readEntry, type EntryChange } from '../resource/entries.ts'
import { guestExistsCheck, notTemplateChecks, unlockedChecks } from '../shared/guest/checks.ts'
import { requireGuest, readGuest, guestTitleParams, type GuestReadings } from '../shared/guest/read-guest.ts'
import type { GuestNow, PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import { quorateCheck } from '../shared/quorum.ts'
import type { Step } from '../step.ts'
import { sidOf, type HaCluster } from './cluster.ts'
import { readHaForPlan } from './read.ts'
import { removalChecks, removalSteps, whyInRules } from './removal.ts'
import { compareResource, haResource, resourceChecks } from './resource.ts'

const Input = z.object({
  vmid: guestField({ fits: ({ template }) => !template }),
  managed: toggle({
    label: 'setting.ha',
    help: 'setting.ha-why',
    suggest: ({ guest }) => (guest?.ha ?? null) !== null,
  }),
})
type Readings = GuestReadings & {
  /** The guest's HA resource; null if it has none. */
  resource: StoredSettings | null
  /** null if it was not read. */
  ha: HaCluster | null
}

const changeOf = (managed: boolean, { resource: from }: Readings, guest: GuestNow): EntryChange => ({
  id: sidOf(guest),
  from,
  to: managed ? (from ?? { state: guest.status === 'running' ? 'started' : 'stopped' }) : null,
})

/** Adds a guest to HA in the state that it has now, or removes it. Neither starts or stops it. */
export const guestHa = defineRunbook<z.infer<typeof Input>, Readings>({
  id: 'guest-ha',
  input: Input,
  form: { title: 'setting.ha-form' },
  changes: ['ha', 'ha-rule'],
  stored: { version: 2, upgrade: (old: Omit<Readings, 'ha'>) => ({ ha: null, ...old }) },
  async read({ vmid }, pve) {
    const readings = await readGuest(vmid, pve)
    const { guest } = readings
    if (!guest || !pve.may('/', 'Sys.Audit')) return { ...readings, resource: null, ha: null }
    const ha = await readHaForPlan(pve, sidOf(guest))
    return { ...readings, resource: ha.resources[sidOf(guest)] ?? null, ha }
  },
  compare: ({ managed }, readings) =>
    readings.ha && readings.guest ? compareResource(readings.ha, changeOf(managed, readings, readings.guest)) : [],
  title: ({ vmid, managed }, { guest }) =>
    say(managed ? 'setting.ha-add' : 'setting.ha-remove', guestTitleParams(vmid, guest)),
  checks: ({ managed }, readings) =>
    listChecks(
      guestExistsCheck(readings),
      quorateCheck(readings),
      readings.guest && haChecks(managed, readings, readings.guest),
    ),
  steps({ managed }, readings) {
    const guest = requireGuest(readings)
    const { id: sid, from, to } = changeOf(managed, readings, guest)
    const isManaged = async (pve: PveReader) => (await readEntry(haResource, sid, pve)) !== null
    const is = (wanted: boolean) => async (pve: PveReader) =>
      (await isManaged(pve)) === wanted ? null : say('put-back.not-saved', { id: sid })
    const step: Step = {
      id: 'ha',
      title: say(managed ? 'setting.ha-add' : 'setting.ha-remove', { name: sid }),
      act: writeAct(sid, to),
      change: [{ what: sid, from: from && (from['state'] ?? 'started'), to: to && (to['state'] ?? 'started') }],
      isAlreadyDone: async (pve) => (await isManaged(pve)) === managed,
      // HA would start or stop a guest whose state has changed since the plan.
      guard: async (pve) =>
        !managed || (await pve.guest.find(guest.vmid))?.status === guest.status ? null : say('config.changed'),
      verify: is(managed),
      undo: {
        says: say('put-back.undo', { id: sid }),
        act: () => writeAct(sid, from),
        verify: is(from !== null),
        guard: async (pve) => (from ? null : whyInRules(pve, sid)),
      },
    }
    return managed || !readings.ha ? [step] : removalSteps(readings.ha, sid, step)
  },
  impact: ({ managed }) => ({ ...noImpact, says: say(managed ? 'setting.ha-costs' : 'setting.ha-ends') }),
  permissions: [{ privilege: 'Sys.Console', on: '/' }, () => [{ path: '/', privilege: 'Sys.Audit' }]],
})

function haChecks(managed: boolean, readings: Readings, guest: GuestNow): RunCheck[] {
  const { resource, ha } = readings
  if (managed === (resource !== null)) return [inform('same', say('config.same'))]
  if (!managed) return listChecks(ha && removalChecks(ha, sidOf(guest)))
  return listChecks(
    notTemplateChecks(readings),
    unlockedChecks(readings),
    ha && resourceChecks(ha, changeOf(managed, readings, guest)),
  )
}

function writeAct(sid: string, resource: StoredSettings | null): PveAct {
  if (resource === null)
    return pveAct('DELETE /cluster/ha/resources/{sid}', { path: { sid }, shell: ['ha-manager', 'remove', sid] })
  const settings = Object.entries(resource).filter(([key]) => revertibleKeys.ha.has(key))
  return pveAct('POST /cluster/ha/resources', {
    parameters: { sid, ...Object.fromEntries(settings) },
    shell: ['ha-manager', 'add', sid, ...settings.flatMap(([key, value]) => [`--${key}`, value])],
  })
}
