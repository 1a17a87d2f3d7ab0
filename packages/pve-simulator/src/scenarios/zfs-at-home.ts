import {
  nightlyBackupsOf,
  day,
  gib,
  hour,
  localStorageDescription,
  describeVm,
  tib,
  verifiedBackup,
} from './builders/common.ts'
import { localZfsStorage, rootPool, zfsContainer, zfsNode } from './builders/zfs.ts'
import type { Scenario } from './scenario.ts'

const tank = {
  name: 'tank',
  size: 3.6 * tib,
  alloc: 1.9 * tib,
  // This status is harmless, and common after an update.
  status: 'Some supported and requested features are not enabled on the pool.',
}

/**
 * ZFS root and a second pool with thick volumes, hourly snapshots by another tool, an ARC of half the memory, and a
 * backup server that the job's script wakes at night.
 */
export const zfsAtHome: Scenario = ({ pve }) => {
  const guests = [
    describeVm(
      [100, 'nextcloud', 'proxmox'],
      { memory: 16_384, storage: 'local-zfs' },
      { memoryUse: 0.9, snapshots: [{ name: 'before-upgrade', age: 2 * day }] },
    ),
    describeVm([101, 'archive', 'proxmox'], { memory: 8192, disk: 1400, storage: 'tank' }, { memoryUse: 0.9 }),
    describeVm([102, 'home-assistant', 'proxmox'], { memory: 4096, storage: 'local-zfs' }, { memoryUse: 0.9 }),
    zfsContainer([103, 'samba', 'proxmox'], { config: { mp0: '/tank/media,mp=/srv/media' } }),
    zfsContainer([104, 'gitea', 'proxmox'], {
      config: { mp0: 'tank:subvol-104-disk-1,mp=/var/lib/gitea,backup=1,size=50G' },
    }),
  ]
  return {
    // PVE 8 does not report the ARC.
    nodes: [zfsNode('proxmox', { memory: 64 * gib, arc: (pve === '8.4' ? 16 : 32) * gib, zfs: [rootPool, tank] })],
    storages: [
      localStorageDescription({ content: 'iso,vztmpl,import,snippets', total: 600 * gib }),
      localZfsStorage({ foreignSnapshotsEvery: hour }),
      {
        id: 'tank',
        type: 'zfspool',
        content: 'rootdir,images',
        total: 3.5 * tib,
        used: 2.3 * tib,
        config: { pool: 'tank' },
        foreignSnapshotsEvery: hour,
      },
      {
        id: 'pbs',
        type: 'pbs',
        content: 'backup',
        total: 7 * tib,
        disabled: true,
        config: { server: '192.168.1.6', datastore: 'home' },
        volumes: [100, 101, 102].map((vmid) => verifiedBackup(vmid, { age: 9 * hour, state: 'ok' })),
      },
    ],
    guests,
    jobs: [
      { id: 'backup-night', schedule: '02:00', storage: 'pbs', all: true, more: { script: '/usr/local/bin/wake-pbs' } },
    ],
    tasks: nightlyBackupsOf(guests, 'pbs', 3).tasks,
  }
}
