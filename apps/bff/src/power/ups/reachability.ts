import type { Cluster } from '../../clusters/cluster.ts'
import { probeStorage } from '../../pve/readers/storages/probe.ts'

const answerMs = 10_000

/** The nodes and shared storages that do not answer now, such as those without a UPS or behind a switch without one. */
export async function findUnreachable(cluster: Cluster): Promise<string[]> {
  const api = cluster.reader()
  const state = cluster.sharedPoller()?.clusterState()
  if (!api || !state) return [cluster.record.name]
  const nodes = cluster.members()
  const answers = await Promise.all(
    nodes.map((node) =>
      api.call('nodeStatus', { node }, { answerMs }).then(
        () => true,
        () => false,
      ),
    ),
  )
  const silent = nodes.filter((_, index) => !answers[index])
  const shared = [...state.storages.values()].filter((row) => row.shared && !silent.includes(row.node))
  const lost: string[] = []
  // One at a time: a storage that hangs blocks a worker of its node.
  for (const [storage, [row]] of Map.groupBy(shared, (other) => other.storage)) {
    const error = row && (await probeStorage(api, { node: row.node, storage }).catch(() => 'no answer'))
    if (error) lost.push(storage)
  }
  return [...silent, ...lost]
}
