import type { DiagnosisStatus } from '@steward/contracts'
import type { GuestObservations } from '@steward/cluster-state'
import type { InternalRuleInput } from '@steward/diagnostics'
import { createApi, type PveApi, type PveAuth, type PveTransport, PveError } from '@steward/pve-client'
import type { RenumberedGuest } from '@steward/runbooks'
import { loadStoredBackups, type StoredBackups } from '../backups/history/stored-backups.ts'
import type { ClusterStore } from '../data/store/tables/clusters.ts'
import type { StoredConnection } from '../data/store/tables/connections.ts'
import type { FindingStore } from '../data/store/tables/findings.ts'
import type { DamagedBackups } from '../data/store/tables/restore-tests.ts'
import type { VersionStore } from '../data/store/tables/versions.ts'
import { unixSeconds, type Clock } from '../runtime/clock.ts'
import type { Log } from '../runtime/log.ts'
import { guestAgentPrivileges, hasPrivilegeAt } from '../pve/permissions/visibility.ts'
import { createDiagnosis, loadFindings, type Diagnosis } from '../health/problems/diagnosis.ts'
import { withUnlistedBackups } from '../health/problems/unlisted-backups.ts'
import type { Installations } from '../rebuild/installations/installations.ts'
import type { FailureSources } from '../pve/failures/sources.ts'
import type { EventStreamHub } from './live/hub.ts'
import { createClusterPoller, type ClusterPoller } from '../pve/readers/cluster-poller.ts'
import { unreadableSinceOf } from '../pve/readers/connection.ts'
import type { RequestBudget } from '../pve/readers/scheduler/budget.ts'
import { restoreLastKnownGuests } from '../pve/readers/sources/last-known-guests.ts'
import type { NewObjectTracker } from './new-objects.ts'
import { packClusterState, unpackClusterState } from './state-store.ts'
import type { UserAccess } from './user-access.ts'

/** A metrics scraper is expected to poll again within this time. */
const askedMs = 2 * 60_000

type Deps = {
  clock: Clock
  log: Log
  hub: EventStreamHub
  store: ClusterStore
  findings: FindingStore
  versions: VersionStore
  budget: RequestBudget
  mayScan: (() => boolean) | undefined
  transport: PveTransport
  /** The transport for Steward's own polling. */
  reading: PveTransport
  newObjects: NewObjectTracker
  userAccess: ReadonlyMap<string, UserAccess>
  record: () => StoredConnection
  own(): InternalRuleInput
  renumbered(): Promise<readonly RenumberedGuest[]>
  /** Only for the shared poller: they are not limited to one user's permissions. */
  installations: Installations
  failureSources: FailureSources
  confirmedPage: (vmid: string) => string | null
  isOnBoard: (vmid: string) => boolean
  observations: Omit<GuestObservations, 'frozenAt'>
  guestSince: (vmid: string) => number
  damagedBackups: () => DamagedBackups
  backupHistory: StoredBackups
  /** The token that lists backups while nobody is signed in. */
  backupAuth(): PveAuth | null
  onBackupAuthRefused(): Promise<void>
  ticketOf(user: string): PveAuth | null
  /** When a user or a program last asked for the data of this poller (monotonic clock). */
  askedAt(poller: ClusterPoller): number
  onClusterState(poller: ClusterPoller): void
  onHistory(prefix: string): void
}

