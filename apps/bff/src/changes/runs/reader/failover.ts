import { parseNodeInterface } from '@steward/pve-format'
import type { FailoverFacts } from '@steward/runbooks'
import { isStorageActive, reachOf } from '@steward/verdicts'
import type { ReaderView } from './reader-context.ts'

/** What the failover forecast needs from the last poll, without the guests that the user may not see. */
export function polledFailoverFacts({ poller, view }: Pick<ReaderView, 'poller' | 'view'>): FailoverFacts {
  const { nodes, guests, storages, quorum } = poller.clusterState()
  const { nodeNetwork, guestConfigs, nodeReplication } = poller.gathered().inputs
  const usable = [...storages.values()].filter(isStorageActive)
  const spareVotes = quorum.present === null || quorum.needed === null ? null : quorum.present - quorum.needed
  const jobs = [...nodeReplication.read.values()].flatMap(({ value }) => value)
  return {
    syncedJobs: jobs.flatMap((job) => (job.last_sync ? job.id : [])),
    failingJobs: jobs.flatMap((job) => (job.fail_count ? job.id : [])),
    nodes: [...nodes.values()]
      .filter(({ ghost }) => !ghost)
      .map(({ name, state, unknown, maintenance, memory, memoryMax, cpuMax, votes }) => {
        const network = nodeNetwork.read.get(name)?.value
        const online = state !== 'offline'
        return {
          name,
          online,
          maintenance,
          cpus: cpuMax,
          memoryFree: memory === null || memoryMax === null ? null : memoryMax - memory,
          isQuorateWithout: spareVotes === null ? null : spareVotes >= (online ? (votes ?? 1) : 0),
          storages:
            online && reachOf({ state, unknown }).hasFigures ? usable.filter(({ node }) => node === name) : null,
          // Pending changes are listed as if they were in use.
          interfaces: network?.changes === null ? network.interfaces.map(parseNodeInterface) : null,
        }
      }),
    guests: [...guests.values()]
      .filter((row) => !row.template && view.access.row.guests(row))
      .map(({ id, vmid, kind, name, node, state, memory, memoryMax }) => ({
        vmid,
        kind,
        node,
        name: name ?? id,
        isRunning: state === 'unknown' ? null : state !== 'stopped',
        // A container's memory is only a limit.
        memory: (kind === 'lxc' ? memory : memoryMax) ?? 0,
        config: guestConfigs.read.get(id)?.value.values ?? null,
      })),
  }
}
