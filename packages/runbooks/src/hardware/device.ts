import type { RunCheck } from '@steward/contracts'
import type { PassthroughDevice } from '@steward/pve-format'
import * as z from 'zod'
import { block, defineRunbook, listChecks, ok, warn } from '../define-runbook.ts'
import { device as deviceField, guest as guestField } from '../form/fields.ts'
import {
  configRunbookBase,
  configPermissions,
  readConfigChange,
  configReadingDefaults,
  type ConfigReadings,
} from '../guest/config/config.ts'
import { configChangeStep, noChange, asRootStep } from '../guest/config/config-change.ts'
import { freeDeviceSlot } from '../guest/config/slots.ts'
import { requireGuest, guestTitleParams } from '../shared/guest/read-guest.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'
import { upgradeWithDefaults } from '../stored-readings.ts'

const ofVm = guestField({ fits: ({ kind, template }) => kind === 'qemu' && !template })
const Input = z.object({
  vmid: ofVm,
  device: deviceField({ node: ({ guest }) => guest?.node ?? null, help: 'device.why' }),
})
type Input = z.infer<typeof Input>
type Readings = ConfigReadings & {
  key: string | null
  device: PassthroughDevice | null
  /** Other devices of the same IOMMU group, which can only be passed through together. */
  group: readonly string[]
}
const book = configRunbookBase<Input>()

/**
 * Passes a USB or PCI device of the node through to a VM, and reports the drawbacks: no migration, and the node loses
 * the device.
 */
export const guestDeviceAdd = defineRunbook<Input, Readings>({
  ...book,
  id: 'guest-device-add',
  input: Input,
  form: { title: 'device.form' },
  async read({ vmid, device: id }, pve) {
    const node = (await pve.guest.find(vmid))?.node
    const devices = node === undefined ? [] : await pve.node.devices(node)
    const device = devices.find((candidate) => candidate.id === id) ?? null
    let key: string | null = null
    const readings = await readConfigChange(
      vmid,
      (config, _, taken) => {
        key = (device && freeDeviceSlot(taken, device.kind)) ?? null
        return device && key ? { ...noChange, set: { [key]: lineFor(device, config['machine'] ?? '') } } : noChange
      },
      pve,
    )
    const group = devices.filter(
      (candidate) =>
        device !== null &&
        candidate.id !== id &&
        candidate.iommuGroup !== null &&
        candidate.iommuGroup >= 0 &&
        candidate.iommuGroup === device.iommuGroup &&
        cardOf(candidate.id) !== cardOf(id),
    )
    return { ...readings, key, device: device && { ...device }, group: group.map(({ name }) => name) }
  },
  stored: upgradeWithDefaults(2, configReadingDefaults),
  title: ({ vmid }, { guest, device }) =>
    say('device.title', { ...guestTitleParams(vmid, guest), device: device?.name ?? '?' }),
  checks: (input, readings) => listChecks(book.checks(input, readings), readings.guest && deviceChecks(readings)),
  steps: (_, readings) => [
    asOwner(configChangeStep(requireGuest(readings), readings), readings.device?.nodes === null),
  ],
  impact: (input, readings) => ({ ...book.impact(input, readings), says: say('device.costs') }),
  permissions: [
    { privilege: 'VM.Config.HWType' },
    (input, readings) => {
      const { device } = readings
      return [
        ...configPermissions(input, readings),
        ...(device?.nodes ? [{ path: `/mapping/${device.kind}/${device.name}`, privilege: 'Mapping.Use' }] : []),
      ]
    },
  ],
})

/** A PCI card is passed through with all its functions. */
const cardOf = (id: string) => id.replace(/\.\d$/, '')

function lineFor({ id, kind, nodes, name }: PassthroughDevice, machine: string): string {
  const source = nodes ? `mapping=${name}` : kind === 'usb' ? `host=${id.slice(4)}` : cardOf(id.slice(4))
  return kind === 'pci' && machine.includes('q35') ? `${source},pcie=1` : source
}

/** Only root@pam may attach or detach a device without a mapping (qemu-server: src/PVE/API2/Qemu.pm). */
const asOwner = (step: Step, isRaw: boolean): Step => (isRaw ? asRootStep(step) : step)

/** PCI classes that the node itself usually needs (pci.ids, list of classes). */
const missed = [
  [/^0x01/, 'device.storage'],
  [/^0x02/, 'device.network'],
  [/^0x03/, 'device.screen'],
] as const

function deviceChecks({ guest, device, key, group }: Readings): RunCheck[] {
  const node = guest?.node ?? ''
  if (guest?.kind === 'lxc') return [block('kind', say('device.only-vm'))]
  if (!device) return [block('device', say('device.missing', { node }))]
  if (key === null) return [block('slot', say('device.no-slot'))]
  const { nodes, iommuGroup, kind, type } = device
  const others = nodes?.filter((name) => name !== node) ?? []
  const loss = missed.find(([form]) => form.test(type ?? ''))?.[1]
  return listChecks(
    nodes && !nodes.includes(node) && block('mapping', say('device.not-here', { node, device: device.name })),
    kind === 'pci' && iommuGroup === -1 && block('iommu', say('device.no-iommu', { node })),
    group.length > 0 && warn('group', say('device.group', { names: group.join(', ') })),
    loss && warn('loss', say(loss, { node })),
    nodes === null ? warn('root', say('device.only-root')) : ok('mapping', say('device.mapped')),
    others.length > 0
      ? warn('migration', say('device.moves-off', { names: others.join(', ') }))
      : warn('migration', say('device.pinned', { node })),
    guest?.ha.managed && others.length === 0 && warn('ha', say('device.ha')),
    warn('drivers', say('device.drivers')),
  )
}

const RemoveInput = z.object({ vmid: ofVm, key: z.string().regex(/^((usb|hostpci)\d{1,2}|dev\d{1,3})$/) })
type Removing = z.infer<typeof RemoveInput>
const removeBook = configRunbookBase<Removing>()

export const guestDeviceRemove = defineRunbook<Removing, ConfigReadings>({
  ...removeBook,
  id: 'guest-device-remove',
  permissions: [{ privilege: 'VM.Config.HWType' }, configPermissions],
  input: RemoveInput,
  async read({ vmid, key }, pve) {
    const readings = await readConfigChange(vmid, () => ({ ...noChange, remove: [key] }), pve)
    // No permission is enough: only root@pam may change a container's devices.
    return readings.guest?.kind === 'lxc' && key.startsWith('dev') ? { ...readings, impossible: [] } : readings
  },
  stored: upgradeWithDefaults(2, configReadingDefaults),
  title: ({ vmid, key }, { guest }) => say('device.remove', { ...guestTitleParams(vmid, guest), key }),
  steps: ({ key }, readings) => [
    asOwner(configChangeStep(requireGuest(readings), readings), !/mapping=|spice/.test(readings.before[key] ?? '')),
  ],
})
