import type { RunCheck } from '@steward/contracts'
import { isHostPath, parseDisks, revertibleKeys, type StoredSettings } from '@steward/pve-format'
import * as z from 'zod'
import { pveAct, type PveAct } from '../acts.ts'
import { block, defineRunbook, listChecks, noImpact, ok, warn } from '../define-runbook.ts'
import { guest as guestField, toggle } from '../form/fields.ts'
import { readEntry } from '../resource/entries.ts'
import { guestExistsCheck, notTemplateChecks, unlockedChecks } from '../shared/guest/checks.ts'
import { requireGuest, readGuest, guestTitleParams, type GuestReadings } from '../shared/guest/read-guest.ts'
import type { GuestNow, PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import { quorateCheck } from '../shared/quorum.ts'
import { haResource } from './ha-resource.ts'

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
  rules: readonly string[]
  nodes: number
  hasQdevice: boolean
  /** Disks and devices that other nodes do not have. */
  tied: readonly string[]
}

const sidOf = ({ kind, vmid }: GuestNow) => `${kind === 'qemu' ? 'vm' : 'ct'}:${vmid}`

/** Adds a guest to HA in the state that it has now, or removes it. Neither starts or stops it. */
export const guestHa = defineRunbook<z.infer<typeof Input>, Readings>({
  id: 'guest-ha',
  input: Input,
  form: { title: 'setting.ha-form' },
  async read({ vmid, managed }, pve) {
    const readings = await readGuest(vmid, pve)
    const { guest } = readings
    if (!guest || !pve.may('/', 'Sys.Audit'))
      return { ...readings, resource: null, rules: [], nodes: 0, hasQdevice: false, tied: [] }
    const nodes = (await pve.cluster.nodes()).length
    return {
      ...readings,
      resource: await readEntry(haResource, sidOf(guest), pve),
      rules: managed ? [] : await pve.cluster.haRulesOf(sidOf(guest)),
      nodes,
      hasQdevice: managed && nodes === 2 && (await pve.cluster.qdevice()) !== null,
      tied: managed && nodes > 1 ? await readTied(guest, pve) : [],
    }
  },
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
    const sid = sidOf(guest)
    const from = readings.resource
    const to = managed ? (from ?? { state: guest.status === 'running' ? 'started' : 'stopped' }) : null
    const isManaged = async (pve: PveReader) => (await readEntry(haResource, sid, pve)) !== null
    const is = (wanted: boolean) => async (pve: PveReader) =>
      (await isManaged(pve)) === wanted ? null : say('put-back.not-saved', { id: sid })
    return [
      {
        id: 'ha',
        title: say(managed ? 'put-back.step-add' : 'put-back.step-remove', { id: sid }),
        act: writeAct(sid, to),
        change: [{ what: sid, from: from && (from['state'] ?? 'started'), to: to && (to['state'] ?? 'started') }],
        isAlreadyDone: async (pve) => (await isManaged(pve)) === managed,
        // HA would start or stop a guest whose state has changed since the plan.
        guard: async (pve) =>
          !managed || (await pve.guest.find(guest.vmid))?.status === guest.status ? null : say('config.changed'),
        verify: is(managed),
        undo: { says: say('put-back.undo', { id: sid }), act: () => writeAct(sid, from), verify: is(from !== null) },
      },
    ]
  },
  impact: ({ managed }) => ({ ...noImpact, says: say(managed ? 'setting.ha-costs' : 'setting.ha-ends') }),
  permissions: [{ privilege: 'Sys.Console', on: '/' }, () => [{ path: '/', privilege: 'Sys.Audit' }]],
})

async function readTied(guest: GuestNow, pve: PveReader): Promise<string[]> {
  const { values } = await pve.guest.config(guest)
  const shared = new Set(
    (await pve.storage.on(guest.node)).flatMap((storage) => (storage.shared ? [storage.storage] : [])),
  )
  const isReplicated = (await pve.guest.replicatedTo(guest)).length > 0
  const disks = parseDisks(values).filter((disk) =>
    isHostPath(disk)
      ? disk.options['shared'] !== '1'
      : disk.storage !== null && !shared.has(disk.storage) && !isReplicated,
  )
  const devices = Object.keys(values).filter(
    (key) => /^(usb|hostpci|dev)\d+$/.test(key) && !/mapping=|spice/.test(values[key] ?? ''),
  )
  return [...disks.map(({ key }) => key), ...devices]
}

function haChecks(managed: boolean, readings: Readings, guest: GuestNow): RunCheck[] {
  const { resource, rules, nodes, hasQdevice, tied } = readings
  if (managed === (resource !== null)) return [ok('same', say('config.same'))]
  if (!managed) {
    const state = guest.ha.state ?? ''
    return listChecks(
      ['fence', 'recovery', 'migrate', 'relocate'].includes(state) && block('ha', say('check.ha-busy', { state })),
      rules.length > 0 && warn('rules', say('put-back.leaves-rules', { id: sidOf(guest), rules: rules.join(', ') })),
    )
  }
  return listChecks(
    notTemplateChecks(readings),
    unlockedChecks(readings),
    nodes === 1 && warn('nodes', say('setting.ha-one-node')),
    nodes === 2 && !hasQdevice && warn('nodes', say('setting.ha-two-nodes')),
    tied.length > 0 && warn('tied', say('setting.ha-tied', { keys: tied.join(', '), node: guest.node })),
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
