import type { FindingRow } from '@steward/contracts'
import type { Temperature } from '@steward/runbooks'
import { reachOf } from '@steward/verdicts'
import {
  historyKeyOf,
  type OpenedProblem,
  type HistoryStore,
  type HistoryMeasurement,
  type PollingPeriod,
  type TrackedObject,
  type ObjectChange,
} from '../../data/store/tables/history.ts'
import { hourSec, unixSeconds, type Clock } from '../../runtime/clock.ts'
import { createClockJumpDetector } from '../../runtime/clock-jump-detector.ts'
import type { Log } from '../../runtime/log.ts'
import type { Cluster } from '../../clusters/cluster.ts'
import { createMetricsStripper } from '../../clusters/rows-without-metrics.ts'
import type { ClusterPoller } from '../../pve/readers/cluster-poller.ts'
import { maxReadingGapSec } from './availability.ts'
import {
  selectTemperatureSensors,
  measureGuestFileSystems,
  measureContainerDisks,
  measureDiskTemperatures,
  measureStorageUsage,
} from './measure.ts'
import { areObjectStatesSettled, storageHistoryId, trackObjectStates } from './track-objects.ts'
import type { OnClusterRemoved } from '../../runtime/cluster-removal.ts'

export type HistoryRecorder = {
  /** Records changes in the background. */
  round(): void
  /** Removes expired records, once a day. */
  sweep(now: number): Promise<void>
  settled(): Promise<void>
}

type Deps = {
  clock: Clock
  onClusterRemoved: OnClusterRemoved
  log: Log
  store: HistoryStore
  clusters: () => readonly Cluster[]
  /** Temperatures of a node's processors and boards, if its shell can be used. */
  temperatures: (cluster: string, node: string) => Promise<readonly Temperature[]>
}

/** The in-memory recording state of one cluster. */
type Known = {
  subjects: ReadonlyMap<string, TrackedObject>
  /** The reused VMIDs whose former guests have been closed. */
  reused?: ReadonlyMap<string, number>
  steadyOf: ReturnType<typeof createMetricsStripper>
  /** The lists that the subjects were compared with, if time alone cannot change the result. */
  settledOn: readonly unknown[] | null
  /** Problems that have not ended yet. */
  problems: ReadonlySet<string>
  watch: PollingPeriod | null
  savedMs: number
  /** The time of the last saved reading of each kind. */
  hour: number
  quarter: number
  agentsAt: number
  disksAt: number
}

/** Readings older than this are too stale to record. */
const freshSec = 90
const saveMs = 60_000
const keptSec = 366 * 86_400
const sweepEveryMs = 24 * 3600 * 1000
const quarterSec = 6 * hourSec

