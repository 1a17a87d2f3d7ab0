import type { FastifyInstance } from 'fastify'
import type { SshAccessService } from '../../channel/service.ts'
import type { SshSetupService } from '../../channel/setup/service.ts'
import type { UpdateTaskService } from '../../update-tasks/service.ts'
import type { Runs } from '../../wiring/run-services.ts'
import type { Config } from '../../config.ts'
import type { OwnDataServices } from '../../data/own-data/services.ts'
import type { BackupDownloads } from '../../data/store/backup/backup-downloads.ts'
import type { Database } from '../../data/store/database.ts'
import type { AuditLog } from '../../data/store/tables/audit.ts'
import type { DraftStore } from '../../data/store/tables/drafts.ts'
import type { ChoiceStore } from '../../data/store/tables/remembered-choices.ts'
import type { BackupHistoryStore } from '../../data/store/tables/backup-history.ts'
import type { HistoryStore } from '../../data/store/tables/history.ts'
import type { SettingsAuditor } from '../../data/store/tables/settings-auditor.ts'
import type { Demo } from '../../demo/demo.ts'
import { createImageUpdateChecker } from '../../outbound/internet/image-updates.ts'
import type { ReleaseChecker } from '../../outbound/internet/releases.ts'
import type { WebClient } from '../../runtime/web-client.ts'
import type { NotificationServices } from '../../outbound/notifications/services.ts'
import type { ClusterRegistry } from '../../clusters/registry.ts'
import type { ConnectionService } from '../../clusters/connections/service.ts'
import type { EventStreamHub } from '../../clusters/live/hub.ts'
import type { ConsoleProxy } from '../../pve/pass-through/consoles.ts'
import type { UploadService } from '../../changes/uploads/uploads.ts'
import type { SettingsSaver } from '../../rebuild/saved-settings/saver.ts'
import type { VersionQueries } from '../../history/versions/queries.ts'
import type { Clock } from '../../runtime/clock.ts'
import type { BoardEmbedService } from '../../boards/embeds.ts'
import type { BoardService } from '../../boards/service.ts'
import { createSessionOpener } from './open-session.ts'
import { createOpenIdService } from '../../users/sessions/openid.ts'
import type { Sessions } from '../../users/sessions/sessions.ts'
import type { SetupGate, ReadOnlyAccessCode } from '../../users/sessions/setup-gate.ts'
import type { SignInService } from '../../users/sessions/sign-in.ts'
import { AppError } from '../../runtime/app-error.ts'
import type { ServerCertificate } from '../certificate/service.ts'
import { baseUrlWithPath } from '../plugins/base-path.ts'
import type { Cookies } from '../plugins/cookies.ts'
import { aboutHandlers, installBackupRoute } from './about.ts'
import { auditHandlers } from './audit.ts'
import type { RequestAuth } from './auth.ts'
import { backupHandlers } from '../../backups/routes/history.ts'
import { boardHandlers, installBoardSummary } from '../../boards/routes.ts'
import { certificateHandlers, installRootFiles } from './certificate.ts'
import { channelHandlers, installSshScriptRoute } from '../../channel/routes.ts'
import { installClusterStateRoutes, clusterStateHandlers } from './cluster-state.ts'
import { connectionHandlers } from './connections.ts'
import { updateTaskHandlers } from '../../update-tasks/routes.ts'
import { consoleHandlers, installConsoleRoute } from './consoles.ts'
import { draftHandlers } from './drafts.ts'
import { guestDiagnosisHandlers } from '../../health/routes/guest-diagnosis.ts'
import { findingHandlers } from '../../health/routes/findings.ts'
import { applicationHandlers } from '../../updates/routes/applications.ts'
import { guestUpdateHandlers } from '../../updates/routes/guests.ts'
import { historyHandlers } from '../../history/routes/states.ts'
import { webPageHandlers } from '../../health/routes/web-pages.ts'
import { installMetricsRoute } from './metrics.ts'
import { nodeLogHandlers } from './node-log.ts'
import { notificationHandlers } from './notifications.ts'
import { installOpenApiRoute } from './openapi.ts'
import { installOpenIdReturn } from './openid.ts'
import { ownDataHandlers } from './own-data.ts'
import { installPveNotificationsRoute } from './pve-notifications.ts'
import { registerHandlers } from './register-handlers.ts'
import { reinstalledHandlers } from '../../rebuild/routes/reinstalled.ts'
import { runHandlers } from './runs.ts'
import { savedSettingsHandlers } from '../../rebuild/routes/saved-settings.ts'
import { scheduleHandlers } from './schedules.ts'
import { upsHandlers } from '../../power/routes.ts'
import { sessionHandlers } from './session.ts'
import { installSetupBackupRoute, type Restart } from './setup-backup.ts'
import { firewallHandlers } from './firewall.ts'
import { installBackupFileRoute, storageHandlers } from './storage.ts'
import { summaryHandlers } from './summary.ts'
import { templateHandlers } from './templates.ts'
import { installUploadRoute, uploadHandlers } from './uploads.ts'
import { versionHandlers } from '../../history/routes/versions.ts'
import { worldFileHandlers } from './world-file.ts'
import type { PageMonitor } from '../../health/web-checks/monitor.ts'
import type { Revocation } from '../../users/access/revocation.ts'
import { backupTokenHandlers } from '../../backups/routes/token.ts'

