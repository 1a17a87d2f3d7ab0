import type { ClusterStatus, UpsStatus, GuestRow } from '@steward/contracts'
import type { InternalRuleInput } from '@steward/diagnostics'
import { createApi, type TicketAuth, type PveAuth } from '@steward/pve-client'
import type { PowerCut, RenumberedGuest } from '@steward/runbooks'
import PQueue from 'p-queue'
import { budgetFor, createClusterTransport, endpointsOf } from './cluster-transport.ts'
import { pollerDelegates } from './poller-delegates.ts'
import type { StoredBackups } from '../backups/history/stored-backups.ts'
import type { ClusterStore } from '../data/store/tables/clusters.ts'
import type { StoredConnection } from '../data/store/tables/connections.ts'
import type { FindingStore } from '../data/store/tables/findings.ts'
import type { FreezeStore } from '../data/store/tables/freezes.ts'
import type { GuestIdentityStore } from '../data/store/tables/guest-identities.ts'
import type { DamagedBackups } from '../data/store/tables/restore-tests.ts'
import type { SavedSettingsStore } from '../data/store/tables/saved-settings.ts'
import type { VersionStore } from '../data/store/tables/versions.ts'
import type { WebPageStore } from '../data/store/tables/web-pages.ts'
import type { Clock } from '../runtime/clock.ts'
import type { Log } from '../runtime/log.ts'
import { accessFilterOf, fullAccess } from '../pve/permissions/visibility.ts'
import { readingsToRecheck } from '../health/problems/recheck.ts'
import type { FailureSources } from '../pve/failures/sources.ts'
import type { EventStreamHub } from './live/hub.ts'
import { createRunUpdatePublisher } from './live/run-updates.ts'
import type { ClusterPoller } from '../pve/readers/cluster-poller.ts'
import { unreadableSinceOf } from '../pve/readers/connection.ts'
import { createInstallations, type Installations } from '../rebuild/installations/installations.ts'
import { createConfirmedWebPages } from '../health/web-checks/confirmed-pages.ts'
import type { PageMonitor } from '../health/web-checks/monitor.ts'
import { guestPageId } from '../health/web-checks/targets.ts'
import type { Cluster } from './cluster.ts'
import { describeConnection, connectionState } from './connection-status.ts'
import { createGuestIdentities } from './guest-identities.ts'
import { createNewObjectTracker } from './new-objects.ts'
import { createPollers } from './pollers.ts'
import { createStateSaver } from './state-saver.ts'
import { toStoredUserAccess, type UserAccess } from './user-access.ts'
import { createClusterViews } from './views.ts'
import type { IncidentStore } from '../data/store/tables/incidents.ts'
import { createIncidentTracker, summarizeIncidents, type IncidentStatus } from '../health/incidents/tracker.ts'

const newsLifeMs = 30 * 24 * 3600_000

export type ClusterDeps = {
  clock: Clock
  log: Log
  hub: EventStreamHub
  mayScan: (() => boolean) | undefined
  clusterStore: ClusterStore
  findings: FindingStore
  incidents: IncidentStore
  versions: VersionStore
  freezes: FreezeStore
  identities: GuestIdentityStore
  webPages: WebPageStore
  pages: PageMonitor
  savedSettings(cluster: string): SavedSettingsStore
  isInRun(cluster: string, guest: Pick<GuestRow, 'id' | 'node'>): boolean
  incompleteShutdown(cluster: string): InternalRuleInput['stoppingNodes']['incomplete']
  isBrokenByUpdate(cluster: string, vmid: number): boolean
  upsOf(cluster: string): UpsStatus | null
  powerCutFor(cluster: string, user: string): PowerCut | null
  backupToken: { authIn(cluster: string): PveAuth | null; checkRefused(cluster: Cluster): Promise<void> }
  backupHistory: StoredBackups
  /** Another connected cluster that this single node has joined. */
  joined(record: StoredConnection): { cluster: string; name: string } | null
  /** Rule input from Steward itself, in addition to the token's readings. */
  own(cluster: string): Omit<InternalRuleInput, 'installations'>
  renumbered(cluster: string): Promise<readonly RenumberedGuest[]>
  failureSources(cluster: string): FailureSources
  damagedBackups(cluster: string): Promise<DamagedBackups>
  /** Called after the rules have evaluated new readings: a notification may be due at once. */
  onJudged(): void
  /** The newest ticket of a user who is signed in to this cluster. */
  ticketOf(cluster: string, user: string): TicketAuth | null
}

