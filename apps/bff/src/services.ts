import type { FastifyBaseLogger } from 'fastify'
import { changesMembership, joinedBy, temperaturesIn, type RunRecord } from '@steward/runbooks'
import { createChannelService, type ChannelService } from './changes/channel/service.ts'
import { createRuns, type Runs } from './changes/runs/area.ts'
import { refreshAfter } from './changes/runs/execute/refresh-after.ts'
import { readRenumbered } from './changes/runs/renumbered.ts'
import type { Config } from './config.ts'
import { createOwnData, type OwnDataArea } from './data/own-data/area.ts'
import { createOwnBackups } from './data/store/backup/own-backup.ts'
import type { Database } from './data/store/database.ts'
import type { Seal } from './data/store/seal.ts'
import { auditLog } from './data/store/tables/audit.ts'
import { boardStore } from './data/store/tables/boards.ts'
import { channelStore } from './data/store/tables/channels.ts'
import { clusterStore } from './data/store/tables/clusters.ts'
import { connectionStore } from './data/store/tables/connections.ts'
import { draftStore } from './data/store/tables/drafts.ts'
import { findingStore } from './data/store/tables/findings.ts'
import { freezeStore } from './data/store/tables/freezes.ts'
import { historyStore } from './data/store/tables/history.ts'
import { keptSignInStore } from './data/store/tables/kept-sign-ins.ts'
import { releaseStore } from './data/store/tables/releases.ts'
import { sessionStore } from './data/store/tables/sessions.ts'
import { settingsNotes } from './data/store/tables/settings-notes.ts'
import { versionStore } from './data/store/tables/versions.ts'
import { createDemo, type Demo } from './demo/demo.ts'
import type { ServerCertificate } from './http/certificate/service.ts'
import { cookies } from './http/plugins/cookies.ts'
import type { WebFiles } from './http/plugins/web-files.ts'
import { createRequestAuth } from './http/routes/auth.ts'
import { createOutside } from './outbound/internet/outside.ts'
import { createReleases, type Releases } from './outbound/internet/releases.ts'
import { createNotifications, type Notifications } from './outbound/notifications/area.ts'
import { createRegistry, type Registry } from './pve/clusters/registry.ts'
import { createConnections } from './pve/connections/connections.ts'
import { environmentConnection } from './pve/connections/environment-connection.ts'
import type { ConnectionService } from './pve/connections/service.ts'
import { nothingOwn } from './pve/diagnosis/rule-inputs.ts'
import { createRecorder } from './pve/history/recorder.ts'
import { createHub } from './pve/live/hub.ts'
import { createConsoles } from './pve/pass-through/consoles.ts'
import { createUploads } from './pve/pass-through/uploads.ts'
import { createVersionKeeper, type VersionKeeper } from './pve/versions/keeper.ts'
import { createVersionReads } from './pve/versions/read.ts'
import { changedBy } from './pve/versions/related.ts'
import { type Clock } from './runtime/clock.ts'
import type { Log } from './runtime/log.ts'
import { createAccessKeeper } from './users/access/access-keeper.ts'
import { createBoardTokens } from './users/boards/access.ts'
import { createHousehold } from './users/boards/area.ts'
import { createDevices, type Devices } from './users/boards/devices.ts'
import { createScriptTokens } from './users/sessions/script-tokens.ts'
import { createSessions } from './users/sessions/sessions.ts'
import { createSetupDoor, createTerminalCode } from './users/sessions/setup-door.ts'
import { createSignIn } from './users/sessions/sign-in.ts'
import { build, version } from './version.ts'
import type { OwnInput } from '@steward/diagnostics'
import { guestIdentityStore } from './data/store/tables/guest-identities.ts'
import { webPageStore } from './data/store/tables/web-pages.ts'

export type AppDeps = {
  config: Config
  clock: Clock
  log: FastifyBaseLogger
  database: Database
  seal: Seal
  /** null: this server does not use TLS itself. */
  certificate: ServerCertificate | null
  /** The built web app; null: only the API is served. */
  web: WebFiles | null
  /** Identifies this build to browsers that stay open during an upgrade. */
  build: string
}

/**
 * Creates the server's services and wires them together. Some depend on each other, such as sessions and runs: the
 * earlier one gets a function that is called only once everything exists.
 */
