import type { FastifyInstance } from 'fastify'
import type { Runs } from '../../wiring/run-services.ts'
import { renderClusterMetrics } from '../../outbound/metrics/metrics.ts'
import { createMonotonicCounters } from '../../outbound/metrics/monotonic-counters.ts'
import type { ClusterRegistry } from '../../clusters/registry.ts'
import type { ClusterPoller } from '../../pve/readers/cluster-poller.ts'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import { streamText } from '../plugins/compression.ts'
import type { RequestAuth } from './auth.ts'

/** Serves metrics to Prometheus, which authenticates with a PVE API token and gets what that token may see. */
export function installMetricsRoute(
  app: FastifyInstance,
  {
    requestAuth,
    clock,
    registry,
    runs,
  }: { requestAuth: RequestAuth; clock: Clock; registry: ClusterRegistry; runs: Pick<Runs, 'restoreTests'> },
) {
  const totals = new WeakMap<ClusterPoller, ReturnType<typeof createMonotonicCounters>>()

  app.get<{ Params: { cluster: string } }>('/api/clusters/:cluster/metrics', async (request, reply) => {
    const clusterView = await requestAuth.readingView(request, request.params.cluster)
    const { view, poller } = clusterView
    await poller.membersNow()
    const totalsOf = totals.getOrInsertComputed(poller, () => createMonotonicCounters())
    const tests = await runs.restoreTests.ofCluster(registry.get(request.params.cluster))
    const measured = {
      clusterStatus: clusterView.status(),
      guests: view.rows('guests'),
      nodes: view.rows('nodes'),
      storages: view.rows('storages'),
      findings: view.rows('findings'),
      restoreTests: tests.filter(({ vmid, at }) => at >= clusterView.originOf(String(vmid)).since),
      readAt: poller.readAt(),
      known: {
        inputs: poller.gathered().inputs,
        readings: poller.readings(),
        totals: totalsOf(poller.clusterState().memory.guests),
      },
    }
    return streamText(
      reply.type('text/plain; version=0.0.4; charset=utf-8'),
      renderClusterMetrics(measured, unixSeconds(clock)),
    )
  })
}
