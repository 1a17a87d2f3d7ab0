import { limitDisk, moveDisk, openConsole, showDisks } from '@steward/causes/repairs'
import { ruleTraitsOf, type LocalizedText } from '@steward/contracts'
import { isDataDisk, isZfsStorage, parseDisks, type Disk, type StorageConfig } from '@steward/pve-format'
import type { Topology, TopologyGuest } from '@steward/verdicts/dependencies'
import { busyBytesPerSec, hasUncountedDisks } from '../../helpers/disk-load.ts'
import { cause, diagnoseOther, failed, notChecked, ok, repairsFor, type Cause, type Outcome } from '../result.ts'
import { formatRate, mib, nameOf, localize } from '../text.ts'
import {
  diskRateOf,
  driveLoadOf,
  loadLines,
  notMeasured,
  pointAt,
  pressureOf,
  waitsFor,
  type SlowFacts,
} from './load.ts'
import { findCopyingTask } from './tasks.ts'

/** Slow for a hard disk or a share, and so for anything. With pressure as a second sign, an SSD's limit applies. */
const [slowMs, slowSsdMs] = [100, 20]

const disksOf = ({ config }: TopologyGuest): Disk[] => parseDisks(config ?? {}).filter(isDataDisk)
export const storagesOf = (guest: TopologyGuest, { storages }: Topology): StorageConfig[] =>
  storages.filter(({ storage }) => disksOf(guest).some((disk) => disk.storage === storage))

export const hasDiskCounters = (guest: TopologyGuest, topology: Topology): boolean =>
  guest.kind === 'qemu' || !hasUncountedDisks(guest.config ?? {}, topology.storages)

function taskCause(facts: SlowFacts, waiting: LocalizedText): Cause | null {
  const task = findCopyingTask(facts)
  if (!task) return null
  const { type, ...more } = task
  return type === 'vzdump'
    ? cause('backup-running', 'likely', { waiting }, more)
    : cause('task-running', 'likely', { task: type, waiting }, more)
}

function neighborCause(
  { guest, load, neighbors, topology, metrics }: SlowFacts,
  waiting: LocalizedText,
  slowStorage: string | undefined,
): Cause | null {
  const isLocal = (owner: TopologyGuest) => storagesOf(owner, topology).some(({ server }) => !server)
  const slowDisks = disksOf(guest).filter(({ storage }) => slowStorage === undefined || storage === slowStorage)
  const [top] = neighbors
    .map((other) => ({
      ...other,
      rate: diskRateOf(other.load) ?? 0,
      shared: disksOf(other.guest).filter(({ storage }) => slowDisks.some((own) => own.storage === storage)),
    }))
    // Two local storages are often on the same disk.
    .filter((other) => other.shared.length > 0 || (isLocal(guest) && isLocal(other.guest)))
    .filter(({ rate }) => rate >= Math.max(busyBytesPerSec, 2 * (diskRateOf(load) ?? 0)))
    .toSorted((a, b) => b.rate - a.rate)
  if (!top) return null
  const { guest: other, rate, shared, points } = top
  const calm = (metrics?.guest ?? []).filter(
    (point) => pressureOf(point, 'disk') !== undefined && !waitsFor(point, 'disk'),
  )
  const alsoBusy = calm.filter(({ time }) => (diskRateOf(pointAt(points, time) ?? {}) ?? 0) > rate / 2)
  const risesTogether = points.length > 0 && alsoBusy.length * 2 < calm.length
  if (!risesTogether && shared.length === 0) return null
  const [disk] = (shared.length > 0 ? shared : disksOf(other)).toSorted((a, b) => (b.size ?? 0) - (a.size ?? 0))
  const limit =
    other.kind === 'qemu' && disk && !other.isHidden
      ? limitDisk(other.vmid, other.name, disk.key, Math.ceil((rate / mib) * 0.035) * 10)
      : []
  const values = { other: nameOf(other), waiting, rate: other.isHidden ? localize('high') : formatRate(rate) }
  const strength = risesTogether && shared.length > 0 ? 'certain' : 'likely'
  return cause('neighbor-disk-load', strength, values, {
    repairs: [...limit, ...diagnoseOther(other)],
    source: other.vmid,
  })
}

