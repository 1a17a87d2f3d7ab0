import type { StoredSettings, ZfsDataset } from '@steward/pve-format'
import type {
  ListedVolume,
  PolledGuest,
  PveReader,
  StorageConfigNow,
  StorageNow,
  StorageWithUsage,
  ThinPoolNow,
} from '../pve-reader.ts'
import { nullIfUnreadable } from '../reader/errors.ts'
import { readDatasets } from '../shared/zfs/datasets.ts'
import { readStorageConfigs } from '../storage/config/resource.ts'
import { guestsOnStorage, type GuestOnStorage } from './guests-on.ts'
import { maxProposalsOfKind } from './limits.ts'
import { measureThinVolumes } from './measurements.ts'
import { fileNameOf } from './proposal.ts'
import { findThinPool, thinPoolNameOf } from './thin-pool.ts'
import { indexVolumeUses, type VolumeUses } from './volume-uses.ts'

/** What is on one storage, as far as the user may see it. */
export type Inventory = StorageWithUsage & {
  settings: StoredSettings
  /** The largest first. */
  volumes: readonly ListedVolume[]
  /** All guests of the cluster, and those with a disk here. */
  guests: readonly PolledGuest[]
  residents: readonly GuestOnStorage[]
  usesOf: VolumeUses
  pool: ThinPoolNow | null
  /** All datasets of its ZFS pool; none without SSH access. */
  zfs: readonly ZfsDataset[]
  /** Those of its volumes, by their names in the storage. */
  datasets: ReadonlyMap<string, ZfsDataset>
  /** A Backup Server that does not let this storage's account delete backups. */
  isPruningRefused?: true
}

export const isGuestDisk = ({ content }: ListedVolume): boolean => content === 'images' || content === 'rootdir'

type Configurations = Pick<Inventory, 'guests' | 'usesOf'> & { storages: readonly StorageConfigNow[] }

/** Each reading of the guests' configurations waits for the slowest node. Simultaneous calls share one. */
export async function readConfigurations(pve: PveReader): Promise<Configurations> {
  const [guests, lines, storages] = await Promise.all([
    pve.space.guests(),
    pve.space.configLines(),
    readStorageConfigs(pve),
  ])
  return { guests, storages, usesOf: indexVolumeUses(lines, storages) }
}

/** The calls are sent one by one, because each keeps a worker of the node busy. */
export async function readInventory(
  pve: PveReader,
  row: StorageWithUsage,
  { guests, storages, usesOf }: Configurations,
): Promise<Inventory> {
  const { node, storage, kind } = row
  const settings = storages.find(({ id }) => id === storage)?.settings ?? {}
  const listed = await pve.space.volumes({ node, storage })
  const poolName = thinPoolNameOf(settings)
  const pool =
    poolName && pve.may('/', 'Sys.Audit') ? await findThinPool(pve, node, poolName).catch(nullIfUnreadable) : null
  const thin = poolName === null ? null : await measureThinVolumes(pve, node)
  const of = kind === 'zfspool' ? settings['pool']?.split('/')[0] : row.zfsPool
  const zfs = (of && (await readDatasets(pve, { node, of, withSnapshots: true }))) || []
  const prefix = `${settings['pool']}/`
  const datasets = new Map(
    zfs.flatMap((one) => (one.name.startsWith(prefix) ? [[one.name.slice(prefix.length), one] as const] : [])),
  )

  const selected = kind === 'zfspool' && datasets.size === 0 ? await askLargestDisks(pve, row, listed) : null

  function usedBy(volume: ListedVolume): number | null {
    const name = fileNameOf(volume.volid)
    // A Backup Server stores each block once, however many backups contain it.
    if (kind === 'pbs') return null
    if (!isGuestDisk(volume) || kind === 'lvm') return volume.used ?? volume.bytes
    return (
      thin?.get(`${settings['vgname']}/${name}`) ??
      datasets.get(name)?.usedBytes ??
      selected?.get(volume.volid) ??
      volume.used
    )
  }

  const volumes = listed
    .map((volume) => ({ ...volume, used: usedBy(volume) }))
    .toSorted((a, b) => (b.used ?? 0) - (a.used ?? 0) || a.volid.localeCompare(b.volid))
  const vmid = kind === 'pbs' ? (listed[0]?.vmid ?? null) : null
  const isRefused = vmid !== null && (await pve.backup.refusesPruning({ node, storage, vmid }).catch(nullIfUnreadable))
  const residents = guestsOnStorage(guests, row)
  return {
    ...row,
    settings,
    volumes,
    guests,
    usesOf,
    residents,
    pool,
    zfs,
    datasets,
    ...(isRefused && { isPruningRefused: true }),
  }
}

/** PVE reports a ZFS disk's own data, without snapshots and reservation, but only for one disk at a time. */
async function askLargestDisks(pve: PveReader, { node, storage }: StorageNow, disks: readonly ListedVolume[]) {
  const sizes = new Map<string, number | undefined>()
  for (const { volid } of disks.toSorted((a, b) => (b.bytes ?? 0) - (a.bytes ?? 0)).slice(0, maxProposalsOfKind))
    sizes.set(volid, (await pve.storage.volume({ node, storage, volid }))?.used)
  return sizes
}
