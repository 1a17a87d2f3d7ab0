import { findRunbook, outputLookupFor, type RunRecord } from '@steward/runbooks'
import type { ClusterRegistry } from '../clusters/registry.ts'
import type { ConnectionService } from '../clusters/connections/service.ts'
import type { SshAccessService } from '../channel/service.ts'
import { readingsOutdatedBy } from '../changes/runs/execute/outdated-readings.ts'
import type { Cluster } from '../clusters/cluster.ts'

type Deps = {
  registry: Pick<ClusterRegistry, 'find'>
  channel: Pick<SshAccessService, 'moveHost'>
  connections: Pick<ConnectionService, 'moveHost'>
}

/** Moves Steward's own connections once a change of a node's address has come to that step. Can be repeated. */
export async function followNodeAddress(run: RunRecord, { registry, channel, connections }: Deps): Promise<void> {
  if (run.runbook !== 'node-address') return
  const cluster = registry.find(run.cluster)
  if (!cluster || !run.steps.some(({ id, state }) => id === 'connection' && (state === 'doing' || state === 'done')))
    return
  const steps = findRunbook(run.runbook)?.steps(run.input, run.facts, outputLookupFor(run))
  const { what: node, from, to } = steps?.find(({ id }) => id === 'connection')?.change?.[0] ?? {}
  if (!node || !from || !to) return
  await channel.moveHost(cluster, node, { from, to }, run)
  await connections.moveHost(run.cluster, { from, to }, run)
}

/** Without the added address, corosync.conf would look wrong while corosync restarts. */
export async function readAddedAddress(run: RunRecord, cluster: Cluster): Promise<void> {
  if (run.steps.findLast(({ state }) => state === 'done')?.id === 'reach')
    await cluster.clusterView(run.user)?.poller.readNow(readingsOutdatedBy([run]))
}
