import type { InternalRuleInput } from '@steward/diagnostics'
import type { Runs } from './wiring/run-services.ts'
import type { UpdateTaskService } from './update-tasks/service.ts'
import type { OwnDataServices } from './data/own-data/services.ts'
import type { ReleaseChecker } from './outbound/internet/releases.ts'
import type { NotificationServices } from './outbound/notifications/services.ts'
import type { Cluster } from './clusters/cluster.ts'
import { emptyInternalInput } from './health/problems/rule-inputs.ts'
import { settingsCopyInput } from './rebuild/saved-settings/copy.ts'
import { nodeLinksInput } from './health/symptoms/network-reports.ts'
import type { PageMonitor } from './health/web-checks/monitor.ts'
import type { Clock } from './runtime/clock.ts'
import type { BoardDeviceService } from './boards/devices.ts'
import type { ReportLog } from './boards/report-log.ts'

type OwnSources = {
  clock: Clock
  findCluster: (id: string) => Cluster | null
  ownData: OwnDataServices
  notifications: NotificationServices
  releases: ReleaseChecker
  devices: BoardDeviceService
  pages: PageMonitor
  pageDiagnoses: (cluster: Cluster | null) => InternalRuleInput['pageDiagnoses']
  reportLog: ReportLog
  runs: Runs
  updateTasks: UpdateTaskService
}

/** Rule input from Steward itself. Some of it concerns no cluster and is reported with the first one. */
export const ownInput =
  ({
    clock,
    findCluster,
    ownData,
    notifications,
    releases,
    devices,
    runs,
    pages,
    pageDiagnoses,
    reportLog,
    updateTasks,
  }: OwnSources) =>
  (cluster: string, isHome: boolean): Omit<InternalRuleInput, 'overload' | 'installations'> => ({
    failingTargets: isHome ? notifications.notifier.failing() : emptyInternalInput.failingTargets,
    newerVersions: isHome ? releases.newer() : emptyInternalInput.newerVersions,
    lockedDevices: isHome ? devices.locked() : emptyInternalInput.lockedDevices,
    ups: runs.upsMonitor.ruleInput(cluster),
    resolvers: pages.resolvers,
    pageDiagnoses: pageDiagnoses(findCluster(cluster)),
    nodeLinks: nodeLinksInput(findCluster(cluster), clock),
    tilePages: isHome ? pages.ruleInput() : emptyInternalInput.tilePages,
    tileReports: reportLog.ruleInput(cluster),
    ownData: isHome ? ownData.ruleInput() : emptyInternalInput.ownData,
    settingsCopy: settingsCopyInput(findCluster(cluster), ownData.externalCopies(), clock),
    unfinishedSetup: updateTasks.ruleInput(cluster),
    plannedChanges: runs.scheduleProblems.of(cluster),
    schedules: runs.scheduleMonitor.ruleInput(cluster),
    restoreTests: runs.restoreTests.ruleInput(cluster),
    guestUpdates: runs.guestUpdates.ruleInput(cluster),
    removedGuests: runs.removedGuests.of(cluster),
    networkChange: runs.executor.networkChange(cluster),
    corosyncRestart: runs.executor.corosyncRestart(cluster),
    stoppingNodes: runs.executor.stoppingNodes(cluster),
    pveMessages: notifications.pveMessages.of(cluster),
  })
