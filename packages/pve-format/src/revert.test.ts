import { expect, test } from 'vitest'
import { canRevert, checkGuestRevert, revertibleKeys } from './revert.ts'
import { maskedValue } from './stored-settings.ts'

const vm = {
  memory: '2048',
  args: '-object secret,id=a,data=horse',
  scsi0: 'local-lvm:vm-101-disk-0,discard=on,size=32G',
  scsi1: 'local-lvm:vm-101-disk-5,size=8G',
  unused0: 'local-lvm:vm-101-disk-2',
}
const container = { rootfs: 'local:102/vm-102-disk-0.raw,size=4G', ostype: 'debian', unprivileged: '1' }

test.each([
  [vm, { memory: '4096', affinity: '0-3', audio0: 'device=ich9-intel-hda', virtiofs0: 'media' }],
  [vm, { scsi0: 'local-lvm:vm-101-disk-0,cache=unsafe,size=16G', scsi1: null }],
  [vm, { scsi2: 'local-lvm:vm-101-disk-2,size=8G', boot: 'order=scsi2' }],
  [vm, { sata0: vm.scsi0, scsi0: null }],
  [vm, { ide2: 'local:iso/a.iso,media=cdrom', scsi3: '/dev/disk/by-id/ata-1' }],
  [container, { features: 'nesting=1', dev0: '/dev/net/tun', entrypoint: '/bin/app', mp0: '/srv,mp=/data,ro=1' }],
])('can be put back: %#', (now, lines) => {
  expect(checkGuestRevert(lines, now)).toEqual({ possible: lines, left: new Map() })
})

test.each([
  [vm, 'args', '-S', 'hidden'],
  [container, 'entrypoint', maskedValue, 'hidden'],
  [container, 'lxc.cap.drop', '', 'raw'],
  [container, 'unprivileged', null, 'fixed'],
  [container, 'ostype', null, 'fixed'],
  [container, 'sockets', '2', 'fixed'],
  [vm, 'lock', 'backup', 'fixed'],
  [vm, 'scsi1', 'local-lvm:vm-101-disk-1,size=8G', 'volume'],
  [vm, 'scsi2', 'local-lvm:vm-999-disk-0,size=8G', 'volume'],
  [vm, 'scsi2', 'local-lvm:8', 'volume'],
  [vm, 'sata0', vm.scsi0, 'volume'],
  [vm, 'scsi1', 'local-lvm:vm-101-disk-5,size=4G', 'size'],
  [vm, 'boot', 'order=scsi7', 'boot'],
])('cannot be put back: %#', (now, key, line, obstacle) => {
  expect(checkGuestRevert({ [key]: line }, now)).toEqual({ possible: {}, left: new Map([[key, obstacle]]) })
})

test('an unused disk is never removed, which would destroy it', () => {
  expect(checkGuestRevert({ unused0: null }, vm).possible).toEqual({})
})

test.each([
  ['storage', 'pool', 'fast', { type: 'rbd', pool: 'slow' }, true],
  ['storage', 'pool', 'tank', { type: 'zfspool', pool: 'rpool' }, false],
  ['storage', 'blocksize', '16k', { type: 'zfspool' }, true],
  ['storage', 'blocksize', '16k', { type: 'zfs' }, false],
  ['storage', 'server', 'nas', { type: 'nfs', server: 'new' }, false],
  ['job', 'exclude-path', '["/var/cache"]', {}, true],
  ['job', 'exclude-path', null, { 'exclude-path': '["/a","/b"]' }, true],
] as const)('putting back a %s’s %s to %s at %o is possible: %s', (kind, key, line, now, expected) => {
  expect(canRevert([...revertibleKeys[kind]], { key, line }, now)).toBe(expected)
})
