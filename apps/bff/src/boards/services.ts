import type { Runs } from '../wiring/run-services.ts'
import type { HouseholdBoardStore } from '../data/store/tables/boards.ts'
import type { SettingsAuditor } from '../data/store/tables/settings-auditor.ts'
import type { ClusterRegistry } from '../clusters/registry.ts'
import { unreadableSinceOf } from '../pve/readers/connection.ts'
import { diagnoseUnattended } from '../health/symptoms/unattended.ts'
import type { PageMonitor } from '../health/web-checks/monitor.ts'
import { unixSeconds, type Clock } from '../runtime/clock.ts'
import type { Log } from '../runtime/log.ts'
import { backupStatusOf } from './backups.ts'
import type { BoardClusterState } from './cluster-state.ts'
import type { BoardDeviceService } from './devices.ts'
import { createBoardEmbedService } from './embeds.ts'
import type { ReportLog } from './report-log.ts'
import type { TileReportDeps } from './tile-reports.ts'
import { createBoardService } from './service.ts'
import { createTileActionService } from './tile-actions.ts'
import type { BoardTokens } from './tokens.ts'
import { guestsDownIn } from '../health/incidents/affected-guests.ts'
import { isFailingApplication } from '../updates/applications/problems.ts'

type Deps = {
  clock: Clock
  log: Log
  pages: PageMonitor
  /** Identifies this build to tablets that stay open during an upgrade. */
  build: string
  store: HouseholdBoardStore
  auditSettings: SettingsAuditor
  registry: ClusterRegistry
  runs: Runs
  devices: BoardDeviceService
  tokens: BoardTokens
  reportLog: ReportLog
  notifications: { notifier: Pick<TileReportDeps, 'wasSent'> }
}

/** For the diagnosis of a report. The node of a slow guest often answers slowly too. */
const limitMs = 60_000

/** Creates the services for household boards: their content, and the actions on their tiles. */
export function createBoardServices(deps: Deps) {
  const { clock, log, build, store, auditSettings, registry, runs, devices, tokens } = deps
  const seen = (id: string): BoardClusterState | null => {
    const cluster = registry.find(id)
    const poller = cluster?.sharedPoller()
    if (!cluster || !poller) return null
    const isSuspect = (vmid: string) => cluster.identities.isSuspect(poller, vmid)
    return {
      ...poller.clusterState(),
      readAt: poller.readAt(),
      isUnreadable: unreadableSinceOf(poller.status().connection) !== null,
      isSuspect,
      hasFailingApplication: (vmid) =>
        cluster
          .sharedFindings()
          ?.values()
          .some((row) => row.params['guest'] === vmid && isFailingApplication(row)) ?? false,
      downSince: (vmid) => guestsDownIn(cluster.incidents.all()).get(vmid),
    }
  }
  const embeds = createBoardEmbedService({ clock, auditSettings, store })
  const boards = createBoardService({
    clock,
    auditSettings,
    build,
    seen,
    store,
    devices,
    embeds,
    tokens,
    guestSince: (cluster, vmid) => registry.find(cluster)?.identities.originOf(vmid).since ?? 0,
    pages: deps.pages,
    log,
    registry,
    reportLog: deps.reportLog,
    wasSent: deps.notifications.notifier.wasSent,
    diagnose: (cluster, vmid) => diagnoseUnattended({ cluster, clock, pages: deps.pages, limitMs }, vmid),
    backups: (id) => backupStatusOf(registry.find(id)?.sharedPoller() ?? null, unixSeconds(clock)),
    presses: createTileActionService({
      clock,
      log,
      seen,
      runs: runs.store,
      tokens,
      service: runs.service,
      live: (id) => runs.executor.live(id),
    }),
    powerOf: (cluster) => ({
      ups: runs.upsMonitor.status(cluster),
      // Nothing starts any more while it waits for a decision.
      shutdown: runs.executor.stoppingNodes(cluster).incomplete ? null : runs.automaticRuns.current(cluster),
    }),
    isStopping: (cluster, node) =>
      runs.executor.stoppingNodes(cluster).value.some((candidate) => candidate.node === node),
    async downtimeOf({ cluster, kind, id }) {
      // A run with a shared lock only relies on the object, as a guest's update does on its node.
      const run = await runs.store.busy(cluster, [{ kind, id, shared: true }])
      const shutdown = runs.automaticRuns.current(cluster)
      // On the way back, a guest that works is not interrupted again.
      if (shutdown?.id === run && shutdown.phase === 'starting')
        return runs.executor.stoppingNodes(cluster).incomplete ? null : 'none'
      return run === null ? null : ((await runs.store.find(cluster, run))?.plan.impact.downtime ?? null)
    },
  })
  return { boards, embeds }
}
