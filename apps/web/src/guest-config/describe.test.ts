import { beforeAll, expect, test } from 'vitest'
import type { T } from '../messages/index.ts'
import { loadPageStrings, loadStartupStrings } from '../messages/load-strings.ts'
import { describeConfig, otherKeys } from './describe.ts'
import { describeConfigChange } from './describe-change.ts'
import { readDisks } from './disks.ts'
import { readNetworks } from './networks.ts'
import { findEdit } from './row.ts'
import { guestSettings } from './settings.ts'
import { fieldsOf, findRowForm } from '@steward/runbooks/forms'
import { parseProperty, parseSize } from '@steward/pve-format'

let en: T
let zh: T
beforeAll(async () => {
  en = await loadStartupStrings('en')
  zh = await loadStartupStrings('zh-CN')
  await Promise.all([loadPageStrings('en'), loadPageStrings('zh-CN')])
})
const plain = (text: string | undefined) => text?.replaceAll('\u00a0', ' ')

const windows = {
  cores: '6',
  cpu: 'host',
  memory: '16384',
  balloon: '0',
  bios: 'ovmf',
  machine: 'pc-q35-9.2',
  efidisk0: 'local-lvm:vm-106-disk-0,efitype=4m,pre-enrolled-keys=1,size=4M',
  tpmstate0: 'local-lvm:vm-106-disk-2,size=4M,version=v2.0',
  scsi0: 'local-lvm:vm-106-disk-1,discard=on,iothread=1,size=120G',
  ide2: 'none,media=cdrom',
  net0: 'virtio=BC:24:11:9C:97:85,bridge=vmbr0,firewall=1,tag=20',
  boot: 'order=scsi0;ide2',
  agent: 'enabled=1,fstrim_cloned_disks=1',
  onboot: '1',
  startup: 'order=3,down=600',
  ostype: 'win11',
  xyz: 'something new',
  digest: 'abc',
}
type Config = Record<string, string>
const sourceOf = (config: Config, t: T, kind: 'qemu' | 'lxc' = 'qemu') => ({
  t,
  config,
  guest: { vmid: 106, kind, template: false, name: 'web', pool: null, ha: null },
})
function lineOf(config: Config, label: string, t: T, kind: 'qemu' | 'lxc' = 'qemu') {
  const rows = Object.values(describeConfig(sourceOf(config, t, kind))).flatMap((groups) =>
    groups.flatMap((group) => group.rows),
  )
  const row = rows.find((other) => other.label === label)
  return plain([row?.value, row?.detail].filter(Boolean).join(' · '))
}
const container = {
  rootfs: 'local:106/vm-106-disk-0.raw,size=8G',
  mp0: '/srv,mp=/srv',
  dev0: '/dev/ttyUSB0',
  net0: 'name=eth0',
}

test('describes a virtual machine in both languages', () => {
  expect(lineOf(windows, 'CPU', en)).toBe('6 cores · host')
  expect(lineOf(windows, 'Memory', en)).toBe('16 GiB')
  expect(lineOf(windows, 'Ballooning', en)).toBe('off')
  expect(lineOf(windows, 'BIOS', en)).toBe('UEFI (OVMF)')
  expect(lineOf(windows, 'EFI disk', en)).toBe('on local-lvm · Secure Boot keys enrolled')
  expect(lineOf(windows, 'TPM', en)).toBe('on local-lvm · version 2.0')
  expect(lineOf(windows, 'Machine', en)).toBe('q35 · version 9.2')
  expect(lineOf(windows, 'Boot order', en)).toBe('scsi0, then ide2')
  expect(lineOf(windows, 'Guest agent', en)).toMatch(/^on · /)
  expect(lineOf(windows, 'Start at boot', en)).toBe('yes · order 3, shutdown timeout 600 s')
  expect(lineOf(windows, 'CPU', zh)).toContain('6 核心')
})

test('no key is lost: each is in a row, or listed as it is', () => {
  expect(otherKeys(sourceOf(windows, en))).toEqual([{ key: 'xyz', value: 'something new' }])
  const rare = { memory: '512', freeze: '1', smbios1: 'serial=abc', vga: 'memory=32', ciuser: 'lena' }
  expect(otherKeys(sourceOf(rare, en)).map(({ key }) => key)).toEqual(['ciuser', 'freeze', 'smbios1'])
  expect(lineOf(rare, 'Display', en)).toBe('VGA · 32 MiB')
})

