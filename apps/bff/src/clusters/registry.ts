import { isDeepStrictEqual } from 'node:util'
import type { ClusterChoice } from '@steward/contracts'
import { AppError } from '../runtime/app-error.ts'
import type { InternalRuleInput } from '@steward/diagnostics'
import type { ConnectionStore, StoredConnection } from '../data/store/tables/connections.ts'
import { unixSeconds } from '../runtime/clock.ts'
import { emptyInternalInput } from '../health/problems/rule-inputs.ts'
import { serverLoadOf, findCapacityOverload } from './capacity.ts'
import type { Cluster } from './cluster.ts'
import { createCluster, type ClusterDeps } from './create-cluster.ts'
import { createUserAccess } from './user-access.ts'
import type { OnClusterRemoved } from '../runtime/cluster-removal.ts'

/** All connected clusters. The first one that was connected decides who may change Steward's own settings. */
export type ClusterRegistry = {
  all(): readonly Cluster[]
  get(id: string): Cluster
  find(id: string): Cluster | null
  first(): Cluster | null
  /** Reserves an id for a cluster that is about to be added; false if it is in use. */
  claim(id: string): boolean
  add(record: StoredConnection): Promise<Cluster>
  /** Stores and applies a changed record. */
  change(id: string, change: Partial<StoredConnection>): Promise<Cluster>
  remove(id: string): Promise<void>
  choices(): ClusterChoice[]
  stop(): Promise<void>
}

export async function createClusterRegistry(
  given: Omit<ClusterDeps, 'joined' | 'own'> & {
    connections: ConnectionStore
    onClusterRemoved: OnClusterRemoved
    own(cluster: string, isHome: boolean): Omit<InternalRuleInput, 'overload' | 'installations'>
  },
): Promise<ClusterRegistry> {
  given.onClusterRemoved(async (cluster) => {
    await given.identities.forget(cluster)
    await given.webPages.forget(cluster)
    await given.freezes.save(cluster, null)
  })
  const clusters = new Map<string, Cluster>()
  const claimed = new Set<string>()
  const deps = { ...given, joined, own }
  let overload = emptyInternalInput.overload

  function own(cluster: string): Omit<InternalRuleInput, 'installations'> {
    if (cluster !== home()) return { ...given.own(cluster, false), overload: emptyInternalInput.overload }
    const value = findCapacityOverload(serverLoadOf([...clusters.values()]))
    // Keep the same object while the value is unchanged: rules rerun when their input's identity changes.
    if (!isDeepStrictEqual(value, overload.value)) overload = { ...overload, value, readAt: unixSeconds(given.clock) }
    return { ...given.own(cluster, true), overload }
  }

  /** Problems of Steward itself are reported once, with the first cluster that sends notifications. */
  const home = () => [...clusters.values()].find(({ record }) => record.reading === 'token')?.record.id

  /**
   * A cluster learns the addresses of its members. If one of them is the only address of another connection, that
   * single node has joined the larger cluster.
   */
  function joined({ id, endpoints }: StoredConnection) {
    const [only, ...others] = endpoints
    if (!only || others.length > 0) return null
    const home = [...clusters.values()].find(
      ({ record }) =>
        record.id !== id &&
        record.endpoints.length > 1 &&
        record.endpoints.some(
          ({ host, port, removedAt }) => host === only.host && port === only.port && removedAt === undefined,
        ),
    )
    return home ? { cluster: home.record.id, name: home.record.name } : null
  }

  async function open(record: StoredConnection): Promise<Cluster> {
    const cluster = await createCluster(deps, record)
    clusters.set(record.id, cluster)
    return cluster
  }
  for (const record of await deps.connections.list()) await open(record)
  // Only at the start: a cluster that is added later may have the id of a removed one, whose stored permissions must
  // not apply.
  for (const viewer of await deps.clusterStore.userAccess())
    await clusters
      .get(viewer.cluster)
      ?.setUserAccess(createUserAccess(viewer.user, viewer.rights, viewer.denied, viewer.readAt * 1000), false)

  const registry: ClusterRegistry = {
    all: () => [...clusters.values()],
    find: (id) => clusters.get(id) ?? null,
    get(id) {
      const cluster = clusters.get(id)
      if (!cluster) throw new AppError('cluster-unknown', `There is no cluster "${id}" here.`)
      return cluster
    },
    first: () => [...clusters.values()].find((cluster) => cluster.record.reading !== null) ?? null,
    claim(id) {
      if (clusters.has(id) || claimed.has(id)) return false
      claimed.add(id)
      return true
    },
    async add(record) {
      await deps.connections.save(record)
      return open(record)
    },
    async change(id, change) {
      const cluster = registry.get(id)
      const record = { ...cluster.record, ...change }
      await deps.connections.save(record)
      await cluster.apply(record)
      return cluster
    },
    async remove(id) {
      const cluster = registry.get(id)
      clusters.delete(id)
      await cluster.stop()
      await deps.connections.remove(id)
      claimed.delete(id)
    },
    choices: () =>
      registry
        .all()
        .filter((cluster) => cluster.record.reading !== null)
        .map((cluster) => ({
          id: cluster.record.id,
          name: cluster.record.name,
          reading: cluster.record.reading,
          news: cluster.news(),
          ...(cluster.installations.sighted()?.isMember === false && { isReinstalled: true as const }),
          reachable: cluster.transport.health().some((item) => item.state !== 'paused'),
        })),
    async stop() {
      await Promise.all([...clusters.values()].map((cluster) => cluster.stop()))
    },
  }
  return registry
}
