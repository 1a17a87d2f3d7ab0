import type { GuestRow, NodeGuestUsage } from '@steward/contracts'
import { hasUncountedDisks, listOf, readingOf } from '@steward/diagnostics'
import { type PveApi, PveError } from '@steward/pve-client'
import { averageRrdPoints, type ConfigValues, type RrdPoint, rrdStepSec, type StorageConfig } from '@steward/pve-format'
import type { StateChange } from '../../data/store/tables/history.ts'
import { unixSeconds } from '../../runtime/clock.ts'
import { belongsToCurrentObject } from '../../clusters/guest-identities.ts'
import type { ClusterView } from '../../clusters/views.ts'
import type { HistoryDeps } from './read-history.ts'

type Span = keyof typeof rrdStepSec
type Unmeasured = ('memory' | 'disk')[]
type Series = { points: readonly RrdPoint[]; unmeasured: Unmeasured }
type Move = Pick<StateChange, 'at' | 'node' | 'beforeNode'>

/** Each guest costs one call, with a reply of up to half a megabyte. */
const maxGuests = 40
/** No span has more steps. */
const maxSteps = 500

/** What each guest has used of a node over time, from PVE's own charts, read with the user's ticket. */
export async function readGuestUsage(
  deps: HistoryDeps & { clusterView: Pick<ClusterView, 'diagnosis'> },
  api: PveApi,
  node: string,
  span: Span,
): Promise<NodeGuestUsage> {
  const { clusterView, clock } = deps
  const moves = await readMoves(deps, unixSeconds(clock) - maxSteps * rrdStepSec[span])
  const guests = clusterView.view
    .rows('guests')
    .filter(
      (guest) =>
        !guest.template && (guest.node === node || moves.get(guest.id)?.some(({ beforeNode }) => beforeNode === node)),
    )
    .toSorted((a, b) => (b.memory ?? 0) - (a.memory ?? 0))
  const inputs = clusterView.diagnosis.inputs()
  const storages = inputs ? listOf(inputs.storageConfig) : []
  const series = new Map<string, Series>()
  // One call at a time: a node has three workers for all its users.
  for (const guest of guests.slice(0, maxGuests)) {
    const points = await readPoints(api, node, guest, span)
    if (points === null) continue
    const { since } = clusterView.originOf(guest.id)
    const here = points.filter(
      ({ time }) => time >= since && nodeAt(time, guest.node, moves.get(guest.id) ?? []) === node,
    )
    const config = inputs && readingOf(inputs.guestConfigs, guest.id)?.values
    series.set(guest.id, {
      points: averageRrdPoints(here.flatMap(toUsage), rrdStepSec[span]),
      unmeasured: unmeasuredOf(guest.kind, config ?? {}, storages, here),
    })
  }
  return { ...toColumns(series), unread: guests.length - series.size, seesAll: clusterView.view.access.seesAll }
}

/** The migrations of each guest, oldest first. PVE's charts follow a guest, and do not say where it ran. */
async function readMoves({ store, cluster, clusterView }: HistoryDeps, since: number): Promise<Map<string, Move[]>> {
  const changes = await store.stateChanges(cluster, since)
  const moves = Map.groupBy(
    changes.filter(({ node, beforeNode }) => beforeNode !== null && node !== beforeNode),
    ({ subject }) => subject,
  )
  const subjects = await store.subjects(cluster, [...moves.keys()])
  return new Map(
    subjects
      .filter((subject) => subject.kind === 'guest' && belongsToCurrentObject(clusterView, subject))
      .map(({ id, subject }) => [subject, moves.get(id) ?? []]),
  )
}

export const nodeAt = (time: number, current: string, moves: readonly Move[]): string =>
  moves.find(({ at }) => at > time)?.beforeNode ?? current

/** null if this guest cannot be read. Other errors concern the node, and end the reading. */
async function readPoints(
  api: PveApi,
  node: string,
  { kind, vmid }: GuestRow,
  timeframe: Span,
): Promise<readonly RrdPoint[] | null> {
  try {
    return (await api.call(kind === 'qemu' ? 'qemuRrd' : 'lxcRrd', { node, vmid, timeframe, cf: 'AVERAGE' })).data
  } catch (error) {
    if (!(error instanceof PveError) || (error.kind !== 'forbidden' && !error.reason.startsWith('RRD error')))
      throw error
    // A new guest has no file yet.
    return error.reason.includes('No such file') ? [] : null
  }
}

/** PVE gives a guest's CPU as a share of its own cores. `mem` is what a VM reports, and `memhost` what it takes. */
export function toUsage({ time, cpu, maxcpu, mem, memhost, diskread, diskwrite }: RrdPoint): RrdPoint[] {
  if (maxcpu === undefined) return []
  // A stopped guest has only its limits. A running one may lack its disk counters.
  if (cpu === undefined) return [{ time, cpu: 0, memory: 0, disk: 0 }]
  return [
    {
      time,
      cpu: cpu * maxcpu,
      memory: memhost || mem,
      disk: diskread === undefined ? diskwrite : diskread + (diskwrite ?? 0),
    },
  ]
}

/**
 * PVE takes both figures from the guest's cgroup (pve-common: CGroup.pm).
 * `memhost` leaves out shared memory, which is what a VM with virtiofs gets.
 */
export function unmeasuredOf(
  kind: GuestRow['kind'],
  config: ConfigValues,
  storages: readonly Pick<StorageConfig, 'storage' | 'type' | 'path' | 'pool'>[],
  points: readonly RrdPoint[],
): Unmeasured {
  if (kind === 'qemu') {
    const hasVirtiofs = Object.keys(config).some((key) => key.startsWith('virtiofs'))
    return hasVirtiofs && points.some(({ memhost }) => memhost) ? ['memory'] : []
  }
  return hasUncountedDisks(config, storages) ? ['disk'] : []
}

function toColumns(series: ReadonlyMap<string, Series>): Pick<NodeGuestUsage, 'times' | 'guests'> {
  const times = [...new Set([...series.values()].flatMap(({ points }) => points).map(({ time }) => time))].toSorted(
    (a, b) => a - b,
  )
  const guests = [...series].map(([id, { points, unmeasured }]) => {
    const byTime = new Map(points.map((point) => [point.time, point]))
    const column = (key: string, digits: number) =>
      times.map((time) => {
        const value = byTime.get(time)?.[key]
        return value === undefined ? null : Number(value.toFixed(digits))
      })
    return { id, cpu: column('cpu', 4), memory: column('memory', 0), disk: column('disk', 0), unmeasured }
  })
  return { times, guests }
}