export async function createServices(deps: AppDeps) {
  const { config, clock, log, database, seal, certificate } = deps
  const hub = createHub()
  const consoles = createConsoles(clock)
  const audit = auditLog(database)
  const note = settingsNotes({ clock, audit })
  const history = historyStore(database)
  const versions = versionStore(database)
  const outside = createOutside({ hosts: config.privateHosts, proxy: config.playedOutside })
  const sessions = await createSessions({
    store: sessionStore(database),
    keptStore: keptSignInStore(database, seal),
    clock,
    onOpen() {
      runs.wake()
      runs.cleanUps.note()
    },
    onEnd: (session) => {
      hub.closeSession(session.idHash)
      consoles.endSession(session.idHash)
      for (const holder of session.holders.values())
        if (!sessions.ticketOf(holder.cluster, holder.user)) void registry.find(holder.cluster)?.dismiss(holder.user)
    },
  })
  const notifications = await createNotifications({ ...deps, note, history, registry: () => registry })
  const releases = await createReleases({
    clock,
    note,
    version,
    repository: build?.repository ?? null,
    store: releaseStore(database),
    proxy: config.playedOutside,
  })
  const storedBoards = boardStore(database, seal)
  const devices: Devices = createDevices({
    clock,
    seal,
    store: storedBoards,
    onRollback: (unpaired) => ownData.rollbacks.noteNewerKey(unpaired),
  })
  const ownData: OwnDataArea = await createOwnData({
    ...deps,
    note,
    unpairDevices: () => devices.unpairAll(),
    clusters: () => registry.all(),
  })
  const channel = createChannelService({
    clock,
    audit,
    store: channelStore(database, seal),
    suggest: (cluster, node) => demo?.sshAddress(cluster, node) ?? null,
  })
  const runs: Runs = await createRuns({
    ...deps,
    audit,
    sessions,
    channel,
    outside,
    pveMessages: notifications.pveMessages,
    registry: () => registry,
    boardTokens: () => boardTokens,
  })
  const freezes = freezeStore(database)
  const identities = guestIdentityStore(database)
  const webPages = webPageStore(database)
  const registry = await createRegistry({
    clock,
    log,
    hub,
    clusterStore: clusterStore(database),
    findings: findingStore(database),
    freezes,
    identities,
    webPages,
    connections: connectionStore(database, seal),
    own: ownInput({ ownData, notifications, releases, devices, runs }),
    renumbered: (cluster) => readRenumbered(runs.store, cluster),
    onJudged: () => notifications.notifier.round(),
    ticketOf: (cluster, user) => sessions.ticketOf(cluster, user),
  })
  if (config.pve && !config.demoControlUrl) await environmentConnection(registry, config.pve, clock)
  const boardTokens = await createBoardTokens({ clock, registry, store: storedBoards })
  const drafts = draftStore(database)
  const service = createConnections({
    registry,
    audit,
    clock,
    useCode: (code) => terminal.use(code),
    async onMoved(id) {
      await sessions.forgetCluster(id, 'ending')
      await runs.forgetCredentials(id)
    },
    async onRemoved(id) {
      // A removed cluster's tickets must never be sent to another cluster that later gets the same id.
      await sessions.forgetCluster(id, 'ending')
      for (const part of [runs, drafts, notifications, history, versions, identities, webPages, boardTokens])
        await part.forget(id)
      await freezes.save(id, null)
      if (registry.first() === null) door.reopen()
    },
  })
  const signIn = createSignIn({ clock, registry, sessions, log })
  const versionKeeper = createVersionKeeper({ clock, log, store: versions, clusters: () => registry.all() })
  const demo: Demo | null =
    config.demoControlUrl === null
      ? null
      : createDemo(config.demoControlUrl, {
          registry,
          sessions,
          clock,
          database,
          forgetRuns: (id) => runs.forget(id),
          saveVersions: () => versionKeeper.round(),
        })
  await demo?.start()
  const door = createSetupDoor(
    () => registry.first() !== null,
    (code) => log.warn(`No cluster is connected any more. The code that opens the setup page: ${code}`),
  )
  const terminal = createTerminalCode((code) =>
    // A warning, so that it is visible at any usual log level: the new code is shown nowhere else.
    log.warn(`A new read-only code for when PVE can sign nobody in: ${code}`),
  )
  const jar = cookies(certificate !== null || config.trustedProxy.length > 0)
  const { privateHosts } = config
  const scripts = createScriptTokens(clock)
  followRuns({ log, runs, registry, service, channel, versionKeeper })
  return {
    ...deps,
    ...createHousehold({
      ...deps,
      store: storedBoards,
      note,
      registry,
      runs,
      devices,
      tokens: boardTokens,
    }),
    access: createAccessKeeper({ clock, log, registry, hub, sessions }),
    audit,
    backups: createOwnBackups(config, database),
    channel,
    consoles,
    cookies: jar,
    demo,
    door,
    drafts,
    history,
    hub,
    note,
    notifications,
    outside,
    ownData,
    recorder: createRecorder({
      clock,
      log,
      store: history,
      clusters: () => registry.all(),
      temperatures: async (cluster, node) =>
        temperaturesIn((await channel.ask(cluster, node, { name: 'temperatures' }))?.output ?? ''),
    }),
    registry,
    releases,
    requestAuth: createRequestAuth({ registry, sessions, cookies: jar, door, scripts, privateHosts }),
    runs,
    service,
    sessions,
    signIn,
    terminal,
    uploads: createUploads({ clock, audit }),
    versionKeeper,
    versionReads: createVersionReads({ clock, store: versions, keeper: versionKeeper }),
  }
}

