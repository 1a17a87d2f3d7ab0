import { homeLabAccess } from './builders/home-lab-access.ts'
import {
  nightlyBackupsOf,
  describeContainer,
  day,
  gib,
  homeNode,
  hour,
  localStorageDescription,
  localLvmStorage,
  describeVm,
  minute,
  nasStorage,
  pendingUpdates,
} from './builders/common.ts'
import { homeLabFirewalls } from './builders/firewalls.ts'
import { homeLabRegistry } from './builders/home-lab-applications.ts'
import { homeLabDisks } from './builders/home-lab-disks.ts'
import { withNotes } from './builders/home-lab-notes.ts'
import { withSystem } from './builders/home-lab-systems.ts'
import type { Scenario } from './scenario.ts'

/** A template as Steward creates it. Its vendor has published a newer build since. */
const debianNotes = [
  '- Template: debian-13-template',
  '- Image: Debian 13 (debian-13)',
  '- Build: 20260814-2201',
  '- Source: https://cloud.debian.org/images/cloud/trixie/20260814-2201/debian-13-generic-amd64-20260814-2201.qcow2',
  `- SHA512: ${'4d7b1f0a'.repeat(16)}`,
  '- Created: 2026-08-19',
].join('\n')

const guests = [
  describeVm(
    [101, 'home-assistant', 'alder'],
    { memory: 4096, disk: 32 },
    {
      config: {
        tags: 'smart-home',
        bios: 'ovmf',
        efidisk0: 'local-lvm:vm-101-disk-1,efitype=4m,size=4M',
        startup: 'order=1,up=30',
      },
      load: 0.12,
    },
  ),
  describeContainer(
    [102, 'pihole', 'alder'],
    { memory: 512 },
    { config: { tags: 'network', startup: 'order=1' }, load: 0.01 },
  ),
  describeVm(
    [103, 'jellyfin', 'birch'],
    { memory: 8192, cores: 4, disk: 64 },
    {
      config: { tags: 'media' },
      load: 0.15,
      netRate: 600_000,
      diskRate: 900_000,
      dailyPeak: { hour: 3, load: 0.7, diskRate: 38e6 },
    },
  ),
  describeContainer(
    [104, 'paperless', 'birch'],
    { memory: 2048, cores: 2, disk: 24 },
    { config: { tags: 'family' }, load: 0.04, dailyPeak: { hour: 3, load: 0.5, diskRate: 100e6 } },
  ),
  describeVm(
    [105, 'nextcloud', 'cedar'],
    { memory: 6144, cores: 4, disk: 120, storage: 'nas' },
    { config: { tags: 'family' }, load: 0.08 },
  ),
  describeContainer(
    [106, 'unifi', 'cedar'],
    { memory: 2048, cores: 2, disk: 16 },
    { config: { tags: 'network' }, load: 0.05 },
  ),
  describeContainer(
    [107, 'vaultwarden', 'alder'],
    { memory: 512, disk: 6 },
    { config: { tags: 'family' }, load: 0.01 },
  ),
  describeVm(
    [108, 'immich', 'cedar'],
    { memory: 8192, cores: 4, disk: 200, storage: 'nas' },
    { config: { tags: 'family;photos' }, load: 0.1, memoryUse: 0.7 },
  ),
  describeContainer(
    [109, 'grafana', 'birch'],
    { memory: 1024, disk: 12 },
    { config: { tags: 'monitoring' }, load: 0.03 },
  ),
  describeVm(
    [110, 'minecraft', 'birch'],
    { memory: 6144, cores: 3, disk: 40 },
    {
      config: { tags: 'kids', onboot: 0 },
      load: 0.2,
      snapshots: [{ name: 'before-update', description: 'before 1.21', age: 20 * day }],
    },
  ),
  describeVm(
    [111, 'windows-taxes', 'alder'],
    { memory: 8192, cores: 4, disk: 80 },
    { run: 'stopped', config: { ostype: 'win11', tags: 'office', onboot: 0 } },
  ),
  describeContainer(
    [112, 'frigate', 'cedar'],
    { memory: 4096, cores: 4, disk: 32 },
    { config: { tags: 'smart-home' }, load: 0.2, netRate: 2_000_000 },
  ),
  describeVm(
    [113, 'docker-host', 'birch'],
    { memory: 8192, cores: 4 },
    {
      config: {
        tags: 'lab',
        scsi0: 'nas:900/base-900-disk-0.qcow2/113/vm-113-disk-0.qcow2,discard=on,iothread=1,size=100G,ssd=1',
      },
      load: 0.09,
      diskRate: 4e6,
    },
  ),
  describeVm(
    [900, 'debian-13-template', 'alder'],
    { memory: 2048, disk: 3, storage: 'nas' },
    {
      run: 'stopped',
      config: {
        template: 1,
        onboot: 0,
        scsi0: 'nas:900/base-900-disk-0.qcow2,discard=on,size=3G,ssd=1',
        ide2: 'nas:900/vm-900-cloudinit.qcow2,media=cdrom,size=4M',
        ciuser: 'home',
        ipconfig0: 'ip=dhcp',
        serial0: 'socket',
        vga: 'serial0',
        description: debianNotes,
      },
    },
  ),
  describeContainer(
    [901, 'alpine-template', 'birch'],
    { memory: 256, disk: 2 },
    { run: 'stopped', config: { template: 1, onboot: 0, ostype: 'alpine' } },
  ),
]

