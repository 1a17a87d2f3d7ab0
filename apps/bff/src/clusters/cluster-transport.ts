import { createTransport } from '@steward/pve-client'
import type { ClusterStore } from '../data/store/tables/clusters.ts'
import type { StoredConnection } from '../data/store/tables/connections.ts'
import type { Clock } from '../runtime/clock.ts'
import type { Log } from '../runtime/log.ts'
import { isAllowedAddress } from '../runtime/allowed-addresses.ts'
import type { ClusterPoller } from '../pve/readers/cluster-poller.ts'
import { createRequestBudget } from '../pve/readers/scheduler/budget.ts'
import { createHangGuard } from '../pve/readers/scheduler/hang-guard.ts'
import { pollingRequestPurpose, retryRecoveredNodes, withFailureReports, divideTransport } from './divide-requests.ts'

type Deps = { clock: Clock; log: Log; clusterStore: ClusterStore }

/** The connection to a cluster, with its request budget and its protection against calls that hang. */
export async function createClusterTransport(
  { clock, log, clusterStore }: Deps,
  initial: StoredConnection,
  pollers: { all(): readonly ClusterPoller[]; any(): ClusterPoller | null },
) {
  const { id } = initial
  const budget = createRequestBudget(budgetFor(initial))
  const transport = createTransport({
    endpoints: endpointsOf(initial),
    now: () => clock.now(),
    monotonic: () => clock.monotonic(),
    onRequest: (request) => budget.note(clock.monotonic(), request.purpose === pollingRequestPurpose),
    isAllowedAddress,
    lacksQuorum: (name): boolean => pollers.any()?.clusterState().nodes.get(name)?.state === 'cut-off',
  })
  const guard = createHangGuard({
    now: () => clock.now(),
    known: await clusterStore.hangs(id),
    save: (hangs) =>
      void clusterStore
        .saveHangs(id, hangs)
        .catch((error: unknown) => log.error({ err: error }, 'hung calls could not be saved')),
  })
  const reporting = withFailureReports(transport, (failure) => {
    for (const poller of pollers.all()) poller.noteFailure(failure)
  })
  const divided = divideTransport(reporting, guard)

  /** Resumes the calls to nodes that have restarted or recovered. */
  function observeNodes(poller: ClusterPoller) {
    const { nodes, memory } = poller.clusterState()
    for (const { name, startedAt } of nodes.values()) {
      const presence = memory.presence.get(name)
      const returnedAt = presence?.online ? presence.since : null
      const isFirstSample = memory.nodes.get(name)?.isFirst ?? false
      const seen = { metricsChangedAt: poller.metricsChangedAt(name), isFirstSample, startedAt, returnedAt }
      guard.observe(name, seen)
      retryRecoveredNodes(transport, name, seen)
    }
  }

  return { budget, transport, guard, divided, observeNodes }
}

/**
 * The request budget grows with the number of nodes: the default allows a reading of every node and a slow sweep of the
 * guests' configurations. Nodes without a known address count too, because they are read through the others.
 */
export const budgetFor = ({ endpoints }: StoredConnection, members = 0) =>
  120 + Math.max(0, endpoints.length - 3, members - 3) * 8

export const endpointsOf = (record: StoredConnection) =>
  record.endpoints.map((endpoint) => ({
    name: endpoint.node ?? `${endpoint.host}:${endpoint.port}`,
    host: endpoint.host,
    port: endpoint.port,
    fingerprint: endpoint.fingerprint,
    aside: endpoint.removedAt !== undefined,
  }))
