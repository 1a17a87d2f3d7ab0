import type { TranslatableMessage } from '@steward/contracts'
import {
  contentsOf,
  disksOf,
  membersOfPool,
  type Carrier,
  type DiskLayout,
  type PhysicalDisk,
} from '@steward/verdicts/disks'
import type { DiskGuest, KnownDiskHealth, PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import { shortName } from './describe.ts'
import { mayCarryStackedDevice, readGuestClaims, type GuestClaim } from './guest-claims.ts'
import { readLayout } from '../shared/node/disk-layout.ts'

export type DiskUses = {
  layout: DiskLayout
  guests: readonly DiskGuest[]
  claims: readonly GuestClaim[]
  histories: KnownDiskHealth['histories']
}

export async function readDiskUses(pve: PveReader, node: string, known?: DiskLayout): Promise<DiskUses> {
  const guests = await pve.disks.guests(node)
  const layout = known ?? (await readLayout(pve, node))
  const { histories } = await pve.disks.health(node)
  return { layout, guests, histories, claims: await readGuestClaims(pve, node, layout, guests) }
}

export const hasContent = (disk: PhysicalDisk, kind: RegExp): boolean =>
  contentsOf(disk).some(({ used }) => kind.test(used ?? ''))

export function guestUseOf({ claims, guests }: DiskUses, found: PhysicalDisk): TranslatableMessage | null {
  const disk = shortName(found)
  const claim = claims.find((candidate) => candidate.disk === found.id)
  if (!claim) return guests.some(({ config }) => config === null) ? say('disks.guests-unread', { disk }) : null
  if (claim.name === null) return say('disks.of-other-guest', { disk })
  return say(claim.isCertain ? 'disks.of-guest' : 'disks.maybe-of-guest', {
    disk,
    name: claim.name,
    key: claim.through,
  })
}

/** What the node itself does with a disk. */
export function nodeUseOf(layout: DiskLayout, found: PhysicalDisk): TranslatableMessage | null {
  const disk = shortName(found)
  const isOnIt = ({ carrier }: { carrier: Carrier }) => disksOf(carrier).includes(found.id)
  const pool = layout.pools.find((candidate) =>
    membersOfPool(candidate).some(({ device }) => device?.disk === found.id),
  )
  if (pool) {
    const isIdle = !isOnIt({ carrier: layout.root }) && !layout.storages.some((storage) => storage.pool === pool.name)
    return say('disks.of-pool', { disk, pool: pool.name, ...(isIdle && { context: 'idle' }) })
  }
  const storage = layout.storages.find(isOnIt)
  if (storage) return say('disks.of-storage', { disk, storage: storage.id })
  // An empty group on one disk is what a failed creation leaves behind.
  const group = layout.groups
    .filter(isOnIt)
    .find(
      ({ freeBytes, sizeBytes, carrier }) => freeBytes < sizeBytes || carrier.isUnknown || disksOf(carrier).length > 1,
    )
  if (group) return say('disks.of-group', { disk, group: group.name })
  const mounted = layout.disks.flatMap(contentsOf).filter(({ isMounted }) => isMounted)
  // Only one disk of a Btrfs is listed as mounted.
  const isMounted = mounted.some(
    (part) => part.disk === found.id || (part.used === 'btrfs' && hasContent(found, /^btrfs$/)),
  )
  // proxmox-boot-tool keeps its partitions unmounted, and they may be on a disk of their own.
  const bootDisks =
    layout.report?.boot?.partitions.map(({ uuid }) => layout.links[`/dev/disk/by-uuid/${uuid}`]?.disk) ?? []
  const isBootedFrom = bootDisks.includes(found.id) && !disksOf(layout.root).some((id) => bootDisks.includes(id))
  const isHeld = found.isCeph || hasContent(found, /^(?:Device Mapper|mpath_member|ceph_bluestore)$/)
  if (isBootedFrom) return say('disks.boots', { disk })
  if (isMounted || isHeld) return say('disks.in-use', { disk })
  const isExpected = layout.report?.fstabDisks.includes(found.id) || layout.mounts.some(isOnIt)
  return isExpected && found.used !== null ? say('disks.to-be-mounted', { disk }) : null
}

const contentOfType: Readonly<Record<string, RegExp>> = {
  zfspool: /^(?:ZFS|zfs_member|crypto_LUKS)$/,
  lvm: /^(?:LVM|linux_raid_member|crypto_LUKS)/,
  lvmthin: /^(?:LVM|linux_raid_member|crypto_LUKS)/,
  dir: /^(?:ext\d|xfs|btrfs|linux_raid_member|crypto_LUKS)$/,
  btrfs: /^btrfs$/,
}

/** A pool that is not imported or a file system that is not mounted looks like leftovers. */
function possibleUseOf({ layout, histories }: DiskUses, found: PhysicalDisk): TranslatableMessage | null {
  const { pools } = layout
  const { pool, replaced } = histories.get(found.id) ?? {}
  const isLabelled = hasContent(found, /^(?:ZFS|zfs_member)$/)
  if (
    isLabelled &&
    pool !== undefined &&
    layout.storages.some((storage) => storage.pool === pool && storage.carrier.isUnknown)
  )
    return say('disks.of-missing-pool', { disk: shortName(found), pool })
  // `local` is untraced whenever the root is, but does not wait for a disk. No pool waits for one that was replaced.
  const storages = layout.storages.filter(
    (storage) => storage.id !== 'local' && !(replaced && pool === undefined && storage.pool !== undefined),
  )
  const owner = [...pools.map(({ name, carrier }) => ({ id: name, type: 'zfspool', carrier })), ...storages].find(
    ({ type, carrier }) => {
      const content = contentOfType[type]
      return carrier.isUnknown && content && hasContent(found, content)
    },
  )
  // PVE does not list the disks below a RAID array or an encrypted volume as mounted.
  const stacked = layout.report?.mounts?.find(
    ({ path, source }) =>
      /^\/dev\/(?:md|mapper\/)/.test(source) &&
      layout.mounts.findLast((mount) => mount.path === path)?.carrier.isUnknown,
  )
  const user = owner?.id ?? (mayCarryStackedDevice(found) ? stacked?.path : undefined)
  return user === undefined ? null : say('disks.maybe-of-storage', { disk: shortName(found), storage: user })
}

/** Why a disk may not be overwritten, or null. The page, the plans and the guards all ask here. */
export const obstacleOf = (uses: DiskUses, disk: PhysicalDisk): TranslatableMessage | null =>
  nodeUseOf(uses.layout, disk) ?? guestUseOf(uses, disk) ?? possibleUseOf(uses, disk)
