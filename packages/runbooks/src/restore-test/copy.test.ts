import { expect, test } from 'vitest'
import { isTestCopy } from '../shared/guest/test-copy.ts'
import { irremovableSettings, replacedSettings, settingsToDelete, unsafeSettings } from './copy.ts'

const vmid = 999_000_001

test('a VM is restored without its network, devices, tags and protection', () => {
  const config = {
    net0: 'e1000=BC:24:11:00:00:01,bridge=vmbr0,tag=5',
    usb0: 'host=1a86:55d4',
    hostpci0: '0000:00:02.0',
    serial0: '/dev/ttyS0',
    serial1: 'socket',
    tags: 'family',
    protection: '1',
    scsi0: 'local:101/vm-101-disk-0.qcow2,size=8G',
    ide0: 'local:101/vm-101-cloudinit.qcow2,media=cdrom',
    ide2: 'local:iso/debian.iso,media=cdrom',
  }
  expect(replacedSettings('qemu', config, 'fast')).toEqual({
    net0: 'virtio,link_down=1',
    usb0: 'spice',
    hostpci0: 'mapping=steward-restore-test',
    serial0: 'socket',
    tags: '',
    protection: '0',
    onboot: '0',
  })
  expect(settingsToDelete(config)).toEqual(['net0', 'usb0', 'hostpci0', 'ide2'])
})

test('a container gets new volumes for what was saved, and no bind mount', () => {
  const config = {
    rootfs: 'local:101/vm-101-disk-0.raw,size=128M',
    mp0: 'local:101/vm-101-disk-1.raw,mp=/data,backup=1,size=2G',
    mp1: 'local:101/vm-101-disk-2.raw,mp=/cache,size=2G',
    mp2: '/srv/media,mp=/media,backup=1',
    net1: 'name=lan,bridge=vmbr0,ip=10.0.0.5/24',
    tags: 'community-script',
  }
  expect(replacedSettings('lxc', config, 'fast')).toEqual({
    rootfs: 'fast:0.125',
    mp0: 'fast:2,mp=/data',
    net1: 'name=eth1,link_down=1',
    onboot: '0',
    protection: '0',
    unprivileged: '1',
    cmode: 'shell',
  })
})

test.each([
  ['scsi1', 'local:101/vm-101-disk-1.qcow2,size=8G'],
  ['scsi1', `local:${vmid}0/vm-${vmid}0-disk-1.qcow2,size=8G`],
  ['scsi1', '/dev/disk/by-id/ata-disk'],
  ['mp0', '/srv/media,mp=/media'],
  ['net0', 'virtio,link_down=1'],
  ['serial0', '/dev/ttyS0'],
  ['hookscript', 'local:snippets/hook.sh'],
  ['lxc.mount.entry', '/srv srv none bind'],
  ['setting-of-a-later-pve', '1'],
])('a copy with %s: %s is not isolated', (key, value) => {
  const own = { scsi0: `local-lvm:vm-${vmid}-disk-0,size=8G`, ide2: 'none,media=cdrom', memory: '512' }
  expect(unsafeSettings(vmid, { ...own, [key]: value })).toEqual([key])
})

test('settings that only root@pam can remove are named', () => {
  const config = { hookscript: 'local:snippets/a', dev0: '/dev/dri/card0', args: '-S', net0: 'virtio' }
  expect(irremovableSettings(config)).toEqual(['hookscript', 'dev0', 'args'])
})

test('a guest is only taken for a copy with both a test’s VMID and its name', () => {
  expect(isTestCopy({ vmid, name: 'restore-test-101' })).toBe(true)
  expect(isTestCopy({ vmid, name: `VM ${vmid}` })).toBe(true)
  expect(isTestCopy({ vmid, name: 'mail' })).toBe(false)
  expect(isTestCopy({ vmid: 101, name: 'restore-test-101' })).toBe(false)
})

test.each(['my-restore-test-101', 'restore-test-101-kept'])('a guest named %s is no copy', (name) => {
  expect(isTestCopy({ vmid, name })).toBe(false)
})

test('shared directories, the node’s random source, an unsaved EFI disk and high slots are disconnected too', () => {
  const config = {
    net12: 'virtio,bridge=vmbr0',
    virtiofs0: 'dirid=media',
    rng0: 'source=/dev/hwrng',
    efidisk0: 'fast:vm-101-disk-1',
  }
  expect(replacedSettings('qemu', config, 'fast')).toMatchObject({
    net12: 'virtio,link_down=1',
    virtiofs0: 'dirid=steward-restore-test',
    rng0: 'source=/dev/urandom',
  })
  expect(settingsToDelete(config)).toEqual(['net12', 'virtiofs0', 'efidisk0'])
  expect(settingsToDelete({ efidisk0: config.efidisk0, bios: 'ovmf' })).toEqual([])
  expect(irremovableSettings({ dev12: '/dev/sdb' })).toEqual(['dev12'])
})
