import { isSettingEnabled } from '@steward/pve-format'
import { parseTemplateNotes } from '@steward/images'
import * as z from 'zod'
import { pveshAct } from '../acts.ts'
import { block, defineRunbook, listChecks, noImpact, ok, warn } from '../define-runbook.ts'
import { address, guest } from '../form/fields.ts'
import {
  addressChecks,
  addressLocks,
  noAddressReadings,
  readAddressConflicts,
  type AddressReadings,
} from '../guest/clone/addresses.ts'
import { disksToCopy, imageIgnoringFirstAddress, cloneSourcePermissions } from '../guest/clone/clone.ts'
import { spaceForCloudInit, spaceForCopies } from '../guest/clone/clone-sources.ts'
import { replaceStaticWithDhcp } from '../guest/clone/fresh-network.ts'
import { hasUnsharableDisk, linkedStorages, supportsLinkedClones } from '../guest/clone/linked.ts'
import { allocatedVmid } from '../guest/clone/new-guest.ts'
import { allocateVmidStep, readVmid, vmidChecks, vmidField, vmidLocks, type VmidReadings } from '../guest/clone/vmid.ts'
import { usesKvm } from '../shared/guest/kvm.ts'
import { editableGuestChecks } from '../shared/guest/checks.ts'
import { requireGuest, readGuest, guestTitleParams, type GuestReadings } from '../shared/guest/read-guest.ts'
import { needsRootToCopy } from '../shared/guest/vm-privileges.ts'
import type { PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'
import { upgradeWithDefaults } from '../stored-readings.ts'
import { output, text, type OutputLookup } from '../text.ts'

const Input = z.object({
  vmid: guest({ label: 'template.template', fits: ({ template, kind }) => template && kind === 'qemu' }),
  newid: vmidField(),
  address: address({ label: 'template.test-address', help: 'template.test-address-why', prefix: true }).optional(),
})
type Input = z.infer<typeof Input>
type Readings = GuestReadings & {
  /** Whether the guest agent is installed; null if the notes do not mention it. */
  agent: boolean | null
  /** The template's storage does not support linked clones, so it has to be cloned in full. */
  full: boolean
  /** Settings that keep the clone from using the template's address. */
  network: Readonly<Record<string, string>>
  /** The template's configuration, which a clone inherits. */
  config: Readonly<Record<string, string>>
  /** The name of an image that ignores a static address at its first start. */
  late: string | null
  addresses: AddressReadings
  number: VmidReadings | null
  kvm: boolean | null
}

const unread = { config: {}, number: null, kvm: null } satisfies Partial<Readings>

/** Starts a clone of a template, reads the greeting of its SSH server, and removes the clone. */
export const templateTest = defineRunbook<Input, Readings>({
  id: 'template-test',
  input: Input,
  form: { title: 'template.test-form' },
  locks: ({ vmid, newid, address }) => [
    { kind: 'guest', id: String(vmid), shared: true },
    ...vmidLocks(newid),
    ...addressLocks([address]),
  ],
  async read({ vmid, address: given, newid }, pve) {
    const readings = await readGuest(vmid, pve)
    if (!readings.guest)
      return { ...readings, ...unread, agent: null, full: false, network: {}, late: null, addresses: noAddressReadings }
    const { values } = await pve.guest.config(readings.guest)
    const kinds = new Map((await pve.storage.on(readings.guest.node)).map(({ storage, kind }) => [storage, kind]))
    return {
      ...readings,
      agent: parseTemplateNotes(values['description'] ?? '')?.agent ?? null,
      full:
        hasUnsharableDisk(values) ||
        linkedStorages(values).some((storage) => !supportsLinkedClones('qemu', kinds.get(storage) ?? null)),
      network: replaceStaticWithDhcp(values),
      config: values,
      late: imageIgnoringFirstAddress(values),
      addresses: await readAddressConflicts(given === undefined ? [] : [given], pve),
      number: await readVmid(newid, pve),
      kvm: usesKvm(values),
    }
  },
  stored: upgradeWithDefaults(2, unread),
  title: ({ vmid }, { guest: template }) => say('template.test-title', guestTitleParams(vmid, template)),
  checks: (input, readings) =>
    listChecks(
      editableGuestChecks(readings),
      vmidChecks(input.newid, readings.number),
      readings.kvm === false && warn('kvm', say('kvm.slow')),
      readings.guest &&
        !readings.guest.template &&
        block('template', say('template.not-one', { name: readings.guest.name })),
      input.address !== undefined
        ? [ok('found-by', say('template.test-by-address')), ...addressChecks(readings.addresses)]
        : readings.agent === false
          ? warn('address', say('template.test-blind'))
          : ok('address', say('template.test-by-agent')),
      input.address !== undefined &&
        readings.late !== null &&
        warn('first-start', say('template.test-late', { image: readings.late })),
    ),
  steps: stepsOf,
  effects(_, readings) {
    const { node } = requireGuest(readings)
    const { config: values, full } = readings
    return [
      ...spaceForCopies(disksToCopy(values), { node, isFull: full }),
      ...spaceForCloudInit(values, { node }),
      { kind: 'starts-guest', node, guest: null, config: { values } },
      { kind: 'stops-guest', node, guest: null },
      { kind: 'deletes-disks', guest: null, by: 'undo' },
    ]
  },
  impact: () => ({ ...noImpact, says: say('template.test-costs') }),
  next: ({ vmid }, { guest: template }) => [
    { runbook: 'guest-clones', input: { vmid }, title: say('clone.form', guestTitleParams(vmid, template)), ask: true },
  ],
  permissions: [
    { privilege: 'VM.Clone' },
    ({ vmid, newid }, { guest: template, config }) => [
      ...cloneSourcePermissions(vmid, config),
      ...['VM.Allocate', 'VM.Config.Network', 'VM.Config.Cloudinit', 'VM.PowerMgmt'].map((privilege) => ({
        path: newid === undefined ? '/vms' : `/vms/${newid}`,
        privilege,
      })),
      ...(template ? [{ path: `/vms/${vmid}`, privilege: 'VM.Audit' }] : []),
    ],
  ],
})

function stepsOf(input: Input, readings: Readings, known: OutputLookup): Step[] {
  const { node, vmid, name } = requireGuest(readings)
  const copy = `${name.slice(0, 50)}-test`
  const clone = async (pve: PveReader) => {
    const found = await pve.guest.find(known(allocatedVmid))
    return found?.name === copy ? found : null
  }
  const isOff = async (pve: PveReader) => ((await clone(pve))?.status ?? 'stopped') === 'stopped'
  const remove = pveshAct('DELETE /nodes/{node}/{kind}/{vmid}', {
    path: { node, kind: 'qemu', vmid: allocatedVmid },
    parameters: { purge: '1' },
    task: { types: ['qmdestroy'], id: text`${allocatedVmid}` },
  })
  const stop = pveshAct('POST /nodes/{node}/{kind}/{vmid}/status/stop', {
    path: { node, kind: 'qemu', vmid: allocatedVmid },
    task: { types: ['qmstop'], id: text`${allocatedVmid}` },
  })
  // The clone inherits the protection, and could not be removed again.
  const isProtected = isSettingEnabled(readings.config, 'protection')
  const stillThere = say('template.test-still', { name: copy })
  const settings = {
    // Skips upgrades, so that the first start is fast.
    ciupgrade: '0',
    ...readings.network,
    ...(input.address !== undefined && {
      ipconfig0: `${input.address.includes(':') ? 'ip6' : 'ip'}=${input.address}`,
    }),
  }
  return [
    allocateVmidStep({ vmid: input.newid, known }),
    {
      id: 'clone',
      title: say('template.test-clone', { name: copy }),
      act: pveshAct('POST /nodes/{node}/{kind}/{vmid}/clone', {
        path: { node, kind: 'qemu', vmid },
        parameters: { newid: text`${allocatedVmid}`, name: copy, ...(readings.full && { full: '1' }) },
        asRoot: needsRootToCopy(readings.config),
        task: { types: ['qmclone'], id: String(vmid) },
      }),
      guard: async (pve) =>
        (await pve.guest.find(known(allocatedVmid)))
          ? say('template.vmid-taken', { vmid: known(allocatedVmid) })
          : null,
      verify: async (pve) => ((await clone(pve))?.lock === null ? null : say('template.not-created')),
      undo: {
        says: say('template.test-remove', { name: copy }),
        act: () => remove,
        verify: async (pve) => ((await clone(pve)) ? stillThere : null),
        effects: () => [
          { kind: 'deletes-disks', guest: { kind: 'qemu', node, name: copy, vmid: known(allocatedVmid) }, by: 'undo' },
        ],
        harmless: true,
        untilDone: true,
      },
    },
    {
      id: 'settings',
      title: say('template.test-settings'),
      act: pveshAct('POST /nodes/{node}/qemu/{vmid}/config', {
        path: { node, vmid: allocatedVmid },
        parameters: { ...settings, ...(isProtected && { delete: 'protection' }) },
        task: { types: ['qmconfig'], id: text`${allocatedVmid}` },
      }),
      async verify(pve) {
        const { values } = await pve.guest.config({ kind: 'qemu', node, vmid: known(allocatedVmid) })
        const changed = Object.entries(settings).find(([key, value]) => values[key] !== value)
        if (isProtected && isSettingEnabled(values, 'protection'))
          return say('template.changed', { option: 'protection' })
        return changed ? say('template.changed', { option: changed[0] }) : null
      },
      undo: 'nothing-to-undo',
    },
    {
      id: 'start',
      title: say('template.test-start', { name: copy }),
      act: pveshAct('POST /nodes/{node}/{kind}/{vmid}/status/start', {
        path: { node, kind: 'qemu', vmid: allocatedVmid },
        task: { types: ['qmstart'], id: text`${allocatedVmid}` },
      }),
      isAlreadyDone: async (pve) => !(await isOff(pve)),
      verify: async (pve) => ((await isOff(pve)) ? say('template.test-off') : null),
      undo: {
        says: say('template.test-stop', { name: copy }),
        act: () => stop,
        effects: () => [{ kind: 'stops-guest', node, guest: null }],
        verify: async (pve) => ((await isOff(pve)) ? null : stillThere),
        harmless: true,
      },
    },
    greetStep({ input, node, agent: readings.agent, known }),
    {
      id: 'stop',
      title: say('template.test-stop', { name: copy }),
      act: stop,
      isAlreadyDone: isOff,
      verify: async (pve) => ((await isOff(pve)) ? null : stillThere),
      undo: 'nothing-to-undo',
    },
    {
      id: 'remove',
      title: say('template.test-remove', { name: copy }),
      act: remove,
      isAlreadyDone: async (pve) => (await clone(pve)) === null,
      verify: async (pve) => ((await clone(pve)) ? stillThere : null),
      undo: 'nothing-to-undo',
    },
    {
      id: 'result',
      title: say('template.test-result'),
      act: null,
      // The clone has been removed by now, whatever its result.
      verify: async () =>
        known(output('greet', 'address')) === nowhere && !isBlind(input, readings) ? say('template.test-failed') : null,
      remark: async () =>
        isBlind(input, readings)
          ? say('template.test-not-checked')
          : say('template.test-greets', {
              address: known(output('greet', 'address')),
              words: known(output('greet', 'name')),
            }),
      waitSec: 0,
      undo: 'nothing-to-undo',
    },
  ]
}

/** The address that the step outputs for a clone that did not respond. */
const nowhere = '-'
/** Whether there is no way to find the clone's address. */
const isBlind = ({ address: given }: Input, { agent }: Pick<Readings, 'agent'>) =>
  given === undefined && agent === false

type Greeting = { input: Input; node: string; agent: boolean | null; known: OutputLookup }

/**
 * Waits until it is possible to sign in: a server that sends its greeting has booted, has an address and has its keys.
 */
function greetStep({ input, node, agent, known }: Greeting): Step {
  const blind = isBlind(input, { agent })
  const addresses = async (pve: PveReader) =>
    input.address === undefined
      ? ((await pve.guest.addresses({ node, vmid: known(allocatedVmid) })) ?? [])
      : [input.address.split('/')[0] ?? '']
  const greeting = async (pve: PveReader) => {
    for (const at of await addresses(pve)) {
      const words = await pve.outside.greeting(at)
      if (words !== null) return { at, words }
    }
    return null
  }
  return {
    id: 'greet',
    title: say('template.test-greet'),
    act: null,
    async verify(pve) {
      if (blind || (await greeting(pve))) return null
      const [first] = await addresses(pve)
      return first === undefined ? say('template.test-no-address') : say('template.test-silent', { address: first })
    },
    outputs: {
      address: async (pve) => (blind ? nowhere : ((await greeting(pve))?.at ?? nowhere)),
      name: async (pve) => (blind ? nowhere : ((await greeting(pve))?.words ?? nowhere)),
    },
    waitSec: 300,
    abortReason: async (pve) => ((await pve.guest.find(known(allocatedVmid))) === null ? say('migrate.nowhere') : null),
    optional: true,
    undo: 'nothing-to-undo',
  }
}
