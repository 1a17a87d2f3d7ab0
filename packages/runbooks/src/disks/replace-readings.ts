import type { TranslatableMessage } from '@steward/contracts'
import {
  hasFullCopy,
  isBootPartition,
  membersOfPool,
  rootPoolOf,
  type DiskLayout,
  type PhysicalDisk,
  type Pool,
  type PoolMember,
} from '@steward/verdicts/disks'
import type * as z from 'zod'
import type { KnownDiskHealth, PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import { readBootLoader, type BootLoader } from './boot-loader.ts'
import { describeDisk, Serial } from './describe.ts'
import { readDiskUses } from './obstacles.ts'
import { hasDamagedData, isScanning, PoolInput, whyPoolIsBusy } from './pool-state.ts'
import { stableLinkOf } from './stable-link.ts'
import { isKnownToFail, targetOf, type Target } from './target.ts'

export const ReplaceInput = PoolInput.extend({
  old: Serial.describe('The serial number of the disk to replace, or its `name` among the members of the pool'),
  serial: Serial.describe('The serial number of the new disk, which must be empty'),
})
export type ReplaceInput = z.infer<typeof ReplaceInput>

export type BootPartitions = { efiMib: number; hasBiosPartition: boolean; loader: BootLoader | null }

export type ReplaceReadings = {
  obstacle: TranslatableMessage | null
  target: Target
  link: string | null
  /** `name` is the GUID of a missing disk, because its path can fail then (openzfs/zfs#1174). */
  member: { name: string; path: string; isPresent: boolean; hasOtherData: boolean } | null
  /** null if no disk of the same vdev shows it. */
  neededBytes: number | null
  boot: BootPartitions | null
  isScrubbing: boolean
  isDamaged: boolean
  isNewDiskFailing: boolean
  /** The names of the other members that are failing, if the one to replace is not. */
  failingOthers?: string
}

const mib = 1024 ** 2

/** A missing disk is recognised by the path that it had while the pool was healthy. */
export function serialOfMember(
  { device, path }: PoolMember,
  { disks }: DiskLayout,
  { histories }: KnownDiskHealth,
): string | null {
  if (device) return disks.find(({ id }) => id === device.disk)?.serial ?? null
  const [former, second] = [...histories].filter(([, { poolPath }]) => poolPath === path)
  return former && !second ? former[0] : null
}

const disksOfMembers = ({ disks }: DiskLayout, members: readonly PoolMember[]): PhysicalDisk[] =>
  disks.filter(({ id }) => members.some(({ device }) => device?.disk === id))

async function readBootPartitions(
  pve: PveReader,
  node: string,
  layout: DiskLayout,
  pool: Pool,
): Promise<BootPartitions | null> {
  const partitions = disksOfMembers(layout, membersOfPool(pool)).flatMap((disk) =>
    disk.partitions.filter(isBootPartition),
  )
  // Without a report, or on a node that was booted from another disk, two signs of a root pool have to do.
  const signs = [layout.root.isUnknown, pool.name === 'rpool', partitions.length > 0].filter(Boolean)
  if (rootPoolOf(layout) !== pool && signs.length < 2) return null
  // If the only disk that could boot has failed, no other shows its partitions.
  return {
    efiMib: Math.ceil((partitions.find(({ used }) => used === 'EFI')?.sizeBytes ?? 1024 * mib) / mib),
    hasBiosPartition: partitions.length === 0 || partitions.some(({ used }) => used === 'BIOS boot'),
    loader: await readBootLoader(pve, node, layout),
  }
}

/** The smallest member decides. A disk of the same size with the same partitions always fits. */
function neededBytesFor(
  layout: DiskLayout,
  members: readonly PoolMember[],
  boot: BootPartitions | null,
): number | null {
  const sizes = members.filter(hasFullCopy).flatMap((member) =>
    disksOfMembers(layout, [member]).map(({ partitions, sizeBytes }) => {
      const used = partitions.find(({ number }) => number === member.device?.partition)?.sizeBytes ?? sizeBytes
      const needed = used + (boot ? boot.efiMib + 2 : 10) * mib
      return boot && !partitions.some(isBootPartition) ? needed : Math.min(needed, sizeBytes)
    }),
  )
  return sizes.length === 0 ? null : Math.min(...sizes)
}

/** OpenZFS: spa.c, spa_vdev_attach */
export function whyPoolRefuses(input: PoolInput, found: Pool | undefined): TranslatableMessage | null {
  const { pool } = input
  if (found?.checkpoint) return say('zfs-replace.checkpoint', { pool })
  return found?.remove?.includes('in progress') ? say('zfs-replace.removing', { pool }) : whyPoolIsBusy(input, found)
}

export async function readReplacement(input: ReplaceInput, pve: PveReader): Promise<ReplaceReadings> {
  const { node, old, serial } = input
  const uses = await readDiskUses(pve, node)
  const { layout } = uses
  const health = await pve.disks.health(node)
  const pool = layout.pools.find(({ name }) => name === input.pool)
  const isOld = (member: PoolMember) => member.name === old || serialOfMember(member, layout, health) === old
  const vdev = pool?.vdevs.find(({ role, slots }) => (role === 'data' || role === 'logs') && slots.flat().some(isOld))
  const members = vdev?.slots.flat() ?? []
  const member = members.find(isOld)
  const spares = pool?.vdevs.flatMap(({ role, slots }) => (role === 'spares' ? slots.flat() : [])) ?? []
  const [oldDisk] = disksOfMembers(layout, member ? [member] : [])
  const boot = pool && vdev?.role === 'data' ? await readBootPartitions(pve, node, layout, pool) : null
  const target = targetOf(uses, serial)
  const dataPartitions =
    oldDisk?.partitions.filter((part) => !isBootPartition(part) && part.used !== 'ZFS reserved') ?? []
  const isFailing = (other: PoolMember) =>
    other.hasErrors || other.state !== 'ONLINE' || isKnownToFail(health, serialOfMember(other, layout, health) ?? '')
  const failing = member && !isFailing(member) ? members.filter(isFailing) : []
  const nameOf = (other: PoolMember) => disksOfMembers(layout, [other]).map(describeDisk)[0] ?? other.path
  return {
    ...(failing.length > 0 && { failingOthers: failing.map(nameOf).join(', ') }),
    obstacle: whyPoolRefuses(input, pool) ?? (member && spares.some(isOld) ? say('zfs-replace.spare', { old }) : null),
    target,
    link: target.disk && stableLinkOf(layout, target.disk),
    member: member
      ? {
          name: member.name,
          path: member.path,
          isPresent: oldDisk !== undefined,
          hasOtherData: dataPartitions.length > 1,
        }
      : null,
    neededBytes: neededBytesFor(layout, members, boot),
    boot,
    isScrubbing: isScanning(pool, 'scrub'),
    isDamaged: hasDamagedData(pool),
    isNewDiskFailing: isKnownToFail(health, serial),
  }
}
