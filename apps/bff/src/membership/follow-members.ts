import { propertiesOf } from '@steward/contracts'
import type { RunRecord } from '@steward/runbooks'
import type { SshAccessService } from '../channel/service.ts'
import type { Cluster } from '../clusters/cluster.ts'
import type { ConnectionService } from '../clusters/connections/service.ts'

type Deps = { channel: Pick<SshAccessService, 'forgetNode'>; connections: Pick<ConnectionService, 'update'> }

export async function forgetRemovedNode(run: RunRecord, cluster: Cluster, { channel }: Deps): Promise<void> {
  const { node } = propertiesOf(run.input)
  if (typeof node === 'string' && run.steps.some((step) => step.id === 'remove' && step.proven))
    await channel.forgetNode(cluster.record.id, node)
}

/** A single node's connection is named after the node, unless a user has chosen a name. */
export async function nameNewCluster(run: RunRecord, { record }: Cluster, { connections }: Deps): Promise<void> {
  const { name } = propertiesOf(run.input)
  const isUnnamed = record.endpoints.some((endpoint) => endpoint.node === record.name)
  if (run.state === 'succeeded' && typeof name === 'string' && isUnnamed)
    await connections.update(record.id, { name }, run)
}
