import { disksOf, isOnRemoteDisks, membersOfPool, savedDiskLayout, type DiskLayout } from '@steward/verdicts/disks'
import { listChecks, warn } from '../../define-runbook.ts'
import { readSharing } from '../../disks/import-step.ts'
import { say } from '../../say.ts'
import { listNames } from '../../shared/list-names.ts'
import type { Context, Part } from '../context.ts'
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
      source.kind === 'pool' ? { ...source, hasLostLog: hadLogOnBootDisk(layout, source.name) } : source,
    )
    .toSorted((a, b) => (nameOfSource(a) < nameOfSource(b) ? -1 : 1))
}

async function mayBeShared({ saved, pve, node, isMember }: Context, name: string): Promise<boolean> {
  const layout = savedDiskLayout(saved)
  const pool = layout.pools.find((candidate) => candidate.name === name)
  if (!pool) return false
  if (isOnRemoteDisks(pool, layout.links)) return true
  if (!isMember) return false
  const disks = layout.disks.filter(({ id }) => membersOfPool(pool).some(({ device }) => device?.disk === id))
  const { histories } = await pve.disks.health(node)
  const { shared, unchecked } = await readSharing(pve, node, { layout, histories }, disks)
  return shared !== null || unchecked !== null
}

/** Marks the pools whose import must not be forced. */
export async function readSharedPools(context: Context, mounts: readonly MountPlan[]): Promise<Part<MountPlan[]>> {
  const plan: MountPlan[] = []
  for (const mount of mounts)
    plan.push(mount.kind === 'pool' && (await mayBeShared(context, mount.name)) ? { ...mount, isShared: true } : mount)
  const names = listNames(plan.filter(({ isShared }) => isShared).map(nameOfSource))
  return { plan, checks: listChecks(names !== '' && warn('shared-pools', say('rebuild.shared-pools', { names }))) }
}