const backedUp = guests.filter((guest) => guest.vmid < 900 && guest.vmid !== 111)
const backups = nightlyBackupsOf(backedUp, 'nas', 6)

/** Three small nodes and a NAS on a normal day: busy, and without serious problems. */
export const homeLab: Scenario = () => ({
  cluster: { name: 'homelab', version: 5 },
  nodes: [
    homeNode('alder', {
      ...homeLabDisks.alder,
      wakeOnLan: 'BC:24:11:00:00:11',
      uptime: 41 * day + 5 * hour,
      updates: pendingUpdates,
      guestUpdates: true,
      guestInspection: true,
      guestTests: true,
      guestApplications: true,
    }),
    homeNode('birch', {
      ...homeLabDisks.birch,
      wakeOnLan: 'BC:24:11:00:00:12',
      uptime: 40 * day + 2 * hour,
      updates: pendingUpdates,
      guestUpdates: true,
      guestInspection: true,
      guestTests: true,
      guestApplications: true,
    }),
    homeNode('cedar', {
      ...homeLabDisks.cedar,
      wakeOnLan: 'BC:24:11:00:00:13',
      uptime: 12 * day + 7 * hour,
      updates: pendingUpdates,
      guestUpdates: true,
      guestInspection: true,
      guestTests: true,
      guestApplications: true,
      directories: { '/media/films': { uid: 1000, gid: 1000 }, '/media/music': { uid: 1000, gid: 1000 } },
      cpus: 4,
      memory: 24 * gib,
      model: 'Intel(R) N100',
      pci: [
        {
          id: '0000:00:02.0',
          class: '0x030000',
          device: '0x46d1',
          vendor: '0x8086',
          vendor_name: 'Intel Corporation',
          device_name: 'Alder Lake-N [UHD Graphics]',
          iommugroup: 0,
        },
        {
          id: '0000:01:00.0',
          class: '0x010802',
          device: '0xa80a',
          vendor: '0x144d',
          vendor_name: 'Samsung Electronics Co Ltd',
          device_name: 'NVMe SSD Controller 980 PRO',
          iommugroup: -1,
        },
      ],
      usb: [
        {
          busnum: 1,
          devnum: 3,
          vendid: '1a86',
          prodid: '55d4',
          product: 'USB Single Serial',
          manufacturer: 'Sonoff',
          class: 255,
          level: 1,
          port: 2,
          speed: '12',
          usbpath: '1-3',
        },
      ],
    }),
  ],
  firewalls: homeLabFirewalls,
  mappings: {
    usb: [{ id: 'zigbee', map: ['node=cedar,id=1a86:55d4', 'node=birch,id=1a86:55d4'] }],
    pci: [],
  },
  storages: [
    localStorageDescription({
      volumes: [
        {
          name: 'vztmpl/debian-13-standard_13.1-1_amd64.tar.zst',
          content: 'vztmpl',
          format: 'tzst',
          size: 129_000_000,
          age: 60 * day,
        },
      ],
    }),
    localLvmStorage(),
    nasStorage({
      volumes: [
        ...backups.volumes,
        {
          name: 'iso/debian-13.1.0-amd64-netinst.iso',
          content: 'iso',
          format: 'iso',
          size: 783_000_000,
          age: 50 * day,
        },
        {
          name: 'import/debian-13-genericcloud-amd64.qcow2',
          content: 'import',
          format: 'qcow2',
          size: 345_000_000,
          age: 50 * day,
        },
      ],
    }),
  ],
  guests: guests.map(withNotes).map(withSystem),
  registry: homeLabRegistry,
  access: homeLabAccess,
  jobs: [
    {
      id: 'backup-5f1c2a90-3d1e',
      schedule: '02:30',
      storage: 'nas',
      all: true,
      exclude: '111,900,901',
      mode: 'snapshot',
      comment: 'Every night',
      more: {
        compress: 'zstd',
        'notes-template': '{{guestname}}',
        'prune-backups': 'keep-daily=7,keep-weekly=4',
      },
    },
  ],
  tasks: [
    ...backups.tasks,
    { node: 'alder', type: 'qmstop', id: '111', user: 'lena@pve', age: 9 * day, duration: 2 },
    { node: 'birch', type: 'qmsnapshot', id: '110', user: 'lena@pve', age: 20 * day, duration: 3 },
    { node: 'alder', type: 'aptupdate', age: 6 * hour, duration: 8 },
    { node: 'birch', type: 'aptupdate', age: 5 * hour, duration: 9 },
    { node: 'birch', type: 'vncproxy', id: '110', user: 'lena@pve', age: 50 * minute, duration: 340 },
    { node: 'alder', type: 'vncproxy', id: '105', user: 'mia@pve', age: 25 * minute, duration: 95 },
    { node: 'cedar', type: 'vzreboot', id: '112', user: 'lena@pve', age: 3 * hour, duration: 9 },
  ].toSorted((a, b) => b.age - a.age),
  life: [
    { kind: 'backup', every: 40 * minute, first: 20, vmids: [102, 104, 107], storage: 'nas' },
    { kind: 'update', every: 55 * minute, first: 4 * minute, node: 'birch' },
    { kind: 'restart', every: 65 * minute, first: 11 * minute, vmids: [109] },
    { kind: 'chore', every: 65, first: 5, vmids: [110, 105, 103], node: 'alder' },
  ],
})