function storageCause(
  { guest, topology, scanningPools, problems, at }: SlowFacts,
  waiting: LocalizedText,
): Cause | null {
  if (at !== undefined) return null
  const storages = storagesOf(guest, topology)
  const pools = storages.flatMap(({ type, pool }) => (isZfsStorage(type) ? String(pool).replace(/\/.*/, '') : []))
  const repairs = repairsFor(guest, [showDisks])
  const pool = scanningPools?.find((name) => pools.includes(name))
  if (pool) return cause('pool-scanning', 'likely', { pool, waiting }, { repairs })
  const problem = problems?.find(({ rule, params }) => {
    const { slows } = ruleTraitsOf(rule)
    return slows === 'pool' ? pools.includes(String(params['pool'])) : slows && storages.some(({ server }) => !server)
  })
  return problem
    ? cause('storage-unhealthy', 'likely', { node: guest.node, waiting }, { evidence: [problem.rule], repairs })
    : null
}

/** Right after Steward's start, a busy neighbor has no rate yet, and would leave the blame to the storage. */
const knowsNeighbors = ({ metrics, neighbors }: SlowFacts): boolean =>
  metrics !== undefined &&
  neighbors.every(({ guest, load }) => (diskRateOf(load) ?? Infinity) < (guest.config ? Infinity : busyBytesPerSec))

/** Pressure alone never blames a disk: some QEMU releases report it for an idle one. */
export function checkDisk(facts: SlowFacts): Outcome {
  const { guest, load, nodeLoad, topology } = facts
  const [slowest] = disksOf(guest)
    .flatMap(({ key, storage }) => {
      const ms = driveLoadOf(facts, key)?.latencyMs
      return ms === undefined ? [] : { storage: storage ?? key, ms: Math.round(ms) }
    })
    .toSorted((a, b) => b.ms - a.ms)
  const [pressure, delay] = [pressureOf(load, 'disk'), nodeLoad['iowait']]
  const rate = hasDiskCounters(guest, topology) ? diskRateOf(load) : undefined
  const hasPressure = pressure === undefined ? (delay ?? 0) >= 0.1 : waitsFor(load, 'disk')
  const percent = Math.round(pressure ?? (delay ?? 0) * 100)
  const waiting = slowest
    ? localize('ms-per-request', { ms: slowest.ms })
    : pressure === undefined
      ? localize('io-delay', { percent })
      : localize('share-of-time', { percent })
  if (!slowest && pressure === undefined && delay === undefined) return notChecked(notMeasured)
  const limitMs = hasPressure ? slowSsdMs : slowMs
  // Samples of one load differ this much, so a value just below the limit must not pass for a repair's success.
  if (slowest && slowest.ms < limitMs && slowest.ms >= limitMs / 2) return notChecked(waiting)
  if (slowest ? slowest.ms < limitMs : !hasPressure)
    return ok(slowest || pressure === undefined ? waiting : localize('waits-percent', { percent }))
  if (!slowest && guest.kind === 'qemu' && rate === 0) return ok(localize('idle'))
  const repairs = repairsFor(guest, [moveDisk, openConsole])
  const found =
    taskCause(facts, waiting) ??
    neighborCause(facts, waiting, slowest?.storage) ??
    storageCause(facts, waiting) ??
    (rate !== undefined && rate >= 2 * busyBytesPerSec
      ? cause('own-disk-load', 'likely', { waiting, rate: formatRate(rate) }, { repairs: repairs.toReversed() })
      : slowest &&
        knowsNeighbors(facts) &&
        cause('storage-slow', 'likely', { storage: slowest.storage, waiting }, { repairs }))
  const result = slowest || pressure === undefined ? waiting : localize('waits-percent', { percent })
  if (!found) return guest.kind === 'qemu' && !slowest ? notChecked(result) : failed(result)
  return failed(result, {
    ...found,
    evidence: [...found.evidence, ...loadLines(load, 'pressureiofull', 'diskread', 'diskwrite')],
  })
}
