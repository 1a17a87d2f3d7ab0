import type { ClusterStatus, ConnectionState, FindingRow, Incident } from '@steward/contracts'
import { hasIncidentEnded, isAwaited } from '@steward/verdicts'
import { memoizeByObject } from '@steward/verdicts/memoize'
import type { IncidentStore } from '../../data/store/tables/incidents.ts'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import type { Log } from '../../runtime/log.ts'
import type { Diagnosis } from '../problems/diagnosis.ts'
import type { ClusterPoller } from '../../pve/readers/cluster-poller.ts'
import { advanceIncidents, belongsToIncidents, markedAsSeen } from './advance-incidents.ts'
import { clampIncidentTimes } from './clamp-times.ts'
import type { IncidentFacts } from './facts.ts'
import { unreadableClusterFinding } from './unreadable-cluster.ts'
import { createNodeSnapshots } from './node-snapshots.ts'
import { createUpstreamLookup } from './upstream.ts'

type IncidentSource = { poller: ClusterPoller; diagnosis: Diagnosis; name: string; connection: ConnectionState }

/** `findings` includes the problem that stands for a cluster that cannot be read. */
export type IncidentStatus = Pick<IncidentFacts, 'findings' | 'isReadable' | 'isFading'> & {
  incidents: readonly Incident[]
}

/** Keeps the incidents of one cluster. */
export type IncidentTracker = {
  /** Oldest first. The same list until something changes. */
  all(): readonly Incident[]
  /** Evaluates the shared poller's readings and the time. */
  update(source: IncidentSource): IncidentStatus
  /** Notes what runs on each node. The rows from before a restart count too: Steward may have gone down with its node. */
  observe(poller: ClusterPoller): void
  markSeen(id: string, by: string): Promise<void>
  save(): Promise<void>
}

type Deps = { cluster: string; clock: Clock; log: Log; store: IncidentStore; onChange: () => void }

const rowsOf = memoizeByObject((findings: ReadonlyMap<string, FindingRow>) =>
  [...findings.values()].filter(belongsToIncidents),
)

export async function createIncidentTracker({ cluster, clock, log, store, onChange }: Deps): Promise<IncidentTracker> {
  let incidents: readonly Incident[] = await store.list(cluster)
  let saved = incidents
  let saving = Promise.resolve()
  let hasSaveFailed = false
  const snapshots = createNodeSnapshots()

  async function writeChanges() {
    const [current, before] = [incidents, new Set(saved)]
    if (current === saved) return
    const changed = current.filter((incident) => !before.has(incident))
    const gone = saved.flatMap(({ id }) => (current.some((incident) => incident.id === id) ? [] : id))
    try {
      await store.save(cluster, changed, gone)
      saved = current
      hasSaveFailed = false
    } catch (error) {
      // Saving is tried again with the next update, and logged only once.
      if (!hasSaveFailed) log.error({ err: error, cluster }, 'incidents could not be saved')
      hasSaveFailed = true
    }
  }
  const save = () => (saving = saving.then(writeChanges))

  function observe(poller: ClusterPoller) {
    const readAt = poller.readAt()
    if (readAt !== null) snapshots.observe(poller.clusterState(), readAt)
  }

  return {
    observe,
    all: () => incidents,
    save,
    update({ poller, diagnosis, name, connection }) {
      observe(poller)
      const [state, now] = [poller.clusterState(), unixSeconds(clock)]
      const members = [...state.nodes.values()].flatMap((node) => (node.ghost ? [] : node.name))
      const found = diagnosis.findings()
      const unreadable = unreadableClusterFinding(
        { id: cluster, name, members, findings: found, isShutDown: diagnosis.isShutDown() },
        connection,
        now,
      )
      const status = {
        findings: unreadable ? new Map(found).set(unreadable.id, unreadable) : found,
        // Rows that were restored after a restart do not count as a reading.
        isReadable: poller.readings().resources !== null && connection.state === 'connected',
        isFading: diagnosis.isFading,
      }
      const clamped = incidents.map((incident) => clampIncidentTimes(incident, now))
      const next = advanceIncidents(clamped, [...rowsOf(found), ...(unreadable ? [unreadable] : [])], {
        ...state,
        ...status,
        now,
        isShutDown: diagnosis.isShutDown(),
        snapshotOf: snapshots.snapshotOf,
        failedUpstreamOf: createUpstreamLookup(diagnosis.inputs()),
      })
      const hasChanged =
        next.length !== incidents.length || next.some((incident, index) => incident !== incidents[index])
      if (hasChanged) {
        incidents = next
        onChange()
      }
      if (incidents !== saved) void save()
      return { ...status, incidents }
    },
    async markSeen(id, by) {
      const held = incidents.find((incident) => incident.id === id)
      if (!held || hasIncidentEnded(held)) return
      incidents = incidents.with(incidents.indexOf(held), markedAsSeen(held, { at: unixSeconds(clock), by }))
      onChange()
      await save()
    },
  }
}

/** The part of a cluster's status from which pages decide whether to fetch the incidents. */
export function summarizeIncidents(all: readonly Incident[]): Pick<ClusterStatus, 'incidents'> {
  const open = all.filter((incident) => !hasIncidentEnded(incident))
  return open.length === 0
    ? {}
    : { incidents: open.map(({ id, guests }) => ({ id, awaited: guests.filter(isAwaited).length })) }
}