/** The pollers of a cluster: one that reads with the token for everybody, or one for each signed-in user. */
export function createPollers(deps: Deps) {
  const { clock, log, hub, store, record } = deps
  const { id } = record()
  const sharedPrefix = `${id}/token/`
  const personalPrefix = (user: string) => `${id}/user/${user}/`
  const personal = new Map<string, ClusterPoller>()
  const diagnoses = new Map<ClusterPoller, Diagnosis>()
  let shared: ClusterPoller | null = null
  const all = () => [...(shared ? [shared] : []), ...personal.values()]

  function makePoller(
    auth: PveAuth | (() => PveAuth),
    prefix: string,
    restored: Parameters<typeof createClusterPoller>[0]['restored'],
  ): ClusterPoller {
    // In sign-in mode, a user never gets data that was read with another user's ticket.
    const viewerOf = prefix === sharedPrefix ? signedInWith : () => null
    const backupViewerOf = (storage: string) => (prefix === sharedPrefix ? backupListerOf(storage) : null)
    const poller: ClusterPoller = createClusterPoller({
      cluster: { id, name: record().name },
      api: createApi(deps.reading, auth),
      transport: deps.transport,
      clock,
      log,
      budget: deps.budget,
      mayScan: deps.mayScan,
      watched: () => hub.watching(prefix) > 0,
      awaited: () => hub.watching(prefix) > 0 || diagnoses.get(poller)?.judgement().complete === false,
      areMetricsRequested: () => clock.monotonic() - deps.askedAt(poller) < askedMs,
      onClusterState: (from) => deps.onClusterState(from),
      refreshAt: () => diagnoses.get(poller)?.nextTurnAt() ?? Infinity,
      backupViewerOf,
      canOpenArchives: (storage) => prefix !== sharedPrefix || backupViewerOf(storage) !== null,
      agentViewerOf: (vmid) => viewerOf(`/vms/${vmid}`, guestAgentPrivileges),
      confirmedPage: deps.confirmedPage,
      isOnBoard: deps.isOnBoard,
      observations: deps.observations,
      guestSince: deps.guestSince,
      damagedBackups: deps.damagedBackups,
      isRuleOff: (rule) => diagnoses.get(poller)?.settings().switches[rule] === false,
      renumbered: () => deps.renumbered(),
      installations: deps.installations,
      failureSources: prefix === sharedPrefix ? deps.failureSources : undefined,
      onHistory: () => deps.onHistory(prefix),
      restored,
    })
    return poller
  }

  /** PVE's API with the session of a user who has one of these privileges, which the reading token lacks. */
  function signedInWith(path: string, privileges: readonly string[]): PveApi | null {
    for (const { user, permissions } of deps.userAccess.values()) {
      const auth = privileges.some((privilege) => hasPrivilegeAt(permissions, path, privilege))
        ? deps.ticketOf(user)
        : null
      if (auth) return createApi(deps.reading, auth)
    }
    return null
  }

  function backupListerOf(storage: string): PveApi | null {
    const user = signedInWith(`/storage/${storage}`, ['Datastore.Allocate'])
    const auth = deps.backupAuth()
    if (user || !auth) return user
    const api = createApi(deps.reading, auth)
    return {
      ...api,
      call: (...args) =>
        api.call(...args).catch(async (error: unknown) => {
          if (error instanceof PveError && error.kind === 'unauthorized') await deps.onBackupAuthRefused()
          throw error
        }),
    }
  }

  return {
    sharedPrefix,
    judgementOf(poller: ClusterPoller): DiagnosisStatus {
      const status = diagnoses.get(poller)?.judgement() ?? { complete: false, unchecked: [], saveFailed: false }
      const canList = (storage: string) => poller === shared && backupListerOf(storage) !== null
      return withUnlistedBackups(status, poller, canList)
    },
    personalPrefix,
    signedInWith,
    shared: () => shared,
    of: (user: string) => personal.get(user),
    users: () => [...personal.keys()],
    any: () => all()[0] ?? null,
    all,
    diagnosisOf(poller: ClusterPoller): Diagnosis {
      const diagnosis = diagnoses.get(poller)
      if (!diagnosis) throw new Error('a poller without its diagnosis')
      return diagnosis
    },
    async startShared() {
      const { reading, token } = record()
      if (reading !== 'token' || token === null) return
      const stored = await store.clusterState(id)
      const remembered = await loadFindings(deps.findings, id)
      const restoreBackups = await loadStoredBackups(deps.backupHistory, id)
      const guests = await deps.versions.all({ cluster: id, kind: 'guest' })
      const restored = stored ? unpackClusterState(stored, unixSeconds(clock)) : null
      if (restored) deps.newObjects.begin(restored.clusterState)
      shared = makePoller({ kind: 'token', token }, sharedPrefix, restored)
      diagnoses.set(shared, createDiagnosis({ cluster: id, clock, log, remembered, own: () => deps.own() }))
      restoreBackups(shared.gathered())
      restoreLastKnownGuests(shared.gathered(), guests)
      shared.start()
    },
    attend(user: string) {
      if (record().reading !== 'sign-in' || personal.has(user)) return
      const poller = makePoller(() => deps.ticketOf(user) ?? { kind: 'none' }, personalPrefix(user), null)
      personal.set(user, poller)
      diagnoses.set(poller, createDiagnosis({ cluster: id, clock, log, remembered: null }))
      poller.start()
    },
    async dismiss(user: string) {
      const poller = personal.get(user)
      personal.delete(user)
      await poller?.stop()
      if (poller) diagnoses.delete(poller)
    },
    /** PVE's API with the account that reads now: the token or a signed-in user. */
    reader(): PveApi | null {
      const { token } = record()
      if (token !== null) return createApi(deps.reading, { kind: 'token', token })
      const auth = [...personal.keys()].map((user) => deps.ticketOf(user)).find((ticket) => ticket !== null)
      return auth ? createApi(deps.reading, auth) : null
    },
    async saveClusterState() {
      const readAt = shared?.readAt()
      if (!shared || !readAt) return
      const since = unreadableSinceOf(shared.connection())
      const unreadable = since === null ? null : { since, at: unixSeconds(clock) }
      const text = packClusterState(shared.clusterState(), shared.gathered().guestConfigs, unreadable)
      await store.saveClusterState(id, readAt, text)
    },
    async stop() {
      await Promise.all(all().map((poller) => poller.stop()))
      for (const diagnosis of diagnoses.values())
        await diagnosis.save().catch((error: unknown) => log.error({ err: error }, 'findings could not be saved'))
      diagnoses.clear()
      shared = null
      personal.clear()
    },
  }
}
