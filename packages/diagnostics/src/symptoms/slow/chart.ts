import type { LocalizedText, SlownessChart } from '@steward/contracts'
import type { RrdPoint } from '@steward/pve-format'
import type { Metrics, SymptomFacts } from '../facts.ts'
import type { Cause } from '../result.ts'
import { localize } from '../text.ts'
import type { CheckId } from '../impacts.ts'
import { hasDiskCounters } from './disk.ts'
import {
  coresUsedOf,
  diskRateOf,
  measure,
  pointAt,
  pressureOf,
  pressures,
  recentPoints,
  waitsFor,
  type Load,
  type Resource,
} from './load.ts'

type Series = SlownessChart['series'][number]
type Found = Pick<Cause, 'id' | 'source'> & { check: CheckId }

const resources = ['memory', 'disk', 'cpu'] as const
const hundredfold = (share: number | undefined) => (share === undefined ? undefined : share * 100)

/** Without a cause, the chart shows the resource for which the guest has waited most. */
function resourceOf(found: Found | undefined, points: readonly RrdPoint[]): Resource {
  const peakOf = (resource: Resource) =>
    Math.max(0, ...points.map((point) => pressureOf(point, resource) ?? 0)) / pressures[resource].from
  const [worst = 'cpu'] = resources
    .filter((resource) => peakOf(resource) >= 1)
    .toSorted((a, b) => peakOf(b) - peakOf(a))
  return resources.find((resource) => found?.check === resource || found?.id === `${resource}-limit`) ?? worst
}

/** A guest that is held at its own maximum need not show any waiting, but its use is flat. */
const cappedUse: Partial<Record<Cause['id'], (load: Load) => number | undefined>> = {
  'disk-limit': diskRateOf,
  'cpu-limit': coresUsedOf,
  'cores-busy': coresUsedOf,
  'one-core-busy': coresUsedOf,
}

function episodeOf({ at, now, metrics }: SymptomFacts, resource: Resource, { id }: Found): SlownessChart['episode'] {
  const points = (metrics?.guest ?? []).filter(({ cpu }) => cpu !== undefined)
  const middle = at === undefined ? recentPoints(points, now).at(-1) : pointAt(metrics?.guest ?? [], at)
  if (!middle) return null
  const useOf = (load: Load) => cappedUse[id]?.(load) ?? 0
  const isSlow = (point: Load) =>
    waitsFor(middle, resource) ? waitsFor(point, resource) : Math.abs(useOf(point) / useOf(middle) - 1) <= 0.2
  if (!isSlow(middle)) return null
  const calmBefore = points.findLastIndex((point) => point.time < middle.time && !isSlow(point))
  const calmAfter = points.find((point) => point.time > middle.time && !isSlow(point))
  return { from: points[calmBefore + 1]?.time ?? middle.time, to: calmAfter?.time ?? null }
}

function usageOf(facts: SymptomFacts, resource: Resource): SlownessChart['usage'] {
  const { guest, load, nodeLoad, neighbors, topology } = measure(facts)
  const threads = nodeLoad['maxcpu']
  if (resource === 'memory' || !threads) return null
  const guests = [{ guest, load }, ...neighbors]
    .filter((other) => !other.guest.isHidden)
    .map((other) => {
      const cores = coresUsedOf(other.load)
      const value =
        resource === 'cpu'
          ? hundredfold(cores && cores / threads)
          : hasDiskCounters(other.guest, topology)
            ? diskRateOf(other.load)
            : null
      return { vmid: other.guest.vmid, name: other.guest.name, value: value ?? null }
    })
    .toSorted((a, b) => (b.value ?? 0) - (a.value ?? 0))
    .slice(0, 5)
  return resource === 'cpu'
    ? { label: localize('cpu-on-node', { node: guest.node }), unit: 'percent', guests }
    : { label: localize('disk-io-on-node', { node: guest.node }), unit: 'bytes-per-second', guests }
}

export function chartOf(facts: SymptomFacts, metrics: Metrics, found: Found | undefined): SlownessChart {
  const { guest, topology } = facts
  const resource = resourceOf(found, metrics.guest)
  const times = metrics.guest.map(({ time }) => time)
  const series = (
    label: LocalizedText,
    unit: Series['unit'],
    points: readonly RrdPoint[],
    valueOf: (load: Load) => number | undefined,
  ): Series => {
    const byTime = new Map(points.map((point) => [point.time, valueOf(point)?.toPrecision(4)]))
    return {
      label,
      unit,
      values: times.map((time) => (byTime.get(time) === undefined ? null : Number(byTime.get(time)))),
    }
  }
  const waiting = metrics.guest.some((point) => pressureOf(point, resource) !== undefined)
    ? series(localize(`guest-waits-for-${resource}`, { name: guest.name }), 'percent', metrics.guest, (load) =>
        pressureOf(load, resource),
      )
    : series(localize('io-delay-of-node', { node: guest.node }), 'percent', metrics.node, ({ iowait }) =>
        hundredfold(iowait),
      )
  const { guest: owner, points } = metrics.neighbors.find(
    (other) => other.guest.vmid === found?.source && other.points.length > 0,
  ) ?? { guest, points: metrics.guest }
  const use = {
    memory: () => series(localize('memory-used'), 'bytes', points, ({ mem }) => mem),
    disk: () =>
      series(
        localize('disk-io-of-guest', { name: owner.name }),
        'bytes-per-second',
        hasDiskCounters(owner, topology) ? points : [],
        diskRateOf,
      ),
    cpu: () =>
      series(localize('cpu-use-of-guest', { name: owner.name }), 'percent', points, ({ cpu }) => hundredfold(cpu)),
  }[resource]()
  return {
    timeframe: metrics.timeframe,
    times,
    series: [waiting, use],
    episode: found ? episodeOf(facts, resource, found) : null,
    usage: usageOf(facts, resource),
  }
}
