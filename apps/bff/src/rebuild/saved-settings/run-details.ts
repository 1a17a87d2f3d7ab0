import type { RunSubject } from '@steward/contracts'
import { describeRebuild } from '@steward/runbooks'
import type { Cluster } from '../../clusters/cluster.ts'
import { readCompletedCopy, withSecretsOfBackups } from '../installations/secrets.ts'
import { signedInReader } from './signed-in-reader.ts'

/** Only for replies: the result has parts of the saved settings, which must not be stored with a plan or a run. */
export async function readRebuildDetails(
  cluster: Cluster,
  { id: node }: RunSubject,
  run: Parameters<typeof describeRebuild>[0],
): ReturnType<typeof describeRebuild> {
  const { installations, record } = cluster
  const readerOf = (storage: string) =>
    signedInReader(cluster, { path: `/storage/${storage}`, privilege: 'Datastore.Allocate' })
  const details = await describeRebuild(run, async (installation, writtenVmids) => {
    const saved = await readCompletedCopy(installations.copies, node, installation)
    // Only when the files are written: the same run has brought the storages back.
    return saved && withSecretsOfBackups(saved, writtenVmids, readerOf)
  })
  // Steward may reach the node at another address than its cluster does.
  const endpoint = record.endpoints.find((candidate) => candidate.node === node)
  if (details.rebuild?.joinAt && endpoint) details.rebuild.joinAt = { address: endpoint.host, port: endpoint.port }
  return details
}