test.each([
  ['qemu', { ...windows, scsi1: 'local:vm-106-cloudinit,media=cdrom', usb0: 'host=1a86:55d4' }],
  ['qemu', { scsi0: windows.scsi0, net0: windows.net0 }],
  ['lxc', container],
] as const)('every listed setting opens a row, and every row has its fields (%s)', (kind, config) => {
  const tabs = describeConfig(sourceOf(config, en, kind))
  const missing = guestSettings.filter(({ id, tab, kinds }) => kinds.includes(kind) && !findEdit(tabs[tab], id))
  expect(missing).toEqual([])
  const edits = Object.values(tabs)
    .flat()
    .flatMap(({ rows, adds = [] }) => [...rows.flatMap((row) => row.edits), ...adds])
  for (const { runbook, fields, given = {} } of edits.filter((edit) => edit.fields?.length !== 0)) {
    const form = findRowForm(runbook)
    expect(form && fieldsOf(form).map(({ name }) => name)).toEqual(
      expect.arrayContaining([...(fields ?? []), ...Object.keys(given)]),
    )
  }
})

test('a change is described with the labels of its rows', () => {
  const say = (key: string, from: string | null, to: string | null) =>
    plain(describeConfigChange([{ key, from, to }], sourceOf(windows, en)))
  expect(say('memory', '6144', '8192')).toBe('Memory 6 GiB → 8 GiB')
  expect(say('cpu', null, 'host')).toBe('CPU kvm64 → host')
  expect(say('usb0', 'host=1a86:55d4', null)).toBe('usb0 1a86:55d4 → none')
  expect(say('description', 'a', 'b')).toBe('Notes changed')
})

test('the old boot order is shown as devices', () => {
  const { boot: _, ...old } = { ...windows, bootdisk: 'scsi0' }
  expect(lineOf(old, 'Boot order', en)).toBe('scsi0, then ide2, then net0')
  expect(lineOf({ ...old, boot: 'nc' }, 'Boot order', en)).toBe('net0, then scsi0')
})

test('a disk is described by its storage, size and options', () => {
  const disks = readDisks(windows, 'qemu')
  expect(disks.map(({ slot, role }) => `${slot} ${role}`)).toEqual([
    'efidisk0 efi',
    'ide2 emptyCdrom',
    'scsi0 disk',
    'tpmstate0 tpm',
  ])
  expect(disks[2]).toMatchObject({ storage: 'local-lvm', size: 120 * 1024 ** 3, options: ['discard', 'iothread'] })
  const mounts = readDisks({ rootfs: 'local:851/x.subvol,size=8G', mp0: '/mnt/pool,mp=/data,ro=1,backup=0' }, 'lxc')
  expect(mounts[0]).toMatchObject({ role: 'root', path: '/', storage: 'local' })
  expect(mounts[1]).toMatchObject({
    role: 'mount',
    path: '/data',
    storage: null,
    options: ['readOnly', 'noBackup', 'passedThrough'],
  })
  expect(readDisks({ ide2: 'local:102/vm-102-cloudinit.qcow2,media=cdrom' }, 'qemu')[0]?.role).toBe('cloudinit')
})

test('network cards of both VMs and containers are described', () => {
  expect(readNetworks(windows, 'qemu')[0]).toMatchObject({
    model: 'virtio',
    mac: 'BC:24:11:9C:97:85',
    bridge: 'vmbr0',
    vlan: '20',
    firewall: true,
  })
  const [net] = readNetworks({ net0: 'name=eth0,bridge=vmbr0,hwaddr=AA:BB:CC:DD:EE:FF,ip=dhcp,type=veth' }, 'lxc')
  expect(net).toMatchObject({ name: 'eth0', mac: 'AA:BB:CC:DD:EE:FF', addresses: ['dhcp'] })
})

test('describes a container', () => {
  const config = { memory: '64', swap: '0', unprivileged: '1', features: 'nesting=1,mount=nfs;cifs', ostype: 'debian' }
  expect(lineOf(config, 'Memory', en, 'lxc')).toBe('64 MiB')
  expect(lineOf(config, 'Swap', en, 'lxc')).toBe('none')
  expect(lineOf(config, 'Features', en, 'lxc')).toBe('nesting, mount nfs/cifs')
})

test('property strings and sizes are parsed into their parts and bytes', () => {
  expect(parseProperty('local:iso/a=b.iso,media=cdrom')).toEqual({
    first: 'local:iso/a=b.iso',
    options: { media: 'cdrom' },
  })
  expect(parseSize('3584M')).toBe(3584 * 1024 ** 2)
  expect(parseSize('4T')).toBe(4 * 1024 ** 4)
  expect(parseSize('none')).toBeNull()
})

test('a container’s raw lines are shown in their order, without secrets', () => {
  const lxc = [
    ['lxc.mount.entry', '/dev/net/tun dev/net/tun none bind,create=file'],
    ['lxc.environment', 'TOKEN=abc'],
    ['lxc.mount.entry', '/dev/dri dev/dri none bind,create=dir'],
  ]
  const config = JSON.parse(JSON.stringify({ rootfs: 'local:101/vm-101-disk-0.raw', lxc }))
  expect(otherKeys(sourceOf(config, en, 'lxc')).map(({ key, value }) => [key, value])).toEqual([
    lxc[0],
    ['lxc.environment', '********'],
    lxc[2],
  ])
})
