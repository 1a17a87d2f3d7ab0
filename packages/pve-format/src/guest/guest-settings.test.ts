import { expect, test } from 'vitest'
import { bootDevices, systemDisk } from './boot-order.ts'
import { parseDisk } from './disks.ts'
import {
  isAgentEnabled,
  isSettingEnabled,
  configuredMemoryMib,
  parseAgent,
  parseCpuType,
  parseStartup,
} from './guest-settings.ts'

test('the guest agent is read in all its spellings', () => {
  const on = ['1', 'yes', 'TRUE', 'enabled=1', 'enabled=on,type=isa', 'type=isa,enabled=1', 'type=isa,1']
  const off = [undefined, '', '0', 'enabled=no', 'fstrim_cloned_disks=1']
  expect([...on, ...off].filter(isAgentEnabled)).toEqual(on)
  expect(parseAgent('type=isa,1').options).toEqual({ type: 'isa' })
})

test('an absent setting has its own default', () => {
  expect([isSettingEnabled({}, 'kvm'), isSettingEnabled({}, 'ciupgrade'), isSettingEnabled({}, 'onboot')]).toEqual([
    true,
    true,
    false,
  ])
  expect([isSettingEnabled({ kvm: 'no' }, 'kvm'), isSettingEnabled({ onboot: 'yes' }, 'onboot')]).toEqual([false, true])
  expect([
    configuredMemoryMib({}),
    configuredMemoryMib({ memory: '64' }),
    configuredMemoryMib({ memory: 'current=64' }),
  ]).toEqual(['512', '64', '64'])
  expect(parseStartup('2,up=30')).toEqual({ order: '2', up: '30' })
})

const vm = {
  scsi0: 'local:9/vm-9-disk-0.raw',
  virtio0: 'local:9/vm-9-disk-1.raw',
  ide0: 'local:9/vm-9-cloudinit.qcow2,media=cdrom',
  ide2: 'none,media=cdrom',
  net0: 'virtio',
}

test.each([
  [{ boot: 'order=ide2;virtio0', bootdisk: 'scsi0' }, ['ide2', 'virtio0'], 'virtio0'],
  [{ boot: 'c', bootdisk: 'virtio0' }, ['virtio0'], 'virtio0'],
  [{ boot: 'legacy=ndca', bootdisk: 'virtio0' }, ['net0', 'ide2', 'virtio0'], 'virtio0'],
  [{ bootdisk: 'virtio0' }, ['virtio0', 'ide2', 'net0'], 'virtio0'],
  [{ boot: 'd', bootdisk: 'virtio0' }, ['ide2'], 'virtio0'],
  [{}, ['ide2', 'net0'], 'scsi0'],
])('boot order and system disk of %j', (boot, devices, disk) => {
  expect(bootDevices({ ...vm, ...boot })).toEqual(devices)
  expect(systemDisk({ ...vm, ...boot })).toBe(disk)
})

test('an image called cloudinit.iso is an ordinary CD', () => {
  expect(parseDisk('ide2', 'local:iso/cloudinit.iso,media=cdrom').role).toBe('cdrom')
  expect(parseDisk('ide2', 'local-lvm:vm-9-cloudinit,media=cdrom').role).toBe('cloudinit')
})

test('the CPU type is read in all its spellings', () => {
  const lines = ['host', 'cputype=host', 'host,flags=+aes', 'flags=+aes,cputype=host', 'flags=+aes', undefined]
  expect(lines.map(parseCpuType)).toEqual(['host', 'host', 'host', 'host', null, null])
})
