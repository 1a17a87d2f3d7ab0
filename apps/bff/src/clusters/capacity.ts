import { getHeapStatistics } from 'node:v8'
import type { CapacityOverload } from '@steward/diagnostics'
import { AppError } from '../runtime/app-error.ts'

/** The most that one server supports (docs/running.md). */
const limits = { clusters: 50, guests: 20_000 }
/** The heap that is needed, with room for a scrape and for the garbage between two collections. */
const heapMibOf = { server: 64, cluster: 3, guest: 0.02 }

export type ServerLoad = { clusters: number; guests: number; heapMib: number }

/** The subset of `Cluster` that is needed here. */
type Counted = { record: { reading: string | null }; guestCount(): number }

const heapMib = Math.floor(getHeapStatistics().heap_size_limit / 1024 ** 2)

/** The server's current load. A connection whose setup was not finished reads nothing, and does not count. */
export function serverLoadOf(all: readonly Counted[]): ServerLoad {
  const connected = all.filter(({ record }) => record.reading !== null)
  return {
    clusters: connected.length,
    guests: connected.reduce((sum, cluster) => sum + cluster.guestCount(), 0),
    heapMib,
  }
}

/** The limit that this load exceeds; null if there is none. Too little memory comes first, because it ends in a crash. */
export function findCapacityOverload(load: ServerLoad): CapacityOverload | null {
  const needed = heapMibOf.server + load.clusters * heapMibOf.cluster + load.guests * heapMibOf.guest
  // Rounded up, so that the advice does not change with each new guest.
  if (needed > load.heapMib) return { of: 'heap', value: Math.ceil(needed / 64) * 64, max: load.heapMib }
  for (const kind of ['clusters', 'guests'] as const)
    if (load[kind] > limits[kind]) return { of: kind, value: load[kind], max: limits[kind] }
  return null
}

/** Throws if one more cluster would exceed a limit. Its size is unknown until it is read, so it counts as one guest. */
export function assertRoomForCluster(load: ServerLoad): void {
  const overload = findCapacityOverload({ ...load, clusters: load.clusters + 1, guests: load.guests + 1 })
  if (overload === null) return
  const { of, value, max } = overload
  const message =
    of === 'heap'
      ? `Another cluster needs a heap of ${value} MiB, and Steward has ${max} MiB. Give it more memory, or raise STEWARD_HEAP_MIB.`
      : `One server supports ${max} ${of}, and has reached that limit. Connect this cluster to another Steward.`
  throw new AppError('limit-reached', message, { reason: { key: `limit-${of}`, params: { needed: value, max } } })
}
