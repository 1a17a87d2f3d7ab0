import type { PassthroughDevice } from '@steward/pve-format'
import { expect, test } from 'vitest'
import {
  configEdited,
  diskDeletionRows,
  frozen,
  guestRows,
  isProtected,
  isTemplate,
  storageRows,
  takesOnly,
} from '../testing/rows.ts'
import { disk, gib, slots, snapshot } from '../testing/samples.ts'
import type { Situation } from '../testing/situation.ts'
import { testWarnings } from '../testing/step-tables.ts'
import { planIn, testChecks, testGuard, testUndoGuard, type Row } from '../testing/tables.ts'

const add: Situation = { input: { vmid: 101, storage: 'fast', gib: 8, bus: 'sata' } }

testChecks('guest-disk-add', add, [
  ...guestRows,
  ...storageRows('fast'),
  takesOnly('fast', 'rootdir'),
  frozen,
  isTemplate,
  ['the bus is full', { config: slots('sata', 6, disk) }, 'import.no-place'],
  ['a mount point has no path', { guest: { kind: 'lxc' } }, 'hardware.path-rule'],
])

testGuard('guest-disk-add', 'attach', add, [configEdited])

testUndoGuard(
  'guest-disk-add',
  'attach',
  { ...add, atStep: { config: { sata0: 'fast:vm-101-disk-1' } } },
  diskDeletionRows('storage.in-use'),
)

const move: Situation = { input: { vmid: 101, disk: 'scsi0', storage: 'nas' } }
const inSnapshot: Row = [
  'a snapshot has the disk',
  { 'guest.snapshots': [snapshot('before')] },
  'hardware.in-snapshots',
]

testChecks('guest-disk-move', move, [
  ...guestRows,
  ...storageRows('nas'),
  takesOnly('nas', 'rootdir'),
  frozen,
  inSnapshot,
  ['the disk does not exist', { config: { scsi0: null } }, 'disk.missing'],
  ['the disk is the node’s', { config: { scsi0: '/dev/sdb' } }, 'hardware.host-path'],
  ['the disk is there already', { input: { storage: 'fast' } }, 'hardware.move-same'],
  ['it is a running container’s', { guest: { kind: 'lxc' }, input: { disk: 'rootfs' } }, 'hardware.move-runs'],
  ['it is a running VM’s TPM', { config: { tpmstate0: disk }, input: { disk: 'tpmstate0' } }, 'hardware.move-tpm'],
])

testGuard('guest-disk-move', 'move', move, [configEdited])

testChecks('guest-disk-detach', { input: { vmid: 101, disk: 'scsi0' } }, [
  ...guestRows,
  frozen,
  isProtected,
  ['it is a container’s root', { guest: { kind: 'lxc' }, input: { disk: 'rootfs' } }, 'hardware.root'],
])

const unused: Situation = { input: { vmid: 101, disk: 'unused0' }, config: { unused0: 'fast:vm-101-disk-1' } }
const noDisk: Row = ['the disk does not exist', { config: { unused0: null } }, 'disk.missing']

testChecks('guest-disk-attach', unused, [...guestRows, noDisk])

testChecks('guest-disk-delete', unused, [
  ...guestRows,
  ...diskDeletionRows('delete.disk-used'),
  isProtected,
  noDisk,
  inSnapshot,
])

testGuard('guest-disk-delete', 'delete', unused, [configEdited])

testChecks('guest-cd', { input: { vmid: 101, media: 'none', drive: 'ide2' }, config: { ide2: 'cdrom,media=cdrom' } }, [
  ...guestRows,
  ['the drive is a disk', { input: { drive: 'scsi0' } }, 'hardware.cd-missing'],
])

testChecks('guest-network', { input: { vmid: 101, bridge: 'vmbr0' } }, [
  ...guestRows,
  ['all slots are taken', { config: slots('net', 32, 'virtio') }, 'hardware.no-card'],
  ['the card does not exist', { input: { nic: 'net1' } }, 'hardware.nic-missing'],
  ['a VLAN’s bridge has no port', { input: { vlan: 5 } }, 'card.no-port'],
])

const id = 'pci:0000:01:00.0'
const device = (changes: Partial<PassthroughDevice>): Situation => ({
  'node.pciDevices': null,
  'GET /cluster/mapping/pci': [],
  'node.devices': [{ id, kind: 'pci', name: 'GPU', type: null, nodes: null, iommuGroup: 1, ...changes }],
})

testChecks('guest-device-add', { input: { vmid: 101, device: id }, ...device({}) }, [
  ...guestRows,
  ['the guest is a container', { guest: { kind: 'lxc' } }, 'device.only-vm'],
  ['the device is gone', { 'node.devices': [] }, 'device.missing'],
  ['all slots are taken', { config: slots('hostpci', 16, '0000:02:00') }, 'device.no-slot'],
  ['it is mapped on another node only', device({ nodes: ['beech'] }), 'device.not-here'],
  ['the node has no IOMMU', device({ iommuGroup: -1 }), 'device.no-iommu'],
])

testWarnings('guest-disk-move', { ...move, config: { scsi0: `${disk},size=32G` } }, [
  ['the disk nearly fills the target', { nas: { free: 35 * gib } }, 'safety.fills-up'],
  ['the free space is unknown', { nas: { free: null } }, 'safety.space-unchecked'],
  ['the disk leaves shared storage', { fast: { shared: true }, nas: { shared: false } }, 'hardware.leaves-shared'],
])

test.for([
  ['nfs', true],
  ['zfspool', false],
] as const)('moving a container from a thin pool to %s costs its snapshots: %s', async ([kind, isSaid]) => {
  const { plan } = await planIn('guest-disk-move', {
    input: { vmid: 101, disk: 'rootfs', storage: 'nas' },
    guest: { kind: 'lxc', status: 'stopped' },
    fast: { kind: 'lvmthin' },
    nas: { kind },
  })
  expect(plan.checks.some(({ says }) => says.key === 'hardware.no-snapshots-after')).toBe(isSaid)
})
