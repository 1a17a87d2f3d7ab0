import type { PassThroughReplies } from '@steward/pve-format'
import { useQueries, useQuery } from '@tanstack/react-query'
import { pveQuery } from '../../api/index.ts'
import { useClusterId, useGuests, useNodes } from '../../cluster/index.ts'
import { useAfterRuns } from '../../inline-run/index.ts'

export type ReplicationJob = PassThroughReplies['replicationJobs'][number]
export type ReplicationStatus = PassThroughReplies['replicationStatus'][number]

const refetchInterval = 30_000

/** The jobs, and their progress as far as the guests' nodes report it. */
export function useReplicationJobs() {
  const cluster = useClusterId()
  const jobs = useQuery({ ...pveQuery(cluster, 'replicationJobs', {}), refetchInterval })
  const guests = useGuests().rows
  const guestOf = ({ guest }: ReplicationJob) => guests.find(({ vmid }) => vmid === guest)
  const sources = new Set(jobs.data?.data.map((job) => guestOf(job)?.node))
  const nodes = useNodes().rows.filter(({ name, state }) => state === 'online' && sources.has(name))
  const statuses = useQueries({
    queries: nodes.map(({ name: node }) => ({ ...pveQuery(cluster, 'replicationStatus', { node }), refetchInterval })),
  })
  useAfterRuns(/^replication-/, () => {
    for (const query of [jobs, ...statuses]) void query.refetch()
  })
  const known = statuses.flatMap(({ data, isError }) => (isError ? [] : (data?.data ?? [])))
  return { jobs, guestOf, statusOf: ({ id }: ReplicationJob) => known.find((status) => status.id === id) }
}
