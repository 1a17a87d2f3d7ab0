import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { parseSize, formatPveSize } from '../size.ts'
import { baseTemplateVmid, isCloudInitVolume, parseVolume, printVolume } from '../volume.ts'
import { isDataDisk, parseDisks } from './disks.ts'
import { parseNetworks } from './networks.ts'

test('each disk has its role, storage and size, sorted by number', () => {
  const disks = parseDisks({
    scsi10: 'local-lvm:vm-1-disk-3,size=1T',
    scsi2: 'local-lvm:vm-1-disk-2,size=32G',
    ide2: 'none,media=cdrom',
    ide3: 'nas:iso/debian.iso,media=cdrom,size=600M',
    sata0: 'nas:1/vm-1-cloudinit.qcow2,media=cdrom',
    efidisk0: 'local-lvm:vm-1-disk-0,efitype=4m,size=4M',
    unused0: 'local-lvm:vm-1-disk-9',
    scsihw: 'virtio-scsi-single',
    rootfs: 'local:1/vm-1-disk-0.raw,size=8G',
    mp0: '/mnt/pool,mp=/data',
  })
  expect(disks.map(({ key, role, storage }) => `${key} ${role} ${storage}`)).toEqual([
    'efidisk0 efi local-lvm',
    'ide2 cdrom null',
    'ide3 cdrom nas',
    'mp0 mount null',
    'rootfs root local',
    'sata0 cloudinit nas',
    'scsi2 disk local-lvm',
    'scsi10 disk local-lvm',
    'unused0 unused local-lvm',
  ])
  expect(disks.filter(isDataDisk).map(({ key }) => key)).toEqual(['mp0', 'rootfs', 'scsi2', 'scsi10'])
  expect(disks.find(({ key }) => key === 'scsi10')?.size).toBe(1024 ** 4)
})

test('reads network cards of VMs and of containers', () => {
  const devices = parseNetworks({
    net1: 'name=eth0,bridge=vmbr1,hwaddr=aa:bb:cc:dd:ee:ff,type=veth',
    net0: 'virtio=BC:24:11:00:00:01,bridge=vmbr0,tag=20',
    net2: 'model=e1000,macaddr=BC:24:11:00:00:02,bridge=vmbr0',
  })
  expect(devices.map(({ key, model, mac, bridge }) => [key, model, mac, bridge])).toEqual([
    ['net0', 'virtio', 'BC:24:11:00:00:01', 'vmbr0'],
    ['net1', 'veth', 'AA:BB:CC:DD:EE:FF', 'vmbr1'],
    ['net2', 'e1000', 'BC:24:11:00:00:02', 'vmbr0'],
  ])
})

test('reads sizes', async () => {
  expect(['32G', '3584M', '512', '1.5T', 'x', undefined].map(parseSize)).toEqual([
    32 * 1024 ** 3,
    3584 * 1024 ** 2,
    512,
    1.5 * 1024 ** 4,
    null,
    null,
  ])
  expect(formatPveSize(32 * 1024 ** 3)).toBe('32G')
  await fc.assert(
    fc.property(fc.maxSafeNat(), (bytes) => {
      expect(parseSize(formatPveSize(bytes))).toBe(bytes)
    }),
  )
})

test('reads volumes', async () => {
  expect(parseVolume('nas:iso/debian 13.iso')).toEqual({ storage: 'nas', name: 'iso/debian 13.iso' })
  expect(['none', '/dev/sdb', 'cdrom'].map(parseVolume)).toEqual([null, null, null])
  expect(
    new Set(['local:vm-1-cloudinit', 'nas:1/vm-1-cloudinit.qcow2', 'local:cloudinit'].map(isCloudInitVolume)),
  ).toEqual(new Set([true]))
  expect(['nas:1/vm-1-disk-0.qcow2', 'nas:iso/cloudinit-tools.iso'].some(isCloudInitVolume)).toBe(false)
  const volume = fc.record({
    storage: fc.stringMatching(/^[A-Za-z][\w.-]{0,10}$/),
    name: fc.stringMatching(/^[\w./-]{1,20}$/),
  })
  await fc.assert(
    fc.property(volume, (parts) => {
      expect(parseVolume(printVolume(parts))).toEqual(parts)
    }),
  )
})

test('a linked clone names the template whose disk it needs', () => {
  const volumes = [
    'nas:900/base-900-disk-0.qcow2/140/vm-140-disk-0.qcow2',
    'tank:base-901-disk-1/vm-141-disk-0',
    'tank:basevol-902-disk-0/subvol-142-disk-0',
    'nas:900/base-900-disk-0.qcow2',
    'tank:base-901-disk-1',
    'local-lvm:vm-143-disk-0',
  ]
  expect(volumes.map(baseTemplateVmid)).toEqual([900, 901, 902, null, null, null])
})
