import type { PveApi } from '@steward/pve-client'
import type { ClusterReader, SafetyReader, SnapshotProperties } from '@steward/runbooks'
import { clusterWideKey } from '../../../pve/readers/reading-store.ts'
import { probeStorage } from '../../../pve/readers/storages/probe.ts'
import { cephReads } from './ceph.ts'
import { dependencyReads } from './dependencies.ts'
import { readConfig } from './guest/guest-config.ts'
import { forecastOf, problemsOf, readProblems } from './problems.ts'
import { nullIfCallFails, type ReaderContext, type ReaderView } from './reader-context.ts'
import { readUsage } from './storages-now.ts'
import { readHa, readVotes } from './votes.ts'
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
    ...dependencyReads(problemView),
    problems: (target, checked) => readProblems(problemView(), { target, checked, mayRead: !isInLargeBatch }),
    async storageError(place) {
      // A storage whose state is in doubt may hang.
      const row = context.clusterState().storages.get(`${place.node}/${place.storage}`)
      return isInLargeBatch || row?.unknown !== null ? null : probeStorage(api(), place).catch(() => null)
    },
    powerCut: () => context.cluster.powerCutFor?.(context.user) ?? null,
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
    async storageTraits(options) {
      const known = polled().storageConfig.read.get(clusterWideKey)?.value
      const fresh =
        isInLargeBatch && known && !options?.isFresh
          ? []
          : await context.fetchData('storageConfig').catch(nullIfCallFails)
      return new Map([...(known ?? []), ...(fresh ?? [])].map((row) => [row.storage, traitsOf(row)]))
    },
    usage: async (node) => (isInLargeBatch ? null : readUsage(api(), node)),
    thinMetadata: async (node) => (isInLargeBatch ? null : readThinMetadata(api(), node).catch(nullIfCallFails)),
    votes: async (options) => readVotes(context, await cluster.votes(), options),
    async entryNodes() {
      const named =
        context.cluster.record?.endpoints.flatMap(({ node, removedAt }) =>
          removedAt === undefined ? (node ?? []) : [],
        ) ?? []
      return named.length > 0 ? named : [(await cluster.ownName()) ?? '']
    },
    failover: async () => polledFailoverFacts(clusterView()),
    ha: async () => readHa(context),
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
