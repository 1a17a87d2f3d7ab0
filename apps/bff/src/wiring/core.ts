import { createSshAccessService } from '../channel/service.ts'
import { createOwnDataServices, type OwnDataServices } from '../data/own-data/services.ts'
import { auditLog } from '../data/store/tables/audit.ts'
import { backupHistoryStore } from '../data/store/tables/backup-history.ts'
import { householdBoardStore } from '../data/store/tables/boards.ts'
import { historyStore } from '../data/store/tables/history.ts'
import { releaseStore } from '../data/store/tables/releases.ts'
import { runSignInStore } from '../data/store/tables/run-sign-ins.ts'
import { sessionStore } from '../data/store/tables/sessions.ts'
import { createSettingsAuditor } from '../data/store/tables/settings-auditor.ts'
import { jsonSetting } from '../data/store/tables/settings.ts'
import { sshAccessStore } from '../data/store/tables/ssh-access.ts'
import { versionStore } from '../data/store/tables/versions.ts'
import { runsInContainerEngine } from '../installation.ts'
import { createReleaseChecker } from '../outbound/internet/releases.ts'
import { createNotificationServices } from '../outbound/notifications/services.ts'
import { findOwnContainer, rollbackEvidence } from '../clusters/own-location.ts'
import { createEventStreamHub } from '../clusters/live/hub.ts'
import { createConsoleProxy } from '../pve/pass-through/consoles.ts'
import { createClusterRemoval } from '../runtime/cluster-removal.ts'
import { findServerAddress } from '../runtime/server-address.ts'
import { createWebClient, type WebClient } from '../runtime/web-client.ts'
import { createBoardDeviceService, type BoardDeviceService } from '../boards/devices.ts'
import { createReportLog } from '../boards/report-log.ts'
import { createSessions } from '../users/sessions/sessions.ts'
import { build, version } from '../version.ts'
import type { AppDeps, Later } from './deps.ts'

/** The services and shared stores that runs and clusters are built on. */
export async function wireCore(deps: AppDeps, later: Later) {
  const { config, clock, database, seal } = deps
  const { onClusterRemoved, cleanUpCluster } = createClusterRemoval()
  const hub = createEventStreamHub()
  const consoles = createConsoleProxy(clock)
  const audit = auditLog(database)
  const auditSettings = createSettingsAuditor({ clock, audit })
  const history = historyStore(database)
  const backupHistory = backupHistoryStore(database)
  const versions = versionStore(database)
  const webClient: WebClient = createWebClient({
    hosts: config.privateHosts,
    proxy: config.playedOutside,
    server: () => findServerAddress(config, runsInContainerEngine, notifications.ownAddresses.forOthers()),
  })
  const sessions = await createSessions({
    store: sessionStore(database),
    keptStore: runSignInStore(database, seal),
    clock,
    onClusterRemoved,
    onOpen() {
      later.runs().wake()
      later.runs().cleanUps.note()
    },
    onEnd: (session) => {
      hub.closeSession(session.idHash)
      consoles.endSession(session.idHash)
      for (const holder of session.holders.values())
        if (!sessions.ticketOf(holder.cluster, holder.user))
          void later.registry().find(holder.cluster)?.dismiss(holder.user)
    },
  })
  const notifications = await createNotificationServices({
    ...deps,
    auditSettings,
    history,
    onClusterRemoved,
    registry: later.registry,
    restoredAt: (): number | undefined => ownData.rollbacks.current()?.at,
  })
  const releases = await createReleaseChecker({
    clock,
    auditSettings,
    version,
    repository: build?.repository ?? null,
    store: releaseStore(database),
    proxy: config.playedOutside,
  })
  const storedBoards = householdBoardStore(database, seal)
  const reportLog = await createReportLog(jsonSetting(database, 'board-reports'), onClusterRemoved)
  const devices: BoardDeviceService = createBoardDeviceService({
    clock,
    seal,
    store: storedBoards,
    onRollback: (unpaired) => ownData.rollbacks.noteNewerKey(unpaired),
  })
  const ownData: OwnDataServices = await createOwnDataServices({
    ...deps,
    auditSettings,
    unpairDevices: () => devices.unpairAll(),
    endSessions: () => {
      later.runs().roots.clear()
      return sessions.endAll()
    },
    renumberSchedules: () => later.runs().renumberSchedules(),
    ownContainer: () => findOwnContainer(later.registry().all()),
    clusterTasks: () => later.registry().all().map(rollbackEvidence),
  })
  const channel = createSshAccessService({
    clock,
    audit,
    store: sshAccessStore(database, seal),
    suggest: (cluster, node) => later.demo()?.sshAddress(cluster, node) ?? null,
  })
  return {
    ...deps,
    audit,
    auditSettings,
    backupHistory,
    channel,
    cleanUpCluster,
    consoles,
    devices,
    history,
    hub,
    notifications,
    onClusterRemoved,
    ownData,
    releases,
    reportLog,
    sessions,
    storedBoards,
    versions,
    webClient,
  }
}

export type Core = Awaited<ReturnType<typeof wireCore>>
