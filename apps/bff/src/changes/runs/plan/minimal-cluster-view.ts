import type { PveApi } from '@steward/pve-client'
import { buildClusterState, emptyClusterState } from '@steward/cluster-state'
import { emptyRoundResults } from '../../../pve/readers/round-results.ts'
import { unixSeconds, type Clock } from '../../../runtime/clock.ts'
import type { ReaderView } from '../reader/reader-context.ts'

/**
 * Reads guests, storages and nodes in two calls, for a PVE that has no poller: a joining node, or a cluster before its
 * first poll. A run reads everything else when it needs it.
 */
export async function readMinimalClusterView(api: Pick<PveApi, 'call'>, clock: Clock): Promise<ReaderView['poller']> {
  const [resources, status] = await Promise.all([api.call('clusterResources', {}), api.call('clusterStatus', {})])
  const gathered = emptyRoundResults()
  const now = unixSeconds(clock)
  const node = status.data.find((row) => row.type === 'node' && row.local)?.name ?? status.via
  const readings = {
    now,
    resources: resources.data,
    status: status.data,
    tasks: null,
    ha: null,
    configNodes: null,
    qdevice: null,
    answers: [{ node, status: status.data, ha: null, readAt: now, notAsked: null }],
    nodeDetails: gathered.nodeDetails,
    guestConfigs: gathered.guestConfigs,
    reportedAddresses: gathered.reportedAddresses,
  }
  const clusterState = buildClusterState(readings, emptyClusterState)
  return { clusterState: () => clusterState, readings: () => readings, gathered: () => gathered }
}