export function createHistoryRecorder(deps: Deps): HistoryRecorder {
  const { clock, log, store, clusters, temperatures } = deps
  deps.onClusterRemoved((cluster) => store.forget(cluster))
  const known = new Map<string, Known>()
  const inFlight = new Map<string, Promise<void>>()
  let sweptMs = 0
  const clockWatch = createClockJumpDetector(clock, () => [])
  let clockSetAtMs = 0

  /** Start times are calculated from uptimes and move with the wall clock, which would look like a restart. */
  function comparable(subjects: Known['subjects']): Known['subjects'] {
    if (clockWatch.takeJump() !== null) clockSetAtMs = clock.monotonic()
    if (clock.monotonic() - clockSetAtMs > freshSec * 1000) return subjects
    return new Map([...subjects].map(([key, held]) => [key, { ...held, startedAt: null }]))
  }

  async function load(cluster: string): Promise<Known> {
    const held = known.get(cluster)
    if (held) return held
    const loaded = {
      ...(await store.followed(cluster)),
      steadyOf: createMetricsStripper(),
      settledOn: null,
      savedMs: 0,
      hour: 0,
      quarter: 0,
      agentsAt: 0,
      disksAt: 0,
    }
    known.set(cluster, loaded)
    return loaded
  }

  /** A guest that got its VMID between two readings begins its own history. */
  async function closeFormerGuests({ record: { id }, identities }: Cluster, before: Known): Promise<Known> {
    const reused = identities.reused()
    if (reused === before.reused) return before
    const subjects = new Map(before.subjects)
    const notes: ObjectChange[] = []
    for (const [vmid, at] of reused) {
      const stored = before.reused?.get(vmid) === at ? null : await store.subject(id, 'guest', vmid)
      const key = historyKeyOf('guest', vmid)
      if (stored?.goneAt === null && stored.since < at && subjects.delete(key)) notes.push({ key, at, what: 'gone' })
    }
    const { watch } = before
    if (watch && notes.length > 0)
      await store.write({ cluster: id, watch, notes, now: subjects, begun: [], ended: new Map() })
    const after = { ...before, subjects, reused, settledOn: null }
    known.set(id, after)
    return after
  }

  async function record(cluster: Cluster, poller: ClusterPoller) {
    const { id } = cluster.record
    const before = await closeFormerGuests(cluster, await load(id))
    const now = unixSeconds(clock)
    const clusterState = poller.clusterState()
    const { guests, nodes } = before.steadyOf(clusterState)
    const lists = [guests, nodes, clusterState.storages, clusterState.tasks]
    const isSame = before.settledOn?.every((list, index) => list === lists[index]) ?? false
    const { next, notes } = isSame
      ? { next: before.subjects, notes: [] }
      : trackObjectStates(comparable(before.subjects), clusterState, now, before.watch?.until)
    for (const note of notes) {
      const subject = next.get(note.key)
      if (note.what === 'new' && subject?.kind === 'guest') note.notBefore = before.reused?.get(subject.id) ?? 0
    }
    const { open, begun, ended } = followProblems(before.problems, cluster, now)
    const hasNews = notes.length + begun.length + ended.size > 0
    const watch =
      before.watch && now - before.watch.until <= maxReadingGapSec && now >= before.watch.at
        ? { ...before.watch, until: now }
        : { at: now, until: now }
    const isDue = clock.monotonic() - before.savedMs >= saveMs
    if (hasNews || isDue) await store.write({ cluster: id, watch, notes, now: next, begun, ended })
    const after = {
      ...before,
      subjects: next,
      settledOn: isSame || areObjectStatesSettled(next, now) ? lists : null,
      problems: open,
      ...((hasNews || isDue) && { watch, savedMs: clock.monotonic() }),
    }
    known.set(id, after)
    if (isDue) await measure(cluster, poller, after)
  }

  async function measure({ record: { id } }: Cluster, poller: ClusterPoller, before: Known) {
    const now = unixSeconds(clock)
    const hour = Math.floor(now / hourSec)
    const quarter = Math.floor(now / quarterSec)
    const { agents, nodeDisks } = poller.gathered().inputs
    const clusterState = poller.clusterState()
    const measured: HistoryMeasurement[] = [
      ...(hour === before.hour ? [] : measureStorageUsage(clusterState, { at: now, step: hourSec })),
      ...(quarter === before.quarter ? [] : measureContainerDisks(clusterState, { at: now, step: quarterSec })),
      ...measureGuestFileSystems(agents.read, { since: before.agentsAt, step: quarterSec }),
      ...measureDiskTemperatures(nodeDisks.read, { since: before.disksAt, step: quarterSec }),
    ]
    if (measured.length > 0) await store.measure(id, measured)
    known.set(id, { ...before, hour, quarter, agentsAt: now, disksAt: now })
    if (hour === before.hour) return
    for (const { name, ...node } of clusterState.nodes.values()) {
      if (!reachOf(node).isMember) continue
      const sensors = selectTemperatureSensors(await temperatures(id, name))
      const reading = { key: historyKeyOf('node', name), unit: 'celsius', step: hourSec, at: now, max: null } as const
      if (sensors.length > 0)
        await store.measure(
          id,
          sensors.map((sensor) => ({ ...reading, name: sensor.name, value: sensor.celsius })),
        )
    }
  }

  return {
    round() {
      for (const cluster of clusters()) {
        const { id } = cluster.record
        const poller = cluster.sharedPoller()
        const isFresh =
          cluster.connection().state.state === 'connected' && unixSeconds(clock) - (poller?.readAt() ?? 0) <= freshSec
        if (!poller || !isFresh || inFlight.has(id)) continue
        const work = record(cluster, poller)
          // Nothing is lost: the next round finds the same difference.
          .catch((error: unknown) => log.error({ err: error, cluster: id }, 'history could not be written'))
          .finally(() => inFlight.delete(id))
        inFlight.set(id, work)
      }
      for (const id of known.keys()) if (!clusters().some(({ record: { id: own } }) => own === id)) known.delete(id)
    },
    async sweep(now) {
      if (clock.monotonic() - sweptMs < sweepEveryMs) return
      sweptMs = clock.monotonic()
      await store.removeOlderThan(now - keptSec)
    },
    async settled() {
      await Promise.all(inFlight.values())
    },
  }
}

function followProblems(before: ReadonlySet<string>, cluster: Cluster, now: number) {
  const findings = cluster.sharedFindings() ?? new Map<string, FindingRow>()
  const open = new Set<string>()
  const begun: OpenedProblem[] = []
  for (const row of findings.values()) {
    if (row.state !== 'open') continue
    open.add(row.id)
    if (!before.has(row.id)) begun.push(begunOf(row, cluster))
  }
  const gone = [...before].filter((id) => !open.has(id))
  return { open, begun, ended: new Map(gone.map((id) => [id, findings.get(id)?.resolvedAt ?? now])) }
}

function begunOf({ id, rule, severity, params, since, subject }: FindingRow, cluster: Cluster): OpenedProblem {
  const [first = '', second = ''] = subject.id.split('/')
  const storage = cluster.sharedPoller()?.clusterState().storages.get(`${first}/${second}`)
  const about = subject.kind === 'storage' && storage ? storageHistoryId(storage) : first
  return { finding: id, kind: subject.kind, subject: about, rule, severity, params, at: since }
}
