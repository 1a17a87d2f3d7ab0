import type { RunCheck } from '@steward/contracts'
import { isPveTrue } from '@steward/pve-format'
import * as z from 'zod'
import { block, defineRunbook, listChecks, noImpact } from '../define-runbook.ts'
import { takesSpace, type EffectGuest, type TakesSpace } from '../effect.ts'
import { choice, guest as guestField, size, storage as storageField, text, toggle } from '../form/fields.ts'
import { bestStorage } from '../form/suggest.ts'
import { attachStep } from '../guest/config/attach.ts'
import {
  bootBusOf,
  formatOptionFor,
  freeMountSlot,
  freeSlots,
  configKeysInUse,
  defaultDiskOptions,
} from '../guest/config/slots.ts'
import {
  editableGuestChecks,
  notTemplateChecks,
  qemuRespondsChecks,
  unprotectedChecks,
} from '../shared/guest/checks.ts'
import { requireGuest, readGuest, guestTitleParams, type GuestReadings } from '../shared/guest/read-guest.ts'
import { guestAclPath } from '../permissions.ts'
import type { StorageNow } from '../pve-reader.ts'
import { say } from '../say.ts'

const Input = z.object({
  vmid: guestField({ fits: ({ template }) => !template }),
  storage: storageField({
    label: 'template.storage',
    fits: (row, { guest }) =>
      row.node === guest?.node && row.content.includes(guest.kind === 'lxc' ? 'rootdir' : 'images'),
    suggest: (about) => bestStorage(about, about.guest?.node ?? '', about.guest?.kind === 'lxc' ? 'rootdir' : 'images'),
  }),
  gib: size({ initial: () => '32' }),
  /** Mount path inside the container. */
  path: text({
    label: 'hardware.path',
    help: 'hardware.path-why',
    max: 200,
    pattern: /^\/[^\s,\p{Cc}]+$/u,
    rule: say('hardware.path-rule'),
    shown: ({ guest }) => guest?.kind === 'lxc',
    suggest: () => '/mnt/data',
  }).optional(),
  bus: choice(
    [
      { value: 'auto', label: 'template.firmware-auto' },
      { value: 'scsi', label: 'import.bus-scsi' },
      { value: 'virtio', label: 'import.bus-virtio' },
      { value: 'sata', label: 'import.bus-sata' },
      { value: 'ide', label: 'import.bus-ide' },
    ],
    { label: 'import.bus', help: 'import.bus-why', advanced: true, shown: ({ guest }) => guest?.kind !== 'lxc' },
  ).default('auto'),
  backup: toggle({ label: 'hardware.backup' }).default(true),
})
type Input = z.infer<typeof Input>
type Readings = GuestReadings & {
  digest: string
  to: StorageNow | null
  /** The slot for the new disk; null if none is free. */
  slot: string | null
  isProtected: boolean
  controller: string
}

/** Adds a disk to a VM, or a mount point to a container. */
export const guestDiskAdd = defineRunbook<Input, Readings>({
  id: 'guest-disk-add',
  input: Input,
  form: { title: 'hardware.add-disk' },
  async read({ vmid, storage, bus }, pve) {
    const readings = await readGuest(vmid, pve)
    const { guest } = readings
    if (!guest) return { ...readings, digest: '', to: null, slot: null, isProtected: false, controller: '' }
    const [config, storages] = await Promise.all([pve.guest.config(guest), pve.storage.on(guest.node)])
    const { values, digest } = config
    const taken = configKeysInUse(config)
    const slot =
      guest.kind === 'lxc' ? freeMountSlot(taken) : freeSlots(taken, bus === 'auto' ? bootBusOf(values) : bus)[0]
    const to = storages.find((candidate) => candidate.storage === storage)
    return {
      ...readings,
      digest,
      to: to ? { ...to, content: [...to.content] } : null,
      slot: slot ?? null,
      isProtected: isPveTrue(values['protection']),
      // PVE's default (qemu-server: src/PVE/QemuServer.pm, scsihw).
      controller: values['scsihw'] ?? 'lsi',
    }
  },
  title: ({ vmid, gib }, { guest }) => say('hardware.add-disk-title', { ...guestTitleParams(vmid, guest), gib }),
  checks: (input, readings) =>
    listChecks(
      editableGuestChecks(readings),
      qemuRespondsChecks(readings),
      notTemplateChecks(readings),
      unprotectedChecks(readings.isProtected && readings.guest?.kind === 'lxc'),
      readings.guest && placeChecks(input, readings),
    ),
  steps(input, readings) {
    const guest = requireGuest(readings)
    const slot = readings.slot ?? ''
    return [
      attachStep({
        guest,
        digest: readings.digest,
        drives: { [slot]: lineFor(input, slot, readings) },
        title: say('hardware.add-disk-step', { gib: input.gib, storage: input.storage, slot }),
        source: `${input.storage}, ${input.gib} GiB`,
      }),
    ]
  },
  effects: (input, readings) => [spaceForDisk(requireGuest(readings), input)],
  impact: (_, { guest }) => ({ ...noImpact, says: guest?.kind === 'qemu' ? say('hardware.empty-disk') : null }),
  permissions: [
    { privilege: 'VM.Config.Disk', on: guestAclPath },
    ({ storage }) => [{ path: `/storage/${storage}`, privilege: 'Datastore.AllocateSpace' }],
  ],
})

function lineFor(
  { storage, gib, path = '', backup }: Input,
  slot: string,
  { to, controller }: Pick<Readings, 'to' | 'controller'>,
): string {
  const isMount = slot.startsWith('mp')
  // By default, backups include a VM's disks but not a container's mount points.
  const marks = isMount ? `,mp=${path}${backup ? ',backup=1' : ''}` : backup ? '' : ',backup=0'
  return `${storage}:${gib}${isMount ? '' : formatOptionFor(to?.kind ?? null)}${defaultDiskOptions(slot, controller)}${marks}`
}

const gibibyte = 1024 ** 3

function placeChecks(wanted: Input, { guest, to, slot }: Readings): RunCheck[] {
  if (guest?.kind === 'lxc' && wanted.path === undefined) return [block('path', say('hardware.path-rule'))]
  return slot === null ? [block('slot', say('import.no-place'))] : newDiskStorageChecks(wanted, to)
}

/** Whether a storage accepts a new disk. */
export function newDiskStorageChecks({ storage }: Pick<Input, 'storage'>, to: StorageNow | null): RunCheck[] {
  if (!to) return [block('storage', say('template.no-storage', { storage }))]
  if (!to.active) return [block('storage', say('template.storage-away', { storage }))]
  return []
}

export const spaceForDisk = (guest: EffectGuest, { storage, gib }: Pick<Input, 'storage' | 'gib'>): TakesSpace => ({
  ...takesSpace({ node: guest.node, storage }, 'disk', gib * gibibyte),
  diskOf: guest,
})
