import type { FastifyBaseLogger } from 'fastify'
import { parseTemperatures } from '@steward/runbooks'
import { createSshAccessService } from './changes/channel/service.ts'
import { createRuns, type Runs } from './changes/runs/area.ts'
import { trustCommand } from './http/certificate/trust-command.ts'
import { followRuns } from './follow-runs.ts'
import { ownInput } from './own-input.ts'
import { findOwnContainer, rollbackEvidence } from './pve/clusters/own-location.ts'
import { readRenumberedGuests } from './pve/clusters/renumbered.ts'
import type { Config } from './config.ts'
import { createOwnDataServices, type OwnDataServices } from './data/own-data/services.ts'
import { createBackupDownloads } from './data/store/backup/backup-downloads.ts'
import type { Database } from './data/store/database.ts'
import type { SecretCipher } from './data/store/secret-cipher.ts'
import { auditLog } from './data/store/tables/audit.ts'
import { backupHistoryStore } from './data/store/tables/backup-history.ts'
import { householdBoardStore } from './data/store/tables/boards.ts'
import { clusterStore } from './data/store/tables/clusters.ts'
import { connectionStore } from './data/store/tables/connections.ts'
import { draftStore } from './data/store/tables/drafts.ts'
import { choiceStore } from './data/store/tables/remembered-choices.ts'
import { findingStore } from './data/store/tables/findings.ts'
import { freezeStore } from './data/store/tables/freezes.ts'
import { historyStore } from './data/store/tables/history.ts'
import { pageCheckStore } from './data/store/tables/page-checks.ts'
import { releaseStore } from './data/store/tables/releases.ts'
import { runSignInStore } from './data/store/tables/run-sign-ins.ts'
import { savedSettingsStore } from './data/store/tables/saved-settings.ts'
import { sessionStore } from './data/store/tables/sessions.ts'
import { createSettingsAuditor } from './data/store/tables/settings-auditor.ts'
import { sshAccessStore } from './data/store/tables/ssh-access.ts'
import { versionStore } from './data/store/tables/versions.ts'
import { createDemo, type Demo } from './demo/demo.ts'
import type { ServerCertificate } from './http/certificate/service.ts'
import { cookies } from './http/plugins/cookies.ts'
import type { WebFiles } from './http/plugins/web-files.ts'
import { createRequestAuth } from './http/routes/auth.ts'
import type { Restart } from './http/routes/setup-backup.ts'
import { createReleaseChecker } from './outbound/internet/releases.ts'
import { runsInContainerEngine } from './installation.ts'
import { findServerAddress } from './runtime/server-address.ts'
import { createWebClient, type WebClient } from './runtime/web-client.ts'
import { createNotificationServices } from './outbound/notifications/services.ts'
import { createBackupRecorder } from './pve/backup-history/recorder.ts'
import type { Cluster } from './pve/clusters/cluster.ts'
import { createClusterRegistry } from './pve/clusters/registry.ts'
import { createConnectionService } from './pve/connections/connections.ts'
import { connectFromEnvironment } from './pve/connections/environment-connection.ts'
import { createHistoryRecorder } from './pve/history/recorder.ts'
import { createEventStreamHub } from './pve/live/hub.ts'
import { createConsoleProxy } from './pve/pass-through/consoles.ts'
import { createUploadService } from './changes/uploads/uploads.ts'
import { createSettingsSaver } from './pve/saved-settings/saver.ts'
import { createVersionQueries } from './pve/versions/queries.ts'
import { createSettingsVersionRecorder } from './pve/versions/recorder.ts'
import { createPageMonitor } from './pve/web-pages/monitor.ts'
import { type Clock } from './runtime/clock.ts'
import { createAccessServices } from './users/access/services.ts'
import { createBoardDeviceService, type BoardDeviceService } from './users/boards/devices.ts'
import { createBoardServices } from './changes/boards/services.ts'
import { createBoardTokens } from './users/boards/tokens.ts'
import { createScriptTokens } from './users/sessions/script-tokens.ts'
import { createSessions } from './users/sessions/sessions.ts'
import { createSetupGate, createReadOnlyAccessCode } from './users/sessions/setup-gate.ts'
import { createSignInService } from './users/sessions/sign-in.ts'
import { build, version } from './version.ts'
import { guestIdentityStore } from './data/store/tables/guest-identities.ts'
import { webPageStore } from './data/store/tables/web-pages.ts'

