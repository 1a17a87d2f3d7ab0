import { frozen, guestRows, isTemplate, poolFull, storageRows } from '../testing/rows.ts'
import { disk, gib, slots } from '../testing/samples.ts'
import type { Situation } from '../testing/situation.ts'
import { testChecks } from '../testing/tables.ts'

const target = { to: 'existing', vmid: 101, storage: 'fast', bus: 'sata' }
const fromFile: Situation = {
  input: { ...target, file: 'local:import/disk.qcow2' },
  'storage.volume': { bytes: gib, format: 'qcow2', path: '/var/lib/vz/import/disk.qcow2' },
}

testChecks('disk-import', fromFile, [
  ...guestRows,
  ...storageRows('local'),
  ...storageRows('fast'),
  frozen,
  isTemplate,
  poolFull,
  ['the node is offline', { alder: { online: false } }, 'template.node-offline'],
  ['the guest is a container', { guest: { kind: 'lxc' } }, 'import.not-a-vm'],
  ['the file cannot be read', { 'storage.volume': null }, 'import.not-read'],
  ['the bus is full', { config: slots('sata', 6, disk) }, 'import.no-place'],
  ['PVE is too old for disk images', { alder: { version: '8.3.0' } }, 'import.too-old'],
])

testChecks('disk-import', { input: { ...target, from: 'guest', of: 102, disk: 'scsi0' }, other: {} }, [
  ['the disk’s guest is locked', { other: { lock: 'backup' } }, 'import.owner-locked'],
  ['the disk’s guest is on another node', { other: { node: 'beech' } }, 'import.owner-away'],
])
