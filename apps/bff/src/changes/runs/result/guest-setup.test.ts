import { expect, test } from 'vitest'
import { readGuestSetup } from './guest-setup.ts'

const clone = {
  scsi0: 'nas:900/base-900-disk-0.qcow2/300/vm-300-disk-0.qcow2,size=20G',
  ide2: 'nas:300/vm-300-cloudinit.qcow2,media=cdrom',
  net0: 'virtio=BC:24:11:00:00:01,bridge=vmbr0',
  ciuser: 'lena',
  sshkeys: encodeURIComponent('ssh-ed25519 AAAAC3 lena@laptop\n'),
}

test.each([
  ['is a linked clone', {}, { user: 'lena', signIn: 'key', keys: ['lena@laptop'], settings: { isLinked: true } }],
  ['has only a password', { sshkeys: '', cipassword: '***' }, { signIn: 'password' }],
  ['has its own user data', { cicustom: 'user=nas:snippets/a.yaml' }, { user: null, signIn: 'unknown' }],
  ['has vendor data', { cicustom: 'vendor=nas:snippets/a.yaml' }, { user: 'lena', signIn: 'key' }],
  ['has a command as its user', { ciuser: 'a;reboot' }, { user: null }],
  ['has an option as its user', { ciuser: '-oProxyCommand' }, { user: null }],
  ['is unplugged', { net0: `${clone.net0},link_down=1` }, { isConnected: false }],
  ['has an ISO instead of cloud-init', { ide2: 'nas:iso/a.iso,media=cdrom' }, { installer: 'a.iso', user: null }],
])('the way into a VM that %s', (_, change, expected) => {
  expect(readGuestSetup('qemu', { ...clone, ...change }, null)).toMatchObject(expected)
})

test.each([
  [['ssh-ed25519 AAAAC3 lena'], 'key'],
  [[], 'password'],
  [null, 'unknown'],
])('a container created with the keys %j has the sign-in %s', (keys, signIn) => {
  expect(readGuestSetup('lxc', { rootfs: 'nas:1' }, keys)).toMatchObject({ user: 'root', signIn })
})
