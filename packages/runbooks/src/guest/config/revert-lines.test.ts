import { expect, test } from 'vitest'
import { isSameConfigValue } from './config-change.ts'
import { revertedLines } from './revert-lines.ts'
import { keysNeedingRoot } from './revert-permissions.ts'

const now = { boot: 'order=scsi0', tags: 'a', scsi0: 'local-lvm:vm-101-disk-0,discard=on,size=32G' }

test('lines are set again, those that did not exist are removed, and a disk keeps its present size', () => {
  const former = { memory: '4096', tags: null, description: null, scsi0: 'local-lvm:vm-101-disk-0,size=16G' }
  expect(revertedLines(former, now)).toEqual({
    lines: { memory: '4096', tags: null, scsi0: 'local-lvm:vm-101-disk-0,size=32G' },
    left: {},
    order: null,
  })
})

test('a CD drive comes back at its place in the boot order, unless its image is gone', () => {
  const former = { ide2: 'local:iso/a.iso,media=cdrom,size=1G', boot: 'order=ide2;scsi0' }
  expect(revertedLines(former, now)).toEqual({
    lines: { ide2: 'local:iso/a.iso,media=cdrom' },
    left: {},
    order: former.boot,
  })
  expect(revertedLines(former, now, ['ide2'])).toEqual({
    lines: {},
    left: { ide2: 'volume', boot: 'boot' },
    order: null,
  })
})

test.each([
  ['qemu', 'usb0', null, 'host=1-2', true],
  ['qemu', 'usb0', '046d:c52b', null, true],
  ['qemu', 'usb0', 'spice', 'mapping=stick', false],
  ['qemu', 'hostpci0', null, 'mapping=gpu,romfile=a.bin', true],
  ['qemu', 'serial0', '/dev/ttyS0', 'socket', true],
  ['qemu', 'serial0', null, 'socket', false],
  ['qemu', 'affinity', null, '0-3', true],
  ['qemu', 'scsi1', null, '/dev/sdb', true],
  ['lxc', 'features', 'keyctl=1', 'keyctl=1,nesting=1', false],
  ['lxc', 'features', 'nesting=1,keyctl=1', 'nesting=1', true],
  ['lxc', 'mp0', null, '/srv,mp=/data', true],
  ['lxc', 'entrypoint', null, '/bin/app', false],
] as const)('%s %s from %s to %s needs root@pam: %s', (kind, key, from, to, isNeeded) => {
  expect(keysNeedingRoot({ kind, vmid: 101 }, { before: { [key]: from }, wanted: { [key]: to } })).toEqual(
    isNeeded ? [key] : [],
  )
})

test('an absent setting only equals 0 if that is its default', () => {
  const off = ['onboot', 'protection', 'numa', 'agent', 'cpulimit']
  const others = ['ciupgrade', 'balloon', 'tablet', 'kvm', 'acpi', 'hotplug', 'swap', 'tty', 'console']
  expect([...off, ...others].filter((key) => isSameConfigValue(key, null, '0'))).toEqual(off)
  expect(isSameConfigValue('agent', 'type=isa,enabled=yes', '1,type=isa')).toBe(true)
})

test('a network card is the same in each spelling', () => {
  const stored = 'virtio=BC:24:11:00:00:01,bridge=vmbr0,tag=6'
  expect(isSameConfigValue('net0', stored, 'model=virtio,macaddr=bc:24:11:00:00:01,bridge=vmbr0,tag=6')).toBe(true)
  expect(isSameConfigValue('net0', stored, 'virtio,tag=6,bridge=vmbr0')).toBe(true)
  expect(isSameConfigValue('net0', stored, 'e1000,tag=6,bridge=vmbr0')).toBe(false)
  expect(isSameConfigValue('net0', stored, 'virtio=BC:24:11:00:00:02,bridge=vmbr0,tag=6')).toBe(false)
  expect(isSameConfigValue('net0', 'name=eth0,hwaddr=BC:24:11:00:00:01,ip=dhcp,type=veth', 'name=eth0,ip=dhcp')).toBe(
    true,
  )
})
