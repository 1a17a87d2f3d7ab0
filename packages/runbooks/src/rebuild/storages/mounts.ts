import { disksOf, isOnRemoteDisks, savedDiskLayout, type DiskLayout } from '@steward/verdicts/disks'
import type { Context } from '../context.ts'
import type { StoragePlan } from './read.ts'
import { nameOfSource, poolsIn, type Source } from './sources.ts'

/** `isOptional`: no storage or guest needs it. `isShared`: another system may have imported the pool. */
export type MountPlan = Source & { isOptional?: boolean; hasLostLog?: boolean; isShared?: true }

/** A log on another disk may only be unplugged, and still hold the last writes. */
export function hadLogOnBootDisk({ pools, root }: DiskLayout, pool: string): boolean {
  const logs = pools.find(({ name }) => name === pool)?.vdevs.filter(({ role }) => role === 'logs') ?? []
  return logs.some(({ slots }) => slots.flat().every(({ device }) => device && disksOf(root).includes(device.disk)))
}

/** The pools and file systems to attach. One that lies below another comes after it. */
export function planMounts(
  { saved }: Context,
  storages: readonly StoragePlan[],
  ofGuests: readonly Source[],
): MountPlan[] {
  const layout = savedDiskLayout(saved)
  const isShared = (name: string) =>
    layout.pools.some((pool) => pool.name === name && isOnRemoteDisks(pool, layout.links))
  const all: MountPlan[] = [
    // A pool without a storage may hold the node's own files, and no former file would remind the user of it.
    ...poolsIn(saved)
      .filter((pool) => !storages.some(({ source }) => nameOfSource(source) === nameOfSource(pool)))
      .map((pool) => ({ ...pool, isOptional: true })),
    ...storages.flatMap(({ source, isUsable }) => (isUsable ? source : [])),
    ...ofGuests,
  ]
  return [...new Map(all.map((source) => [`${source.kind} ${nameOfSource(source)}`, source])).values()]
    .map((source) =>
      source.kind === 'pool'
        ? {
            ...source,
            hasLostLog: hadLogOnBootDisk(layout, source.name),
            ...(isShared(source.name) && { isShared: true as const }),
          }
        : source,
    )
    .toSorted((a, b) => (nameOfSource(a) < nameOfSource(b) ? -1 : 1))
}
