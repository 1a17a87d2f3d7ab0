import type { PveReader, SpacePlace, SpaceUsage } from '../pve-reader.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'
import { formatSpace, fullShare, percent, safeShare, shareOf } from './limits.ts'
import { findThinPool, usedShareOf } from './thin-pool.ts'

/** `gain`: the bytes that the plan has promised. `endsSafe`: it has promised a usage that is no problem. */
export type UsageGoal = { before: SpaceUsage; gain: number; endsSafe: boolean }

/** With `poolSize`, the usage is that of the ZFS pool whose free space the place shares. */
type MeasuredPlace = SpacePlace & { poolSize: number | null }

async function measure(pve: PveReader, { poolSize, ...place }: MeasuredPlace): Promise<SpaceUsage | null> {
  const own = await pve.space.usage(place)
  return own && poolSize !== null ? { used: poolSize - own.free, free: own.free, total: poolSize } : own
}

function isReached({ before, gain, endsSafe }: UsageGoal, now: SpaceUsage): boolean {
  if (endsSafe) return shareOf(now) < safeShare
  // Guests write meanwhile, so half of the gain is enough, and a small one cannot be measured at all.
  const gained = Math.max(now.free - before.free, before.used - now.used)
  return shareOf(now) < fullShare && (gain < before.total / 100 || gained >= gain / 2)
}

export const usageStep = (place: MeasuredPlace, goal: UsageGoal): Step => ({
  id: 'usage',
  title: say('space.measure'),
  act: null,
  // ZFS and btrfs free blocks in the background.
  waitSec: 55,
  async verify(pve) {
    const now = await measure(pve, place)
    if (!now) return say('space.inactive')
    return isReached(goal, now) ? null : say('space.not-freed', { percent: percent(shareOf(now)) })
  },
  undo: 'nothing-to-undo',
})

/** With full metadata a thin pool is read-only, however much space its data has. */
export const metadataStep = (node: string, pool: string): Step => ({
  id: 'metadata',
  title: say('space.check-metadata', { pool }),
  act: null,
  async verify(pve) {
    const now = await findThinPool(pve, node, pool)
    if (!now?.isActive) return say('space.inactive')
    return usedShareOf(now.metadata) < fullShare ? null : say('space.metadata-full', { pool })
  },
  undo: 'nothing-to-undo',
})

/** The rules judge by PVE's statistics, which lag. Without this wait, the result would stand beside the old problem. */
export const statisticsStep = (place: MeasuredPlace, before: SpaceUsage): Step => ({
  id: 'statistics',
  title: say('space.statistics'),
  act: null,
  optional: true,
  waitSec: 45,
  async verify(pve) {
    const polled = (await pve.space.polledShare(place)) ?? 1
    if (polled < safeShare) return null
    const now = await pve.space.usage(place)
    return now && polled <= shareOf(now) + 0.01 ? null : say('space.statistics-late')
  },
  async remark(pve) {
    const now = await measure(pve, place)
    if (!now) return null
    const params = {
      before: percent(shareOf(before)),
      percent: percent(shareOf(now)),
      free: formatSpace(now.free),
    }
    return say(shareOf(now) < safeShare ? 'space.measured' : 'space.still-high', params)
  },
  undo: 'nothing-to-undo',
})
