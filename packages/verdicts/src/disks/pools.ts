import { parseZfsVdevs, type ZfsMember, type ZfsPool, type ZfsPoolDetails, type ZfsVdev } from '@steward/pve-format'
import type { Carrier } from './carrier.ts'
import type { Device, DeviceLinks } from './devices.ts'

/** `device` is null for a disk that is missing or could not be traced. */
export type PoolMember = ZfsMember & { device: Device | null }

export type Pool = ZfsPool &
  Pick<ZfsPoolDetails, 'scan' | 'scrub' | 'errors' | 'checkpoint' | 'remove'> & {
    /** Empty if the pool's status could not be read. */
    vdevs: (Omit<ZfsVdev, 'slots'> & { slots: PoolMember[][] })[]
    carrier: Carrier
  }

/** ZFS still reads from a disk that it calls degraded. */
export const hasFullCopy = ({ state, isResilvering }: ZfsMember): boolean =>
  (state === 'ONLINE' || state === 'DEGRADED') && !isResilvering

export const membersOfPool = ({ vdevs }: Pick<Pool, 'vdevs'>): PoolMember[] =>
  vdevs.flatMap(({ slots }) => slots.flat())

export function poolOf({ children, ...pool }: ZfsPool & ZfsPoolDetails, find: (path: string) => Device | null): Pool {
  const withDevice = (member: ZfsMember): PoolMember => {
    // The name of a missing disk, such as /dev/sdb, may have passed to another one.
    const isGone = member.name !== member.path || member.state === 'UNAVAIL' || member.state === 'REMOVED'
    return { ...member, device: isGone && !member.path.startsWith('/dev/disk/by-id/') ? null : find(member.path) }
  }
  const vdevs = parseZfsVdevs({ children }).map((vdev) => ({
    ...vdev,
    slots: vdev.slots.map((slot) => slot.map(withDevice)),
  }))
  const working = vdevs
    .filter(({ role }) => role === 'data')
    .map(({ slots, parity }) => ({ parity, slots: slots.map((slot) => slot.filter(hasFullCopy)) }))
  const traced = working.filter(({ slots }) => slots.flat().every(({ device }) => device !== null))
  const sets = traced.map(({ slots, parity }) => ({
    parity,
    slots: slots.map((slot) => slot.flatMap(({ device }) => device?.disk ?? [])),
  }))
  return { ...pool, vdevs, carrier: { sets, isUnknown: sets.length === 0 || sets.length < working.length } }
}

const remotePath = /^\/dev\/(?:disk\/by-path\/(?:ip-|fc-|.*-(?:fc|iscsi)-)|mapper\/mpath|disk\/by-id\/dm-uuid-mpath-)/

/** The disks that come over iSCSI or Fibre Channel, where other systems can reach them too. */
export const remoteDisksOf = (links: DeviceLinks): string[] =>
  Object.entries(links).flatMap(([link, { disk }]) => (remotePath.test(link) ? disk : []))

export const isOnRemoteDisks = (pool: Pick<Pool, 'vdevs'>, links: DeviceLinks): boolean =>
  membersOfPool(pool).some(
    ({ path, device }) => remotePath.test(path) || remoteDisksOf(links).includes(device?.disk ?? ''),
  )
