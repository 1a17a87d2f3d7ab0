import type { ObservedSince, ZfsPoolStatus } from '@steward/diagnostics'
import { parseZfsScan } from '@steward/pve-format'
import { membersOfPool, physicalDisksOf, type DiskHistory } from '@steward/verdicts/disks'
import { daySec } from '../../runtime/clock.ts'
import type { ReadingStore } from '../../pve/readers/reading-store.ts'

type Readings = Pick<ReadingStore, 'nodeDisks' | 'nodeZfs' | 'nodeLayout'>

const keptSec = 365 * daySec
const maxCounts = 40

function withCount(
  counts: DiskHistory['badSectors'],
  count: number | null | undefined,
  until: number,
): DiskHistory['badSectors'] {
  if (typeof count !== 'number') return counts
  return [...(counts.at(-1)?.count === count ? counts.slice(0, -1) : counts), { count, until }].slice(-maxCounts)
}

function withMembership(history: DiskHistory, { name, devices }: ZfsPoolStatus, at: number): DiskHistory {
  if (!devices?.length) return history
  const member = devices.find((device) => (device.formerPath ?? device.name) === history.poolPath)
  if (member) return { ...history, hasPoolErrors: member.errors > 0 || /^(?:FAULTED|DEGRADED)$/.test(member.state) }
  const { pool: _pool, hasPoolErrors, ...rest } = history
  return hasPoolErrors ? { ...rest, replaced: { pool: name, at } } : rest
}

function observeHistories(
  before: ObservedSince['disks'],
  { nodeDisks, nodeLayout, nodeZfs }: Readings,
  now: number,
): Map<string, DiskHistory> {
  const disks = new Map([...(before ?? [])].filter(([, { lastSeenAt }]) => now - lastSeenAt < keptSec))
  const historyOf = (key: string, at: number): DiskHistory => ({
    firstSeenAt: at,
    badSectors: [],
    ...disks.get(key),
    lastSeenAt: at,
  })
  for (const [node, { value, readAt }] of nodeDisks.read)
    for (const serial of physicalDisksOf(value).flatMap((disk) => disk.serial ?? [])) {
      const history = historyOf(`${node}/${serial}`, readAt)
      const count = value.find((disk) => disk.serial === serial)?.badSectors
      disks.set(`${node}/${serial}`, { ...history, badSectors: withCount(history.badSectors, count, readAt) })
    }
  for (const [node, { value, readAt }] of nodeLayout.read)
    for (const serial of value.disks.flatMap((disk) => disk.serial ?? [])) {
      const [found] = value.pools.flatMap((pool) =>
        membersOfPool(pool).flatMap(({ device, path }) =>
          device?.disk === serial ? { pool: pool.name, poolPath: path } : [],
        ),
      )
      const history = historyOf(`${node}/${serial}`, readAt)
      disks.set(`${node}/${serial}`, { ...history, ...found })
    }
  for (const [key, history] of disks) {
    const reading = nodeZfs.read.get(key.split('/')[0] ?? '')
    const pool = reading?.value.find(({ name }) => name === history.pool)
    if (reading && pool) disks.set(key, withMembership(history, pool, reading.readAt))
  }
  return disks
}

/** ZFS forgets a scrub when the next scrub or resilver begins, and does not say how old a pool is. */
function observeScrubs(before: ObservedSince['unscrubbedSince'], { nodeZfs }: Readings): Map<string, number> {
  const since = new Map([...(before ?? [])].filter(([key]) => !nodeZfs.read.has(key.split('/')[0] ?? '')))
  for (const [node, { value, readAt }] of nodeZfs.read)
    for (const pool of value) {
      const scan = parseZfsScan(pool.scan)
      const last = scan === 'never' ? null : scan
      const scrubbedAt = last?.kind === 'scrub' && last.state === 'finished' ? last.at : null
      since.set(`${node}/${pool.name}`, scrubbedAt ?? before?.get(`${node}/${pool.name}`) ?? last?.at ?? readAt)
    }
  return since
}

/** The readings that the histories in each map are up to date with. */
const versions = new WeakMap<object, string>()

/** Adds the newest readings of disks and pools. Returns the same object if there are none. */
export function observeDisks(before: ObservedSince, readings: Readings, now: number): ObservedSince {
  const version = [readings.nodeDisks, readings.nodeZfs, readings.nodeLayout]
    .map((set) => `${set.version} ${set.read.values().next().value?.readAt}`)
    .join()
  if (before.disks && versions.get(before.disks) === version) return before
  const disks = observeHistories(before.disks, readings, now)
  versions.set(disks, version)
  return { ...before, disks, unscrubbedSince: observeScrubs(before.unscrubbedSince, readings) }
}
