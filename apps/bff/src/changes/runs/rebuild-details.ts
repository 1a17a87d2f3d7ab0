import type { RunSubject } from '@steward/contracts'
import { describeRebuild } from '@steward/runbooks'
import type { Cluster } from '../../pve/clusters/cluster.ts'

/** Only for replies: the result has parts of the saved settings, which must not be stored with a plan or a run. */
export async function readRebuildDetails(
  { installations, record }: Cluster,
  { id: node }: RunSubject,
  run: Parameters<typeof describeRebuild>[0],
): ReturnType<typeof describeRebuild> {
  const details = await describeRebuild(run, (installation) => installations.copies.newest(node, { installation }))
  // Steward may reach the node at another address than its cluster does.
  const endpoint = record.endpoints.find((candidate) => candidate.node === node)
  if (details.rebuild?.joinAt && endpoint) details.rebuild.joinAt = { address: endpoint.host, port: endpoint.port }
  return details
}
