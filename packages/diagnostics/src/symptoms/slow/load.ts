import type { GuestRow, LocalizedText } from '@steward/contracts'
import { formatDisplaySize, type RrdPoint } from '@steward/pve-format'
import type { NeighborMetrics, SymptomFacts } from '../facts.ts'
import { text, localize } from '../text.ts'

/** Values by their names in PVE's charts. */
export type Load = Readonly<Record<string, number | undefined>>

/** The share of time, in percent, from which waiting is worth naming. */
export const pressures = {
  memory: { key: 'pressurememoryfull', from: 2 },
  disk: { key: 'pressureiofull', from: 10 },
  cpu: { key: 'pressurecpusome', from: 20 },
} as const
export type Resource = keyof typeof pressures

/** A limit or a capacity counts as reached from this share. */
export const saturated = 0.9

export const pressureOf = (load: Load, resource: Resource): number | undefined => load[pressures[resource].key]
export const waitsFor = (load: Load, resource: Resource): boolean =>
  (pressureOf(load, resource) ?? 0) >= pressures[resource].from

export const diskRateOf = ({ diskread, diskwrite }: Load): number | undefined =>
  diskread === undefined && diskwrite === undefined ? undefined : (diskread ?? 0) + (diskwrite ?? 0)
export const coresUsedOf = ({ cpu, maxcpu }: Load): number | undefined =>
  cpu === undefined || maxcpu === undefined ? undefined : cpu * maxcpu

export const notMeasured = localize('not-measured')
export const percentText = (percent: number | undefined): LocalizedText =>
  percent === undefined ? notMeasured : text(`${Math.round(percent)} %`)

export const loadLines = (load: Load, ...keys: string[]): string[] =>
  keys.flatMap((key) =>
    load[key] === undefined
      ? []
      : `${key}: ${load[key] > 1024 ? formatDisplaySize(load[key]) : Number(load[key].toFixed(2))}`,
  )

export const stepOf = (points: readonly RrdPoint[]): number =>
  points[1] && points[0] ? points[1].time - points[0].time : 60

export function pointAt(points: readonly RrdPoint[], time: number): RrdPoint | undefined {
  const step = stepOf(points)
  return points.find((point) => Math.abs(point.time - time) <= step / 2)
}

export const recentPoints = (points: readonly RrdPoint[], now: number): RrdPoint[] =>
  points.filter(({ time, cpu }) => cpu !== undefined && time > now - 300).slice(-2)

const liveLoadOf = (row: GuestRow): Load => ({
  cpu: row.cpu ?? undefined,
  diskread: row.diskRead ?? undefined,
  diskwrite: row.diskWrite ?? undefined,
  netin: row.netIn ?? undefined,
  netout: row.netOut ?? undefined,
})

/**
 * The present load is what has lasted for a minute and still lasts: the charts' value, unless the live one is clearly
 * lower. So a spike is no cause, and a repair shows within seconds.
 */
function loadOf({ at, now }: SymptomFacts, points: readonly RrdPoint[], live: Load): Load {
  if (at !== undefined) return pointAt(points, at) ?? {}
  const recent = recentPoints(points, now)
  const load: Record<string, number | undefined> = { ...recent.at(-1) }
  for (const [key, value] of Object.entries(live)) {
    const charted = Math.max(...recent.flatMap((point) => point[key] ?? []))
    // The rates in a guest's row are rounded to one digit.
    if (value !== undefined && charted >= 0) load[key] = value < charted * 0.65 ? value : charted
  }
  return load
}

export type SlowFacts = SymptomFacts & {
  load: Load
  nodeLoad: Load
  neighbors: readonly (NeighborMetrics & { load: Load })[]
}

export function measure(facts: SymptomFacts): SlowFacts {
  const { metrics, row, at } = facts
  const status = facts.later?.status ?? facts.status
  const live = {
    ...liveLoadOf(row),
    ...Object.fromEntries(Object.values(pressures).map(({ key }) => [key, status?.[key]])),
  }
  const sizes = at === undefined && status ? { mem: status.mem, maxmem: status.maxmem } : {}
  return {
    ...facts,
    load: { ...loadOf(facts, metrics?.guest ?? [], live), ...sizes },
    nodeLoad: loadOf(facts, metrics?.node ?? [], {}),
    neighbors: (metrics?.neighbors ?? []).map((other) => ({
      ...other,
      load:
        at === undefined && other.points.length === 0
          ? { ...liveLoadOf(other.row), maxcpu: other.row.cpuMax ?? undefined }
          : loadOf(facts, other.points, liveLoadOf(other.row)),
    })),
  }
}

export type DriveLoad = Record<'readBytes' | 'writeBytes' | 'reads' | 'writes', number> & {
  latencyMs: number | undefined
}

/** A drive's rates per second between the two samples. The latency of a few quick requests says nothing. */
export function driveLoadOf({ status, later }: SymptomFacts, key: string): DriveLoad | undefined {
  const [before, after] = [status?.blockstat?.[key], later?.status.blockstat?.[key]]
  if (!later || !before || !after) return undefined
  const growth = (...names: string[]) =>
    names.reduce((sum, name) => sum + Number(after[name] ?? 0) - Number(before[name] ?? 0), 0)
  const requests = growth('rd_operations', 'wr_operations', 'flush_operations')
  const waitedMs = growth('rd_total_time_ns', 'wr_total_time_ns', 'flush_total_time_ns') / 1e6
  return {
    readBytes: growth('rd_bytes') / later.afterSec,
    writeBytes: growth('wr_bytes') / later.afterSec,
    reads: growth('rd_operations') / later.afterSec,
    writes: growth('wr_operations') / later.afterSec,
    latencyMs: requests >= 100 || (requests >= 10 && waitedMs > later.afterSec * 500) ? waitedMs / requests : undefined,
  }
}

/** Whether the charts of other guests could explain anything. */
export function waitsForNeighbors(facts: SymptomFacts): boolean {
  const { load, nodeLoad } = measure(facts)
  return (
    waitsFor(load, 'disk') ||
    waitsFor(load, 'cpu') ||
    (nodeLoad['iowait'] ?? 0) >= 0.1 ||
    (nodeLoad['cpu'] ?? 0) >= saturated
  )
}