export type AppDeps = {
  config: Config
  clock: Clock
  log: FastifyBaseLogger
  database: Database
  seal: SecretCipher
  /** null: this server does not use TLS itself. */
  certificate: ServerCertificate | null
  /** The built web app; null: only the API is served. */
  web: WebFiles | null
  /** Identifies this build to browsers that stay open during an upgrade. */
  build: string
  restart?: Restart
  /** The first read-only code, which the browser that has restored a backup already knows. */
  accessCode?: string | undefined
}

/**
 * Creates the server's services and wires them together. Some depend on each other, such as sessions and runs: the
 * earlier one gets a function that is called only once everything exists.
 */
// oxlint-disable-next-line max-lines-per-function -- only wires services together
export async function createServices(deps: AppDeps) {
  const { config, clock, log, database, seal, certificate } = deps
  const hub = createEventStreamHub()
  const consoles = createConsoleProxy(clock)
  const audit = auditLog(database)
  const note = createSettingsAuditor({ clock, audit })
  const history = historyStore(database)
  const backupHistory = backupHistoryStore(database)
  const versions = versionStore(database)
  const outside: WebClient = createWebClient({
    hosts: config.privateHosts,
    proxy: config.playedOutside,
    server: () => findServerAddress(config, runsInContainerEngine, notifications.ownAddresses.forOthers()),
  })
  const sessions = await createSessions({
    store: sessionStore(database),
    keptStore: runSignInStore(database, seal),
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
  const notifications = await createNotificationServices({ ...deps, note, history, registry: () => registry })
  const releases = await createReleaseChecker({
    clock,
    note,
    version,
    repository: build?.repository ?? null,
    store: releaseStore(database),
    proxy: config.playedOutside,
  })
  const storedBoards = householdBoardStore(database, seal)
  const devices: BoardDeviceService = createBoardDeviceService({
    clock,
    seal,
    store: storedBoards,
    onRollback: (unpaired) => ownData.rollbacks.noteNewerKey(unpaired),
  })
  const ownData: OwnDataServices = await createOwnDataServices({
    ...deps,
    note,
    unpairDevices: () => devices.unpairAll(),
    endSessions: () => {
      runs.roots.clear()
      return sessions.endAll()
    },
    renumberSchedules: () => runs.renumberSchedules(),
    ownContainer: () => findOwnContainer(registry.all()),
    clusterTasks: () => registry.all().map(rollbackEvidence),
  })
  const channel = createSshAccessService({
    clock,
    audit,
    store: sshAccessStore(database, seal),
    suggest: (cluster, node) => demo?.sshAddress(cluster, node) ?? null,
  })
  const runs: Runs = await createRuns({
    isDemo: config.demoControlUrl !== null,
    ...deps,
    audit,
    sessions,
    channel,
    outside,
    keyOf: (cluster) => notifications.pveMessages.keyOf(cluster),
    trustFor(url) {
      const root = deps.certificate?.isFor(URL.parse(url)?.hostname ?? '') ? deps.certificate.root() : null
      return root && trustCommand(root)
    },
    registry: () => registry,
    boardTokens: () => boardTokens,
    accessChanges: () => accessServices.accessChanges,
    checkRollback: () => ownData.checkRollback(),
  })
  const freezes = freezeStore(database)
  const identities = guestIdentityStore(database)
  const webPages = webPageStore(database)
  /** The first clusters begin to read before the registry is complete. */
  let clusters = (): readonly Cluster[] => []
  const pages = await createPageMonitor({
    clock,
    proxy: config.playedOutside,
    store: pageCheckStore(database),
    clusters: () => clusters(),
    readTiles: async () => (await storedBoards.list()).flatMap(({ tiles }) => tiles),
  })
  const versionKeeper = createSettingsVersionRecorder({ clock, log, store: versions, clusters: () => clusters() })
  const registry = await createClusterRegistry({
    clock,
    log,
    hub,
    clusterStore: clusterStore(database),
    findings: findingStore(database),
    versions,
    freezes,
    identities,
    backupHistory,
    webPages,
    pages,
    savedSettings: (cluster) => savedSettingsStore(database, seal, cluster),
    isInRun: (cluster, guest) => runs.executor.interrupts(cluster, guest),
    isBrokenByUpdate: (cluster, vmid) => runs.guestUpdates.isBroken(cluster, vmid),
    connections: connectionStore(database, seal),
    own: ownInput({
      clock,
      findCluster: (id): Cluster | null => registry.find(id),
      ownData,
      notifications,
      releases,
      devices,
      runs,
      pages,
    }),
    renumbered: (cluster) => readRenumberedGuests(runs.store, cluster),
    failureSources: (cluster) => ({
      shell: (node) => (command) => channel.ask(cluster, node, command),
      async versions(subject) {
        await versionKeeper.flush()
        return versions.latest(cluster, [{ kind: 'guest', subject }], { before: undefined, limit: 10 })
      },
    }),
    damagedBackups: (cluster) => runs.restoreTests.damagedBackups(cluster),
    onJudged: () => notifications.notifier.round(),
    ticketOf: (cluster, user) => sessions.ticketOf(cluster, user),
  })
  clusters = () => registry.all()
  if (config.pve && !config.demoControlUrl) await connectFromEnvironment(registry, config.pve, clock)
  const boardTokens = await createBoardTokens({ clock, registry, store: storedBoards })
  const settingsSaver = createSettingsSaver({
    clock,
    log,
    clusters,
    nodeFiles: async (cluster, node) =>
      (await channel.provenNodes(cluster)).has(node)
        ? ((await channel.ask(cluster, node, { name: 'node-files' }))?.output ?? '')
        : null,
  })
  const drafts = draftStore(database)
  const choices = choiceStore(database)
  const service = createConnectionService({
    registry,
    audit,
    clock,
    useCode: (code) => terminal.use(code),
    tokenRemovalSteps: (id) => runs.schedules.tokenRemovalSteps(id),
    async onMoved(id) {
      await sessions.forgetCluster(id, 'ending')
      await runs.forgetCredentials(id)
    },
    async onRemoved(id) {
      // A removed cluster's tickets must never be sent to another cluster that later gets the same id.
      await sessions.forgetCluster(id, 'ending')
      for (const part of [runs, drafts, choices, notifications, history, versions, identities, webPages, boardTokens])
        await part.forget(id)
      await backupHistory.forget(id)
      await freezes.save(id, null)
      if (registry.first() === null) door.reopen()
    },
  })
  const signIn = createSignInService({ clock, registry, sessions, log })
  const scripts = createScriptTokens(clock)
  const accessServices = createAccessServices({
    ...deps,
    note,
    registry,
    hub,
    sessions,
    consoles,
    signIn,
    scripts,
    onEnded: runs.onAccessEnded,
  })
  const demo: Demo | null =
    config.demoControlUrl === null
      ? null
      : createDemo(config.demoControlUrl, {
          registry,
          sessions,
          clock,
          database,
          runs,
          channel,
          settingsSaver,
          forgetPast: async (id) => void (await Promise.all([runs.forget(id), backupHistory.forget(id)])),
          saveVersions: () => versionKeeper.round(),
        })
  await demo?.start()
  const door = createSetupGate(
    () => registry.first() !== null,
    (code) => log.warn(`No cluster is connected any more. The code that opens the setup page: ${code}`),
  )
  const terminal = createReadOnlyAccessCode(
    (code) =>
      // A warning, so that it is visible at any usual log level: the new code is shown nowhere else.
      log.warn(`A new read-only code for when PVE can sign nobody in: ${code}`),
    deps.accessCode,
  )
  const jar = cookies(certificate !== null || config.trustedProxy.length > 0)
  const { privateHosts } = config
  followRuns({ log, runs, registry, service, channel, versionKeeper })
  return {
    ...deps,
    ...createBoardServices({
      ...deps,
      store: storedBoards,
      note,
      registry,
      runs,
      devices,
      tokens: boardTokens,
      pages,
    }),
    ...accessServices,
    audit,
    backupHistory,
    backupRecorder: createBackupRecorder({
      clock,
      log,
      store: backupHistory,
      clusters: () => registry.all(),
      renumbered: (cluster) => readRenumberedGuests(runs.store, cluster),
      // The demo's past should be there in the visitor's first minute, and a simulator needs no protection from load.
      isUnpaced: () => demo?.hasPast() ?? false,
    }),
    backups: createBackupDownloads(config, database),
    channel,
    consoles,
    cookies: jar,
    demo,
    door,
    drafts,
    choices,
    history,
    hub,
    note,
    notifications,
    outside,
    ownData,
    pages,
    recorder: createHistoryRecorder({
      clock,
      log,
      store: history,
      clusters: () => registry.all(),
      temperatures: async (cluster, node) =>
        parseTemperatures((await channel.ask(cluster, node, { name: 'temperatures' }))?.output ?? ''),
    }),
    registry,
    releases,
    requestAuth: createRequestAuth({ registry, sessions, cookies: jar, door, scripts, privateHosts }),
    runs,
    service,
    sessions,
    settingsSaver,
    signIn,
    terminal,
    uploads: createUploadService({ clock, audit }),
    versionKeeper,
    versionReads: createVersionQueries({ clock, store: versions, keeper: versionKeeper }),
  }
}

export type Services = Awaited<ReturnType<typeof createServices>>
