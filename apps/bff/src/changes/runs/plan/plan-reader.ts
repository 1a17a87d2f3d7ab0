import type { VersionKind } from '@steward/contracts'
import { leftoverStateOf, type ExternalClient, type Json, type PveReader } from '@steward/runbooks'
import type { RunStore } from '../../../data/store/tables/runs.ts'
import type { VersionStore } from '../../../data/store/tables/versions.ts'
import { belongsToCurrentObject } from '../../../clusters/guest-identities.ts'
import type { Clock } from '../../../runtime/clock.ts'
import type { SshAccessService } from '../../../channel/service.ts'
import type { GuestUpdateSourcesOf } from '../../../updates/guests/sources.ts'
import { ownerAccessOf, type Actor } from '../../../users/access/actor.ts'
import type { DependentsOf } from '../access-dependents.ts'
import { createTargetConnector, userConnection, type DirectConnections } from '../execute/target-connections.ts'
import { createPveReader } from '../reader/pve-reader.ts'
import type { PveConnection, ReaderDeps } from '../reader/reader-context.ts'
import { shellReads } from '../reader/shell-reads.ts'
import type { RunSecrets } from '../secrets.ts'
import { storedSavePoints } from '../reader/save-points.ts'
import { createReadCache } from '../reader/read-cache.ts'

export type PlanReaderDeps = {
  clock: Clock
  store: RunStore
  versions: Pick<VersionStore, 'find' | 'versions'>
  secrets: RunSecrets
  directConnections: DirectConnections
  channel: Pick<SshAccessService, 'ask' | 'provenNodes'>
  outside: ExternalClient
  trustFor: PveReader['trustFor']
  dependentsOf: DependentsOf
  guestUpdatesOf: GuestUpdateSourcesOf
}

/** Reads PVE for one plan. `elsewhere` collects the actor's sign-ins to the other clusters that were reached. */
export async function createPlanReader(
  deps: PlanReaderDeps,
  actor: Actor,
  input: Json,
  {
    shared,
    referenceCache,
    cache = createReadCache(deps.clock),
  }: Pick<ReaderDeps, 'shared' | 'cache' | 'referenceCache'> = {},
) {
  const { versions, clock, store, secrets, directConnections, channel, outside, trustFor, guestUpdatesOf } = deps
  const { cluster, user } = actor
  const opened = await secrets.open(input)
  const elsewhere = new Map<string, Actor>()
  const reach = createTargetConnector({
    own: wayOf(actor),
    directConnections,
    secrets: opened,
    address: actor.address,
    into(id) {
      const there = elsewhere.getOrInsertComputed(id, () => actor.elsewhere(id))
      return wayOf(there)
    },
  })
  const shell = shellReads({ channel, cluster: cluster.record.id, user, actor })
  const promised = () => store.heldGuests(cluster.record.id)
  const reader = { ...wayOf(actor), clock, reach, shell, outside, trustFor, promised, hide: opened.hide }
  const savedWith = async (name: string) =>
    (await storedSavePoints(store, cluster.record.id, actor.clusterView)).findLast(
      ({ point }) => point.name === name,
    ) ?? {
      networks: {},
      running: [],
    }
  const changesOf = async (kind: VersionKind, subject: string) => {
    const kept = await versions.find({ cluster: cluster.record.id, kind, subject })
    return kept && belongsToCurrentObject(actor.clusterView, { kind, subject, since: kept.since })
      ? (await versions.versions(kept.id)).flatMap(({ changes }) => changes)
      : []
  }
  const guestUpdates = guestUpdatesOf(cluster, { id: null, user, actor })
  const pve = createPveReader({
    ...reader,
    requestAddress: actor.address,
    ownerAccess: ownerAccessOf(actor),
    shared,
    referenceCache,
    cache,
    savedWith,
    async leftovers() {
      const steps = (await store.recent(cluster.record.id)).flatMap(({ record }) => record.steps)
      return steps.flatMap((step) => leftoverStateOf(step) ?? [])
    },
    dependents: (vmid) => deps.dependentsOf(cluster, user, vmid),
    changesOf,
    guestUpdates,
  })
  return { pve, reach, elsewhere }
}

export const wayOf = ({ cluster, user, auth, clusterView }: Actor): PveConnection => ({
  ...userConnection(cluster, user, () => cluster.api(auth)),
  clusterView: () => clusterView,
})
