import type { GuestRow } from '@steward/contracts'
import {
  guestVolumeIn,
  isPveTrue,
  type MountUnit,
  type NodeDisk,
  type StorageConfig,
  type VolumeGroup,
  type ZfsDataset,
  type ZfsPool,
  type ZfsPoolDetails,
} from '@steward/pve-format'
import { elsewhere, unknownCarrier, withoutRedundancy, type Carrier } from './carrier.ts'
import { findDevice, physicalDisksOf, type DeviceLinks, type PhysicalDisk } from './devices.ts'
import { carrierNamed, carrierOfPath, installedRoot, mountPointsOf, type MountPoint } from './paths.ts'
import { zfsPoolOf } from './pool-of-storage.ts'
import { poolOf, type Pool } from './pools.ts'
import type { DiskReport } from './report.ts'

/** A list that could not be read may be empty: what lies on its entries is then unknown. */
export type DiskSources = {
  node: string
  /** With partitions. */
  disks: readonly NodeDisk[]
  groups: readonly VolumeGroup[]
  pools: readonly (ZfsPool & ZfsPoolDetails)[]
  mountUnits: readonly MountUnit[]
  storages: readonly StorageConfig[]
  report: DiskReport | null
  /** If they are newer than those in the report. */
  datasets?: readonly ZfsDataset[]
}

/** Which disks of a node carry what. `carrierOfPath` answers that for any other path. */
export type DiskLayout = {
  disks: PhysicalDisk[]
  pools: Pool[]
  groups: { name: string; sizeBytes: number; freeBytes: number; carrier: Carrier }[]
  links: DeviceLinks
  mounts: MountPoint[]
  report: Pick<DiskReport, 'boot' | 'efiDisks' | 'fstabDisks' | 'mounts' | 'addresses'> | null
  /** Of all pools, as far as they are known. */
  datasets: readonly ZfsDataset[]
  root: Carrier
  /** The storages of this node. */
  storages: { id: string; type: string; carrier: Carrier; dataset?: string; path?: string; pool?: string }[]
}

export function storageSetting(storage: StorageConfig, key: string): string {
  const value = storage[key]
  return typeof value === 'string' || typeof value === 'number' ? String(value) : ''
}

export const isStorageOn = (storage: StorageConfig, node: string): boolean =>
  !storage.nodes || storage.nodes.split(',').includes(node)

/** The storages whose server has the address or the host name of this guest. */
export const storagesServedBy = (
  { name, addresses }: Pick<GuestRow, 'name' | 'addresses'>,
  storages: readonly StorageConfig[],
): string[] =>
  storages.flatMap((storage) => {
    const server = storageSetting(storage, 'server')
    return addresses.some(({ text }) => text === server) || server.split('.')[0] === name ? storage.storage : []
  })

const remoteTypes = new Set(['nfs', 'cifs', 'pbs', 'rbd', 'cephfs', 'glusterfs', 'iscsi', 'iscsidirect', 'zfs', 'esxi'])

function carrierOfStorage(
  layout: Omit<DiskLayout, 'root' | 'storages'>,
  storage: StorageConfig,
  node: string,
): Carrier {
  const setting = (key: string) => storageSetting(storage, key)
  const own = ['localhost', '127.0.0.1', '::1', ...(layout.report?.addresses ?? [])]
  if (remoteTypes.has(storage.type))
    return own.includes(setting('server')) || setting('server').split('.')[0] === node ? unknownCarrier : elsewhere
  if (storage.type === 'zfspool') return carrierNamed(layout.pools, setting('pool'))
  if (storage.type === 'lvm' && isPveTrue(setting('shared'))) return elsewhere
  if (setting('vgname')) return carrierNamed(layout.groups, setting('vgname'))
  const mountPoint = (isPveTrue(setting('is_mountpoint')) ? setting('path') : setting('is_mountpoint')).replace(
    /\/$/,
    '',
  )
  const isUnmounted = mountPoint.startsWith('/') && !layout.mounts.some(({ path }) => path === mountPoint)
  return isUnmounted || !setting('path') ? unknownCarrier : carrierOfPath(layout, setting('path'))
}

export function diskLayoutOf(sources: DiskSources): DiskLayout {
  const { node, report } = sources
  const disks = physicalDisksOf(sources.disks)
  const links = report?.links ?? {}
  const find = (path: string) => findDevice(disks, path, links)
  const groups = sources.groups.map(({ name, size, free, children = [] }) => ({
    name,
    sizeBytes: size,
    freeBytes: free,
    carrier: withoutRedundancy(children.map((volume) => find(volume.name))),
  }))
  const volumes = { disks, links, groups, pools: sources.pools.map((pool) => poolOf(pool, find)) }
  const datasets = sources.datasets ?? report?.datasets ?? []
  const reported = mountPointsOf(volumes, report, sources.mountUnits)
  const added = datasets.flatMap(({ name, mountPoint: path }) =>
    path === null || guestVolumeIn(name) || reported.some((mount) => mount.path === path)
      ? []
      : { path, carrier: carrierNamed(volumes.pools, name) },
  )
  const layout = { ...volumes, report, datasets, mounts: [...reported, ...added] }
  const storages = sources.storages.filter((storage) => isStorageOn(storage, node))
  const pools = sources.pools.map(({ name }) => name)
  return {
    ...layout,
    root: report?.mounts ? carrierOfPath(layout, '/') : installedRoot(volumes),
    storages: storages.map((storage) => {
      const pool = zfsPoolOf(storage, { pools, storages, mounts: report?.mounts ?? null })
      return {
        id: storage.storage,
        type: storage.type,
        ...(storage.type === 'zfspool' && { dataset: storageSetting(storage, 'pool') }),
        ...(storage.type === 'dir' && { path: storageSetting(storage, 'path') }),
        ...(pool !== null && { pool }),
        carrier: pool === null || pools.includes(pool) ? carrierOfStorage(layout, storage, node) : unknownCarrier,
      }
    }),
  }
}