export type Services = Awaited<ReturnType<typeof createServices>>

type OwnSources = {
  ownData: OwnDataArea
  notifications: Notifications
  releases: Releases
  devices: Devices
  runs: Runs
}

/** Rule input from Steward itself. Some of it concerns no cluster and is reported with the first one. */
const ownInput =
  ({ ownData, notifications, releases, devices, runs }: OwnSources) =>
  (cluster: string, isHome: boolean): Omit<OwnInput, 'overload'> => ({
    failingTargets: isHome ? notifications.notifier.failing() : nothingOwn.failingTargets,
    newerVersions: isHome ? releases.newer() : nothingOwn.newerVersions,
    lockedDevices: isHome ? devices.locked() : nothingOwn.lockedDevices,
    ownData: isHome ? ownData.ruleInput() : nothingOwn.ownData,
    plannedChanges: runs.scheduleProblems.of(cluster),
    removedGuests: runs.removedGuests.of(cluster),
    stoppingNodes: runs.executor.stoppingNodes(cluster),
    pveMessages: notifications.pveMessages.of(cluster),
  })

type Followed = {
  log: Log
  runs: Runs
  registry: Registry
  service: ConnectionService
  channel: ChannelService
  versionKeeper: VersionKeeper
}

/** A change may have altered the cluster itself, or made a node with its own connection a member of it. */
function followRuns({ log, runs, registry, service, channel, versionKeeper }: Followed) {
  const takeIn = async (run: RunRecord) => {
    for (const joined of joinedBy(run)) await service.takeIn(run.cluster, joined, run)
  }
  const progressOf = new WeakMap<RunRecord, string>()
  function readSettings(run: RunRecord) {
    const cluster = registry.find(run.cluster)
    const read = async () => {
      const objects = changedBy(run)
      if (cluster && objects.length > 0) await versionKeeper.refresh(cluster, objects, 0)
    }
    read().catch((error: unknown) =>
      log.warn({ err: error, run: run.id }, 'the settings of a change could not be read'),
    )
  }
  runs.executor.onBegin(readSettings)
  runs.executor.onSettled((run) => {
    // A run that waits is woken every few seconds, but has only written something new if a step has moved on.
    const progress = run.steps.map(({ state }) => state).join()
    if (progressOf.get(run) !== progress && run.steps.some(({ intent }) => intent)) readSettings(run)
    progressOf.set(run, progress)
    runs.removedGuests.note()
    const cluster = registry.find(run.cluster)
    if (changesMembership(run)) cluster?.wake()
    if (cluster)
      refreshAfter(run, cluster, { store: runs.store, channel, service }).catch((error: unknown) => {
        log.warn({ err: error, run: run.id }, 'the state after a change could not be applied')
      })
    takeIn(run).catch((error: unknown) => {
      log.warn({ err: error, run: run.id }, 'the connection of a joined node could not be merged into its cluster')
    })
  })
}
