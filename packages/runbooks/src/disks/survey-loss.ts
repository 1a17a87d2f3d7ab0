import type { DiskLoss } from '@steward/contracts'
import { decodeBytes, isFileBasedStorage } from '@steward/pve-format'
import {
  contentsOf,
  disksOf,
  survivalOf,
  forecastLoss,
  isBootPartition,
  membersOfPool,
  onlyBootableDisk,
  type Carrier,
  type DiskLayout,
  type PhysicalDisk,
} from '@steward/verdicts/disks'
import type { DiskUses } from './obstacles.ts'

/** An empty dataset takes about 100 KiB, and a little more for each mount point in it. */
const emptyDatasetBytes = 4 * 1024 ** 2

/** The topmost mount points that belong neither to the system nor to a storage. Their files are the owner's own. */
export function ownMounts({ mounts, root, storages, report, datasets }: DiskLayout): DiskLayout['mounts'] {
  // All datasets of a pool have the same carrier.
  function isOwnDataset(path: string): boolean {
    const mounted = report?.mounts?.find((mount) => mount.path === path && mount.type === 'zfs')?.source
    const dataset = mounted ?? datasets.find(({ mountPoint }) => mountPoint === path)?.name ?? ''
    if (/^rpool\/(?:ROOT\b|var-lib-vz$)/.test(dataset)) return false
    // Guests' volumes are datasets of their own, so what a pool's or a storage's dataset holds itself are plain files.
    if ((datasets.find(({ name }) => name === dataset)?.ownBytes ?? 0) > emptyDatasetBytes) return true
    const isInstalled = /^[^/]*$|^rpool\/data$/.test(dataset)
    return !isInstalled && !storages.some((storage) => `${storage.dataset}/`.startsWith(`${dataset}/`))
  }
  const own = mounts.filter(
    ({ path, carrier }) =>
      disksOf(carrier).length > 0 &&
      !/^\/boot\b/.test(path) &&
      (isOwnDataset(path) || (carrier !== root && !storages.some((storage) => storage.carrier === carrier))),
  )
  return own.filter(
    ({ path, carrier }) => !own.some((other) => other.carrier === carrier && path.startsWith(`${other.path}/`)),
  )
}

/** Whether a disk has content that no pool, storage, mount or guest accounts for. */
function hasUntracedContent({ layout, claims }: DiskUses, disk: PhysicalDisk): boolean {
  const claim = claims.find((candidate) => candidate.disk === disk.id)
  if (claim) return !claim.isCertain || claim.name === null || !/^(?:scsi|sata|virtio|ide|mp|dev)\d/.test(claim.through)
  const isOnIt = (carrier: Carrier) => disksOf(carrier).includes(disk.id)
  const isTraced = [layout.root, ...[...layout.storages, ...layout.mounts].map(({ carrier }) => carrier)].some(isOnIt)
  const members = layout.pools.filter(({ carrier }) => !carrier.isUnknown).flatMap(membersOfPool)
  return contentsOf(disk).some((part) => {
    if (disk.used === null || isBootPartition(part) || part.used === 'ZFS reserved' || part.used === 'swap')
      return false
    if (members.some(({ device }) => device?.disk === disk.id && device.partition === part.partition)) return false
    return !(isTraced && (part.isMounted || part.used === 'LVM'))
  })
}

/** The forecast as the user may see it. `others` fail together with the disk. */
export function lossOf(uses: DiskUses, disk: PhysicalDisk, others: readonly string[] = []): DiskLoss {
  const { layout, guests } = uses
  const isIncomplete = hasUntracedContent(uses, disk)
  // What could not be traced cannot lie on an empty disk.
  if (disk.used === null && !uses.claims.some((claim) => claim.disk === disk.id))
    return {
      node: 'safe',
      guests: [],
      files: [],
      backups: [],
      isIncomplete: guests.some(({ config }) => config === null),
    }
  const failed = [disk.id, ...others]
  // Nor can it be lost with a disk that only holds pools that survive.
  const isOnlyZfs = !isIncomplete && contentsOf(disk).every(({ used }) => used?.startsWith('ZFS'))
  if (
    isOnlyZfs &&
    !uses.claims.some((claim) => claim.disk === disk.id) &&
    layout.pools.every(({ carrier }) => survivalOf(carrier, failed) === 'safe')
  )
    return { node: 'safe', guests: [], files: [], backups: [], isIncomplete }
  const loss = forecastLoss(layout, failed, guests)
  const visible = new Map(guests.flatMap(({ vmid, name, isHidden }) => (isHidden ? [] : [[vmid, name] as const])))
  const affected = loss.guests.flatMap(({ state, ...guest }) =>
    state === 'safe'
      ? []
      : [{ vmid: guest.vmid, name: guest.name, state, takenAt: 'takenAt' in guest ? guest.takenAt : null }],
  )
  const ofGuests = loss.files
    .map(({ source, vmids, survival }) => ({
      source,
      guests: vmids.flatMap((vmid) => visible.get(vmid) ?? []),
      isCertain: survival === 'lost',
    }))
    .filter((entry) => entry.guests.length > 0)
  const directories = layout.storages.filter(({ type, carrier }) => isFileBasedStorage(type) && carrier !== layout.root)
  const mounts = ownMounts(layout).filter(({ path }) => !directories.some((storage) => storage.path === path))
  const ofNode = [...mounts, ...directories.map(({ id, carrier }) => ({ path: id, carrier }))]
    .filter(
      ({ path, carrier }) => survivalOf(carrier, failed) === 'lost' && !ofGuests.some(({ source }) => source === path),
    )
    .map(({ path }) => ({ source: path, guests: [], isCertain: true }))
  const hasUnlistedPool = layout.pools.some(
    ({ name, carrier }) =>
      survivalOf(carrier, failed) === 'lost' && !layout.datasets.some((dataset) => dataset.name === name),
  )
  const vmids = [
    ...[...affected, ...loss.backups].map(({ vmid }) => vmid),
    ...loss.files.flatMap((entry) => entry.vmids),
  ]
  return {
    node: loss.node === 'safe' && onlyBootableDisk(layout) === disk ? 'unbootable' : loss.node,
    guests: affected.filter(({ vmid }) => visible.has(vmid)),
    files: [...ofGuests, ...ofNode].map((entry) => ({ ...entry, source: decodeBytes(entry.source) })),
    backups: loss.backups.flatMap(({ vmid, name, areAll }) => (visible.has(vmid) ? { name, areAll } : [])),
    isIncomplete: isIncomplete || hasUnlistedPool || vmids.some((vmid) => !visible.has(vmid)),
  }
}