// oxlint-disable-next-line max-lines-per-function -- wires parts that refer to each other, behind one facade
export async function createCluster(deps: ClusterDeps, initial: StoredConnection): Promise<Cluster> {
  const { clock, hub, log } = deps
  const { id } = initial
  let record = initial
  const { budget, transport, guard, divided, observeNodes } = await createClusterTransport(deps, initial, {
    all: (): readonly ClusterPoller[] => pollers.all(),
    any: (): ClusterPoller | null => pollers.any(),
  })
  const userAccess = new Map<string, UserAccess>()
  const newObjects = createNewObjectTracker()
  const joined = () => deps.joined(record)
  const identities = await createGuestIdentities<ClusterPoller>({
    cluster: id,
    clock,
    log,
    store: deps.identities,
    onReused(vmid, foundBy) {
      for (const poller of new Set([foundBy, ...pollers.all()])) {
        poller.forgetGuest(vmid)
        pollers.diagnosisOf(poller).forgetGuest(vmid)
      }
    },
  })
  const guestSince = (vmid: string) => identities.reused().get(vmid) ?? 0
  const webPages = await createConfirmedWebPages(id, deps.webPages, guestSince)
  const installations: Installations = await createInstallations({
    clock,
    store: deps.savedSettings(id),
    onChange: () => pollers.all().forEach(publish),
  })
  let damagedBackups = await deps.damagedBackups(id)
  const pollers = createPollers({
    clock,
    log,
    hub,
    store: deps.clusterStore,
    findings: deps.findings,
    versions: deps.versions,
    budget,
    mayScan: deps.mayScan,
    transport,
    reading: divided.own,
    newObjects,
    userAccess,
    confirmedPage: webPages.confirmed,
    isOnBoard: (vmid) => deps.pages.isOnBoard(id, vmid),
    observations: {
      isInRun: (guest) => deps.isInRun(id, guest),
      incompleteShutdown: () => deps.incompleteShutdown(id),
      isBrokenByUpdate: (vmid) => deps.isBrokenByUpdate(id, vmid),
      pageCheck(vmid) {
        const page = webPages.find(vmid)
        return page && deps.pages.resultOf(guestPageId(id, page))
      },
    },
    guestSince,
    backupHistory: deps.backupHistory,
    backupAuth: () => deps.backupToken.authIn(id),
    onBackupAuthRefused: () => deps.backupToken.checkRefused(cluster),
    damagedBackups: () => damagedBackups,
    record: () => record,
    own: () => ({ ...deps.own(id), installations: installations.ruleInput() }),
    renumbered: () => deps.renumbered(id),
    installations,
    failureSources: deps.failureSources(id),
    ticketOf: (user) => deps.ticketOf(id, user),
    askedAt: (poller) => views.askedAt(poller),
    onClusterState: publish,
    onHistory: (prefix) => views.publish(prefix, { type: 'changed', topic: 'history' }),
  })
  const { sharedPrefix, personalPrefix } = pollers
  const incidents = await createIncidentTracker({
    cluster: id,
    clock,
    log,
    store: deps.incidents,
    onChange() {
      const shared = pollers.shared()
      if (shared) views.update(shared)
      views.publish(sharedPrefix, { type: 'changed', topic: 'incidents' })
    },
  })
  function followIncidents(): IncidentStatus | null {
    const poller = pollers.shared()
    if (!poller) return null
    const connection = connectionState(record, { transport, joined: joined(), reading: poller.connection() })
    return incidents.update({ poller, diagnosis: pollers.diagnosisOf(poller), name: record.name, connection })
  }
  const views = createClusterViews({
    clock,
    hub,
    diagnosisOf: (poller) => pollers.diagnosisOf(poller),
    incidentsOf: (poller) => (poller === pollers.shared() ? incidents.all() : []),
    refresh: publish,
    originOf(poller, access, vmid) {
      const seesAll = poller === pollers.shared() && access.seesAll
      const isUnconfirmed = identities.unconfirmed(poller).has(vmid)
      return isUnconfirmed && !seesAll ? { since: Infinity, lastRun: Infinity } : identities.originOf(vmid)
    },
    shownOf: (poller) => ({
      ...poller.clusterState(),
      unconfirmed: identities.unconfirmed(poller),
      findings: pollers.diagnosisOf(poller).findings(),
      ...(poller === pollers.shared() && { held: newObjects.held }),
    }),
    statusOf(poller): ClusterStatus {
      const pollerStatus = poller.status()
      const connection = connectionState(record, { transport, joined: joined(), reading: pollerStatus.connection })
      const ups = deps.upsOf(id)
      const reinstalled = connection.state !== 'joined' && installations.sighted()
      return {
        ...pollerStatus,
        ...(reinstalled && { reinstalled }),
        connection,
        judgement: pollers.judgementOf(poller),
        freeze: cluster.freeze,
        ...(ups && { ups }),
        ...(poller === pollers.shared() && summarizeIncidents(incidents.all())),
      }
    },
  })

  /** Called for a new cluster state, and when only the time of reading has changed. */
  function publish(poller: ClusterPoller) {
    // First, because a change of an incident updates the views at once.
    if (poller === pollers.shared()) newObjects.observe(poller.clusterState(), hub.watching(sharedPrefix) > 0)
    budget.perMinute = budgetFor(record, poller.clusterState().nodes.size)
    observeNodes(poller)
    identities.unconfirmed(poller)
    poller.gathered().backups.update(poller.clusterState())
    pollers.diagnosisOf(poller).update(poller, identities.reused())
    if (poller === pollers.shared()) followIncidents()
    if (poller === pollers.shared()) deps.onJudged()
    views.update(poller)
    if (poller === pollers.shared())
      saver.saveIfOutagesChanged(poller.clusterState(), unreadableSinceOf(poller.connection()))
  }

  const saver = createStateSaver(clock, () =>
    pollers
      .saveClusterState()
      .catch((error: unknown) => log.error({ err: error, cluster: id }, 'the cluster state could not be saved')),
  )
  let freeze = await deps.freezes.read(id)
  let news = await deps.clusterStore.news(id)
  let stalledChecks = 0
  /** Restarts of the pollers run one after the other. */
  const restarts = new PQueue({ concurrency: 1 })
  const cluster: Cluster = {
    get record() {
      return record
    },
    transport,
    guard,
    userAccess,
    realms: null,
    newObjects,
    identities,
    installations,
    webPages,
    incidents,
    followIncidents,
    upsStatus: () => deps.upsOf(id),
    powerCutFor: (user) => deps.powerCutFor(id, user),
    checkWebPage: (vmid) => deps.pages.checkGuestNow(id, vmid),
    statusOfPage: (url) => deps.pages.statusOf(url),
    api: (auth) => createApi(divided.of(auth), auth),
    ...pollerDelegates(pollers),
    isWell() {
      const shared = pollers.shared()
      return !cluster.isStalled() && !(shared && pollers.diagnosisOf(shared).judgement().saveFailed)
    },
    reportStall() {
      const before = stalledChecks
      stalledChecks = cluster.isStalled() ? before + 1 : 0
      // After the whole process was suspended, reading is late for a moment and then catches up by itself.
      if (stalledChecks === 3) log.error({ cluster: id }, 'reading has stalled')
      else if (stalledChecks > 0 || before === 0) return
      for (const poller of pollers.all()) views.update(poller)
    },
    restartReading: () =>
      restarts.add(async () => {
        const users = pollers.users()
        await cluster
          .saveClusterState()
          .catch((error: unknown) => log.warn({ err: error }, 'the cluster state was not saved'))
        await pollers.stop()
        views.close()
        await pollers.startShared()
        for (const user of users) pollers.attend(user)
      }),
    clusterView(user) {
      const shared = pollers.shared()
      if (shared)
        return views.of(shared, sharedPrefix, userAccess.get(user)?.access ?? accessFilterOf(user, {}, new Set()))
      const poller = pollers.of(user)
      return poller ? views.of(poller, personalPrefix(user), fullAccess) : null
    },
    clusterViewWith(access) {
      const shared = pollers.shared()
      return shared && views.of(shared, sharedPrefix, access)
    },
    terminalView() {
      const poller = pollers.any()
      return poller && views.of(poller, pollers.shared() ? sharedPrefix : `${id}/terminal/`, fullAccess)
    },
    async setUserAccess(viewer, keep) {
      const before = userAccess.get(viewer.user)
      userAccess.set(viewer.user, viewer)
      // An open stream keeps the access that it was opened with, so a withdrawn permission must end it.
      if (before?.access.key !== viewer.access.key) hub.closeUser({ cluster: id, user: viewer.user })
      if (keep) await deps.clusterStore.saveViewer(toStoredUserAccess(id, viewer))
    },
    showNewObjects(upTo) {
      const shared = pollers.shared()
      if (newObjects.release(upTo) && shared) publish(shared)
    },
    connection: () =>
      describeConnection(record, {
        transport,
        pollerStatus: pollers.any()?.status() ?? null,
        realms: cluster.realms,
        joined: joined(),
        budget,
        nowMs: clock.monotonic(),
      }),
    news: () => (news && clock.now() - news.at * 1000 < newsLifeMs ? news : null),
    async noteNews(next) {
      await deps.clusterStore.saveNews(id, next)
      news = next
    },
    async apply(next) {
      const readingChanged = next.reading !== record.reading || next.token !== record.token
      record = next
      transport.update(endpointsOf(next))
      budget.perMinute = budgetFor(next, pollers.any()?.clusterState().nodes.size)
      if (!readingChanged) return cluster.wake()
      await restarts.add(async () => {
        await pollers.stop()
        views.close()
        await pollers.startShared()
      })
    },
    async recheck() {
      const shared = pollers.shared()
      if (shared?.status().connection.state !== 'connected' || hub.watching(sharedPrefix) === 0) return
      await shared.readNow(
        readingsToRecheck(pollers.diagnosisOf(shared).findings().values(), shared.gathered().inputs, clock.monotonic()),
      )
    },
    get freeze() {
      // A freeze ends by itself at its time.
      return freeze?.until !== null && freeze !== null && freeze.until * 1000 <= clock.now() ? null : freeze
    },
    async changeFreeze(next) {
      await deps.freezes.save(id, next)
      freeze = next
      for (const poller of pollers.all()) publish(poller)
    },
    room: () => budget.sustainedRoom(clock.monotonic()),
    async reloadDamagedBackups() {
      damagedBackups = await deps.damagedBackups(id)
      for (const poller of pollers.all()) poller.gathered().backups.update(poller.clusterState())
      cluster.showChange()
      cluster.publishChange('backups')
    },
    publishRun: createRunUpdatePublisher((message) => views.publish('', message)),
    publishChange: (topic) => views.publish('', { type: 'changed', topic }),
    prune() {
      views.prune()
      saver.saveIfDue()
    },
    async stop() {
      await restarts.onIdle()
      await cluster.saveClusterState()
      await pollers.stop()
      await identities.save()
      await incidents.save()
      views.close()
      await transport.close()
    },
  }
  await pollers.startShared()
  for (const poller of pollers.all()) incidents.observe(poller)
  return cluster
}
