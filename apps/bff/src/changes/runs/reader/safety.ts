import { findStoppingNodes } from '@steward/cluster-state'
import { hasArmedWatchdog } from '@steward/verdicts'
import type { PveApi } from '@steward/pve-client'
import type { ClusterReader, HaNow, SafetyReader, SnapshotProperties, VotesNow } from '@steward/runbooks'
import { clusterWideKey } from '../../../pve/readers/reading-store.ts'
import { probeStorage } from '../../../pve/readers/storages/probe.ts'
import { unixSeconds } from '../../../runtime/clock.ts'
import { cephReads } from './ceph.ts'
import { readQdevice } from './cluster-reads.ts'
import { readConfig } from './guest/guest-config.ts'
import { forecastOf, problemsOf, readProblems } from './problems.ts'
import { auditorApi, nullIfForbidden, nullIfUnreadable, type ReaderContext, type ReaderView } from './reader-context.ts'
import { readUsage } from './storages-now.ts'
import { polledFailoverFacts } from './failover.ts'

export function safetyReader(
  context: ReaderContext,
  cluster: ClusterReader,
  ownerAccess?: ReaderView['view']['access'],
): SafetyReader {
  const { api, clusterView, shared } = context
  // The child runs of a batch must not send requests of their own.
  const isInLargeBatch = shared !== undefined && !shared.isHandful
  const polled = () => clusterView().poller.gathered().inputs
  const problemView = () => (ownerAccess ? { ...clusterView(), view: { access: ownerAccess } } : clusterView())
  return {
    ...cephReads(context),
    problems: (target, checked) => readProblems(problemView(), { target, checked, mayRead: !isInLargeBatch }),
    async storageError(place) {
      // A storage whose state is in doubt may hang.
      const row = context.clusterState().storages.get(`${place.node}/${place.storage}`)
      return isInLargeBatch || row?.unknown !== null ? null : probeStorage(api(), place).catch(() => null)
    },
    forecast: (guest) => forecastOf(problemView(), guest),
    problemsOf: async (objects) => problemsOf(problemView(), objects),
    config: async (guest) =>
      isInLargeBatch
        ? (polled().guestConfigs.read.get(String(guest.vmid))?.value.values ?? null)
        : (await readConfig(api(), guest)).values,
    knownConfigs: () =>
      [...context.clusterState().guests.values()].flatMap((row) => {
        const values = polled().guestConfigs.read.get(row.id)?.value.values
        return values && context.clusterView().view.access.row.guests(row)
          ? [{ vmid: row.vmid, kind: row.kind, values }]
          : []
      }),
    async storageTraits() {
      const known = polled().storageConfig.read.get(clusterWideKey)?.value
      const fresh = isInLargeBatch && known ? [] : await context.fetchData('storageConfig').catch(nullIfUnreadable)
      return new Map([...(known ?? []), ...(fresh ?? [])].map((row) => [row.storage, traitsOf(row)]))
    },
    usage: async (node) => (isInLargeBatch ? null : readUsage(api(), node)),
    thinMetadata: async (node) => (isInLargeBatch ? null : readThinMetadata(api(), node).catch(nullIfUnreadable)),
    async votes(options) {
      const last = await cluster.votes()
      if (last === null || last.needed === null) return last
      const counting = countVotes(context).catch(nullIfForbidden)
      const counted = await (options?.fresh ? counting : counting.catch(nullIfUnreadable))
      return { ...last, ...counted }
    },
    async entryNodes() {
      const named =
        context.cluster.record?.endpoints.flatMap(({ node, removedAt }) =>
          removedAt === undefined ? (node ?? []) : [],
        ) ?? []
      return named.length > 0 ? named : [(await cluster.ownName()) ?? '']
    },
    failover: async () => polledFailoverFacts(clusterView()),
    ha: async () => readHa(api()).catch(nullIfUnreadable),
  }
}

const traitsOf = (row: {
  type: string
  pool?: unknown
  sparse?: unknown
  'snapshot-as-volume-chain'?: unknown
}): SnapshotProperties => ({
  kind: row.type,
  pool: typeof row.pool === 'string' ? row.pool : null,
  sparse: Number(row.sparse ?? 0) === 1,
  chained: Number(row['snapshot-as-volume-chain'] ?? 0) === 1,
})

/** The metadata usage of thin pools, by storage. Only a storage's own settings say which thin pool it uses. */
async function readThinMetadata(api: PveApi, node: string): Promise<Map<string, number>> {
  const [{ data: storages }, { data: pools }] = await Promise.all([
    api.call('storageConfig', {}),
    api.call('nodeLvmThin', { node }),
  ])
  return new Map(
    storages.flatMap(({ storage, type, vgname, thinpool }) => {
      const pool = type === 'lvmthin' ? pools.find(({ vg, lv }) => vg === vgname && lv === thinpool) : undefined
      const { metadata_size: size, metadata_used: used } = pool ?? {}
      return size && used !== undefined ? [[storage, used / size] as const] : []
    }),
  )
}

/** Counts the cluster's votes; null if those of the members are not known. */
async function countVotes(context: ReaderContext): Promise<Pick<VotesNow, 'present' | 'stopping'> | null> {
  const { nodes, quorum } = context.clusterState()
  const { votes, qdevice } = quorum
  if (votes.length === 0) return null
  const api = auditorApi(context)
  const [{ data }, tasks] = await Promise.all([api.call('clusterStatus', {}), api.call('clusterTasks', {})])
  const online = new Set(data.flatMap((row) => (row.type === 'node' && row.online ? [row.name] : [])))
  const device = qdevice && (await readQdevice(api))?.state === 'Connected' ? qdevice.votes : 0
  const { poller, diagnosis } = context.clusterView()
  const { bulkStops } = poller.gathered()
  const stopping = new Set([
    ...findStoppingNodes(nodes, tasks.data, { now: unixSeconds(context.clock), bulkStops }),
    ...(diagnosis.stoppingNodes?.() ?? []),
  ])
  return {
    present: votes.reduce((sum, vote) => sum + (online.has(vote.node) ? vote.votes : 0), device),
    stopping: [...stopping].filter((node) => online.has(node)),
  }
}

async function readHa(api: PveApi): Promise<HaNow> {
  const { data } = await api.call('clusterHaStatus', {})
  if (data.some((row) => row['armed-state'] === 'disarmed')) return { resources: [], watched: [] }
  return {
    // HA leaves a frozen resource alone. If its node's watchdog still runs, `watched` has it.
    resources: data.flatMap(({ type, sid, node, state }) =>
      type === 'service' && sid !== undefined && node !== undefined && state !== 'ignored' && state !== 'freeze'
        ? [{ sid, node }]
        : [],
    ),
    watched: data.flatMap((row) => (hasArmedWatchdog(row) ? (row.node ?? []) : [])),
  }
}