type Parts = {
  config: Config
  clock: Clock
  build: string
  audit: AuditLog
  auditSettings: SettingsAuditor
  requestAuth: RequestAuth
  cookies: Cookies
  registry: ClusterRegistry
  sessions: Sessions
  revocation: Revocation
  signIn: SignInService
  setupGate: SetupGate
  accessCode: ReadOnlyAccessCode
  hub: EventStreamHub
  /** null outside the demo. */
  demo: Demo | null
  connections: ConnectionService
  channel: SshAccessService
  sshSetup: SshSetupService
  updateTasks: UpdateTaskService
  runs: Runs
  pages: PageMonitor
  history: HistoryStore
  backupHistory: BackupHistoryStore
  versionReads: VersionQueries
  settingsSaver: SettingsSaver
  drafts: DraftStore
  choices: ChoiceStore
  uploads: UploadService
  consoles: ConsoleProxy
  webClient: WebClient
  releases: ReleaseChecker
  backups: BackupDownloads
  database: Database
  ownData: OwnDataServices
  certificate: ServerCertificate | null
  notifications: NotificationServices
  boards: BoardService
  embeds: BoardEmbedService
  restart?: Restart
}

export async function installRoutes(app: FastifyInstance, parts: Parts): Promise<void> {
  const { config, clock, requestAuth, demo, runs, history, webClient, certificate, boards, notifications } = parts
  const ownAddress = baseUrlWithPath(config.path)
  const openSession = createSessionOpener(parts)
  registerHandlers(app, {
    ...sessionHandlers({ ...parts, openSession, openId: createOpenIdService(parts), addressOf: ownAddress }),
    ...connectionHandlers({ ...parts, openSession, isDemo: demo !== null }),
    ...auditHandlers({ ...parts, runs: runs.store }),
    ...clusterStateHandlers(parts),
    ...aboutHandlers({ ...parts, isDemo: demo !== null }),
    ...ownDataHandlers(parts),
    ...historyHandlers({ ...parts, store: history }),
    ...backupHandlers(parts),
    ...summaryHandlers({ ...parts, store: history }),
    ...versionHandlers(parts),
    ...savedSettingsHandlers(parts),
    ...reinstalledHandlers({ ...parts, openSession }),
    ...findingHandlers(parts),
    ...guestDiagnosisHandlers(parts),
    ...webPageHandlers(parts),
    ...worldFileHandlers(parts),
    ...channelHandlers({ ...parts, ownAddress, ownAddresses: notifications.ownAddresses }),
    ...runHandlers({ ...parts, ...runs, runs: runs.service }),
    ...templateHandlers({ requestAuth, webClient, imageNews: createImageUpdateChecker({ webClient, clock }) }),
    ...boardHandlers(parts),
    ...certificateHandlers(parts),
    ...notificationHandlers({ ...notifications, requestAuth, ownAddress }),
    ...consoleHandlers(parts),
    ...updateTaskHandlers(parts),
    ...nodeLogHandlers(parts),
    ...scheduleHandlers(parts),
    ...upsHandlers(parts),
    ...backupTokenHandlers(parts),
    ...guestUpdateHandlers(parts),
    ...applicationHandlers(parts),
    ...draftHandlers(parts),
    ...uploadHandlers(parts),
    ...firewallHandlers(parts),
    ...storageHandlers({ ...parts, history }),
    causeTrouble: async ({ body }, { request }) => {
      requestAuth.require(request)
      if (!demo) throw new AppError('not-found', 'This is not a demo.')
      await demo.cause(body.trouble)
      return { ok: true }
    },
    chooseScenario: async ({ body }, { request }) => {
      requestAuth.require(request)
      if (!demo) throw new AppError('not-found', 'This is not a demo.')
      return { cluster: await demo.choose(body.scenario) }
    },
  })
  installClusterStateRoutes(app, parts)
  await installConsoleRoute(app, parts)
  await installPveNotificationsRoute(app, notifications.pveMessages)
  installRootFiles(app, certificate)
  installSshScriptRoute(app, parts.channel)
  installOpenIdReturn(app, config.path)
  installBoardSummary(app, boards)
  installBackupRoute(app, parts)
  installBackupFileRoute(app, parts)
  installMetricsRoute(app, parts)
  installOpenApiRoute(app, parts)
  await installUploadRoute(app, parts)
  await installSetupBackupRoute(app, parts)
  installHealth(app, parts)
}

function installHealth(app: FastifyInstance, { registry, ownData }: Parts) {
  app.get('/healthz', { config: { rateLimit: false } }, () => ({ ok: true }))
  app.get('/readyz', { config: { rateLimit: false } }, (_request, reply) => {
    if (ownData.disk.isFull())
      return reply
        .code(503)
        .send({ ready: false, reason: 'The disk that holds the data directory is full. Free some space.' })
    const ready = registry
      .all()
      .some((cluster) => cluster.sharedPoller()?.readAt() || cluster.record.reading === 'sign-in')
    if (registry.all().some((cluster) => cluster.isStalled()))
      return reply.code(503).send({ ready: false, reason: 'Reading has stalled. Restart Steward.' })
    return reply.code(ready ? 200 : 503).send({ ready })
  })
}
