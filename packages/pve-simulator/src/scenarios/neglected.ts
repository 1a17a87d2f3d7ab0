import type { TaskDescription } from '../world/description.ts'
import {
  day,
  gib,
  homeNode,
  hour,
  localStorageDescription,
  localLvmStorage,
  minute,
  verifiedBackup,
} from './builders/common.ts'
import { neglectedFirewalls } from './builders/firewalls.ts'
import { neglectedCloudInit } from './builders/neglected-cloud-init.ts'
import { neglectedGuests } from './builders/neglected-guests.ts'
import type { Scenario } from './scenario.ts'

const backupKey = `8c:2f:5e:0d:41:7a:93:b6${':5a'.repeat(24)}`

const card = { type: 'eth', active: 1, exists: 1, method: 'manual', method6: 'manual' } as const
const bridge = {
  type: 'bridge',
  active: 1,
  autostart: 1,
  method6: 'manual',
  bridge_fd: '0',
  bridge_stp: 'off',
} as const

const dusty = homeNode('dusty', {
  uptime: 300 * day,
  cpus: 12,
  memory: 64 * gib,
  hosts: '127.0.0.1 localhost\n',
  timezone: 'Europe/Berlin',
  repositories: {
    noSubscription: true,
    test: true,
    broken: [{ path: '/etc/apt/sources.list.d/backports.sources', error: 'malformed entry: missing URIs' }],
  },
  zfs: [{ name: 'tank', size: 480 * gib, alloc: 90 * gib }],
  network: [
    { ...card, iface: 'enp2s0', priority: 3 },
    {
      ...bridge,
      iface: 'vmbr0',
      method: 'static',
      address: '192.168.1.11',
      netmask: '24',
      cidr: '192.168.1.11/24',
      gateway: '192.168.1.1',
      bridge_ports: 'bond0',
      priority: 4,
    },
    { ...bridge, iface: 'vmbr1', method: 'manual', bridge_ports: '', priority: 5 },
    {
      iface: 'bond0',
      type: 'bond',
      active: 1,
      autostart: 1,
      method: 'manual',
      method6: 'manual',
      bond_mode: 'active-backup',
      slaves: 'enp2s0 enp3s0',
      priority: 6,
    },
  ],
})

const rusty = homeNode('rusty', {
  uptime: 290 * day,
  cpus: 16,
  model: 'AMD Ryzen 7 5700G with Radeon Graphics',
  memory: 64 * gib,
  maintenanceFor: 12 * day,
  repositories: { enterprise: true, noSubscription: false, debianSuite: 'bookworm' },
  subscription: {
    status: 'expired',
    level: 'c',
    nextduedate: '2025-03-01',
    key: 'pve1c-0000000000',
    message: 'Subscription expired',
  },
  network: [
    { ...card, iface: 'enp2s0', priority: 3 },
    { ...bridge, iface: 'vmbr0', method: 'dhcp', bridge_ports: 'enp2s0', priority: 4 },
  ],
})

const starts: readonly TaskDescription[] = [5, 4, 3, 2, 1].map((hours) => ({
  node: 'dusty',
  type: 'qmstart',
  id: '109',
  user: 'lena@pve',
  age: hours * hour,
  duration: 2,
}))

/**
 * Two nodes that were set up in one weekend and not maintained since: first attempts with cloud-init, leftovers,
 * repositories of two releases, backups to a NAS that no longer exists. Everything runs, but not well.
 */
export const neglectedClusterScenario: Scenario = () => ({
  cluster: { name: 'neglected', version: 2 },
  firewalls: neglectedFirewalls,
  nodes: [dusty, rusty],
  storages: [
    localStorageDescription({ content: 'iso,vztmpl,backup,import,snippets' }),
    localLvmStorage({ used: 240 * gib, growth: 9 * gib }),
    { id: 'tank', type: 'zfspool', content: 'images,rootdir', total: 460 * gib, used: 90 * gib, nodes: ['dusty'] },
    // The directory is on a different file system on each node.
    {
      id: 'pool',
      type: 'btrfs',
      path: '/pool',
      content: 'images,rootdir',
      shared: true,
      total: 900 * gib,
      used: 120 * gib,
    },
    {
      id: 'attic-pbs',
      type: 'pbs',
      content: 'backup',
      total: 1800 * gib,
      used: 700 * gib,
      config: {
        server: '192.168.1.9',
        datastore: 'home',
        username: 'pve@pbs',
        'encryption-key': backupKey,
      },
      volumes: [
        verifiedBackup(109, { age: 30 * day, state: 'ok', key: backupKey }),
        verifiedBackup(109, { age: 2 * day, state: 'failed', key: backupKey }),
        verifiedBackup(113, { age: 2 * day, state: 'failed', key: backupKey }),
      ],
    },
    { id: 'old-usb', type: 'dir', path: '/mnt/usb', content: 'images', total: 900 * gib, disabled: true },
  ],
  guests: [...neglectedGuests, ...neglectedCloudInit],
  access: { users: [{ userid: 'intern@pve', comment: 'Summer of 2024', expire: 1_725_148_800 }] },
  gone: { storages: ['disk-station', 'old-nas'] },
  ha: { resources: [{ sid: 'vm:125' }] },
  jobs: [{ id: 'backup-disk-station', schedule: '01:30', storage: 'disk-station', all: true }],
  tasks: [
    {
      node: 'dusty',
      type: 'vzdump',
      age: 9 * hour,
      duration: 1 * minute,
      status: 'job errors',
      log: [
        'INFO: Starting Backup of VM 101 (qemu)',
        'ERROR: Backup of VM 101 failed - vma_queue_write: write error - No space left on device',
      ],
    },
    ...starts,
  ],
})
