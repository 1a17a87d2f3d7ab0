import type { RunCheck } from '@steward/contracts'
import type { PassthroughDevice } from '@steward/pve-format'
import * as z from 'zod'
import { block, listChecks, noImpact, ok, warn } from '../define-runbook.ts'
import { device as deviceField, guest as guestField } from '../form/fields.ts'
import { configPermissions, type ConfigReadings } from '../guest/config/config.ts'
import { defineConfigRunbook } from '../guest/config/config-runbook.ts'
import { freeDeviceSlot } from '../guest/config/slots.ts'
import { say } from '../say.ts'

const ofVm = guestField({ fits: ({ kind, template }) => kind === 'qemu' && !template })
const Input = z.object({
  vmid: ofVm,
  device: deviceField({ node: ({ guest }) => guest?.node ?? null, help: 'device.why' }),
})
type Readings = ConfigReadings & {
  key: string | null
  device: PassthroughDevice | null
  /** Other devices of the same IOMMU group, which can only be passed through together. */
  group: readonly string[]
}

/**
 * Passes a USB or PCI device of the node through to a VM, and reports the drawbacks: no migration, and the node loses
 * the device.
 */
export const guestDeviceAdd = defineConfigRunbook({
  id: 'guest-device-add',
  input: Input,
  form: { title: 'device.form' },
  async change({ device: id }, { guest, now, taken }, pve) {
    const devices = guest ? await pve.node.devices(guest.node) : []
    const device = devices.find((candidate) => candidate.id === id) ?? null
    const key = (device && freeDeviceSlot(taken, device.kind)) ?? null
    const group = devices.filter(
      (candidate) =>
        device !== null &&
        candidate.id !== id &&
        candidate.iommuGroup !== null &&
        candidate.iommuGroup >= 0 &&
        candidate.iommuGroup === device.iommuGroup &&
        cardOf(candidate.id) !== cardOf(id),
    )
    return {
      set: device && key ? { [key]: lineFor(device, now.values['machine'] ?? '') } : {},
      readings: { key, device, group: group.map(({ name }) => name) },
    }
  },
  title: (_, { device }) => say('device.title', { device: device?.name ?? '?' }),
  checks: (_, readings) => deviceChecks(readings),
  // Only root@pam may attach or detach a device without a mapping (qemu-server: src/PVE/API2/Qemu.pm).
  needsRoot: (_, { device }) => device?.nodes === null,
  impact: () => ({ ...noImpact, says: say('device.costs') }),
  permissions: [
    { privilege: 'VM.Config.HWType' },
    configPermissions,
    (_, { device }) =>
      device?.nodes ? [{ path: `/mapping/${device.kind}/${device.name}`, privilege: 'Mapping.Use' }] : [],
  ],
})

/** A PCI card is passed through with all its functions. */
const cardOf = (id: string) => id.replace(/\.\d$/, '')

function lineFor({ id, kind, nodes, name }: PassthroughDevice, machine: string): string {
  const source = nodes ? `mapping=${name}` : kind === 'usb' ? `host=${id.slice(4)}` : cardOf(id.slice(4))
  return kind === 'pci' && machine.includes('q35') ? `${source},pcie=1` : source
}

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

export const guestDeviceRemove = defineConfigRunbook({
  id: 'guest-device-remove',
  privilege: 'VM.Config.HWType',
  input: z.object({ vmid: ofVm, key: z.string().regex(/^((usb|hostpci)\d{1,2}|dev\d{1,3})$/) }),
  // No permission is enough: only root@pam may change a container's devices.
  change: ({ key }, { kind }) => ({
    remove: [key],
    readings: kind === 'lxc' && key.startsWith('dev') ? { impossible: [] } : {},
  }),
  title: ({ key }) => say('device.remove', { key }),
  needsRoot: ({ key }, { before }) => !/mapping=|spice/.test(before[key] ?? ''),
})
