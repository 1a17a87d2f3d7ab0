import type { Runs } from './run-services.ts'
import type { UpdateTaskService } from '../update-tasks/service.ts'
import { clusterStore } from '../data/store/tables/clusters.ts'
import { connectionStore } from '../data/store/tables/connections.ts'
import { findingStore } from '../data/store/tables/findings.ts'
import { incidentStore } from '../data/store/tables/incidents.ts'
import { freezeStore } from '../data/store/tables/freezes.ts'
import { guestIdentityStore } from '../data/store/tables/guest-identities.ts'
import { pageCheckStore } from '../data/store/tables/page-checks.ts'
import { savedSettingsStore } from '../data/store/tables/saved-settings.ts'
import { webPageStore } from '../data/store/tables/web-pages.ts'
import { ownInput } from '../own-input.ts'
import type { Cluster } from '../clusters/cluster.ts'
import { createClusterRegistry, type ClusterRegistry } from '../clusters/registry.ts'
import { readRenumberedGuests } from '../data/store/renumbered-guests.ts'
import { createConnectionService } from '../clusters/connections/connections.ts'
import { createPageDiagnoses } from '../health/symptoms/page-diagnoses.ts'
import { createSettingsVersionRecorder } from '../history/versions/recorder.ts'
import { createPageMonitor } from '../health/web-checks/monitor.ts'
import { createSetupGate, createReadOnlyAccessCode } from '../users/sessions/setup-gate.ts'
import type { Core } from './core.ts'
import type { Later } from './deps.ts'

/** The connected clusters, which begin to read at once, and the two services that they read from. */
export async function wireRegistry(core: Core & { updateTasks: UpdateTaskService }, runs: Runs, later: Later) {
  const { config, clock, log, database, seal, onClusterRemoved } = core
  const { backupHistory, channel, hub, notifications, sessions, storedBoards, versions } = core
  const pages = await createPageMonitor({
    clock,
    proxy: config.playedOutside,
    store: pageCheckStore(database),
    clusters: later.clusters,
    readTiles: async () => (await storedBoards.list()).flatMap(({ tiles }) => tiles),
  })
  const versionKeeper = createSettingsVersionRecorder({
    clock,
    log,
    store: versions,
    onClusterRemoved,
    clusters: later.clusters,
  })
  const registry = await createClusterRegistry({
    clock,
    log,
    hub,
    onClusterRemoved,
    mayScan: core.mayScan,
    clusterStore: clusterStore(database),
    findings: findingStore(database),
    incidents: incidentStore(database),
    versions,
    freezes: freezeStore(database),
    identities: guestIdentityStore(database),
    backupHistory,
    webPages: webPageStore(database),
    pages,
    savedSettings: (cluster) => savedSettingsStore(database, seal, cluster),
    isInRun: (cluster, guest) => runs.executor.interrupts(cluster, guest),
    incompleteShutdown: (cluster) => runs.executor.stoppingNodes(cluster).incomplete,
    isBrokenByUpdate: (cluster, vmid) => runs.guestUpdates.isBroken(cluster, vmid),
    powerCutFor: runs.powerCutFor,
    backupToken: runs.backupToken,
    upsOf: (cluster) => runs.upsMonitor.status(cluster),
    connections: connectionStore(database, seal),
    own: ownInput({
      ...core,
      runs,
      pages,
      pageDiagnoses: createPageDiagnoses({ clock, log, pages }),
      findCluster: (id): Cluster | null => registry.find(id),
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
  return { pages, registry, versionKeeper }
}

/** Adding, moving and removing clusters, and the two codes in the log that allow it when nobody can sign in. */
export function wireConnections(core: Core, runs: Runs, registry: ClusterRegistry) {
  const { audit, clock, log, sessions } = core
  const setupGate = createSetupGate(
    () => registry.first() !== null,
    (code) => log.warn(`No cluster is connected any more. The code that opens the setup page: ${code}`),
  )
  const accessCode = createReadOnlyAccessCode(
    (code) =>
      // A warning, so that it is visible at any usual log level: the new code is shown nowhere else.
      log.warn(`A new read-only code for when PVE can sign nobody in: ${code}`),
    core.firstAccessCode,
  )
  const connections = createConnectionService({
    registry,
    audit,
    clock,
    useCode: (code) => accessCode.use(code),
    heldTokensOf: runs.heldTokensOf,
    async onMoved(id) {
      await sessions.forgetCluster(id, 'ending')
      await runs.forgetCredentials(id)
    },
    async onRemoved(id) {
      await core.cleanUpCluster(id)
      if (registry.first() === null) setupGate.reopen()
    },
  })
  return { accessCode, connections, setupGate }
}
