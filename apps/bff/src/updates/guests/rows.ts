import type { GuestRow, GuestUpdateDetails, GuestUpdateResult, GuestUpdateRow } from '@steward/contracts'
import {
  estimateUpdate,
  execPrivilege,
  holdsBack,
  isUnsupported,
  lastInstalling,
  looksCritical,
  missingAgentReason,
  needsReview,
  resultOfUpdate,
  serviceErrorOf,
  unsupportedReason,
} from '@steward/runbooks'
import type { StoredReport } from '../../data/store/tables/guest-updates.ts'
import { packagePrivileges } from '../../pve/permissions/visibility.ts'
import { hasPrivilege, mayUseSsh, type Viewer } from '../../users/access/actor.ts'
import { keptReports, type UpdateRecords } from './records.ts'

/** Only those who could run the update script in a guest may let Steward do so. */
export const mayConfigure = (viewer: Viewer, { kind, vmid }: GuestRow): boolean =>
  kind === 'lxc' ? mayUseSsh(viewer.user) : hasPrivilege(viewer, { path: `/vms/${vmid}`, ...execPrivilege })

export const maySeePackages = (viewer: Viewer, vmid: number): boolean =>
  packagePrivileges.some((privilege) => hasPrivilege(viewer, { path: `/vms/${vmid}`, privilege }))

/** Any line of a guest's log can hold a secret, and no mask finds them all. A console would show the same lines. */
export const mayReadLog = (viewer: Viewer, guest: GuestRow): boolean =>
  mayConfigure(viewer, guest) || hasPrivilege(viewer, { path: `/vms/${guest.vmid}`, privilege: 'VM.Console' })

/** The updates of one application, or else of the packages. */
export const reportsOf = (all: readonly StoredReport[], application?: string): StoredReport[] =>
  all.filter(({ report }) => report.application?.name === application)

export function toResult(stored: StoredReport, records: UpdateRecords): GuestUpdateResult {
  const { run, at, report } = stored
  const isRollingBack = records.isFollowedUp(stored) && report.rollback !== null
  const result = records.isRunning(stored) || isRollingBack ? { outcome: null, says: null } : resultOfUpdate(report)
  return { run, at, ...result, isResolved: report.isResolved }
}

export function toUpdateRow(guest: GuestRow, viewer: Viewer, records: UpdateRecords): GuestUpdateRow {
  const { id, vmid, kind, name, runsSteward } = guest
  const stored = records.guest(viewer.cluster, vmid)
  const config = viewer.clusterView.poller.gathered().inputs.guestConfigs.read.get(id)?.value.values
  const byConfig = config ? (unsupportedReason(kind, config) ?? missingAgentReason(kind, config)) : null
  const obstacle = byConfig ?? stored?.obstacle ?? null
  const { count = null, settings = null } = stored ?? {}
  const reports = reportsOf(records.reports(viewer.cluster, vmid))
  // An update that had nothing to install must not hide what the one before has left behind.
  const installing = lastInstalling(reports.map(({ report }) => report))
  const last = reports.find((report) => records.isRunning(report) || report.report === installing) ?? reports[0]
  const isMarked = count !== null && count.manager !== 'apk' && count.manager !== 'pacman'
  return {
    vmid,
    settings,
    mayConfigure: mayConfigure(viewer, guest),
    ...(!maySeePackages(viewer, vmid) && { hidesPackages: true as const }),
    isSupported: !(obstacle && isUnsupported(obstacle)),
    looksCritical: looksCritical(name ?? ''),
    obstacle,
    ...(!byConfig && stored?.output && mayReadLog(viewer, guest) && { output: stored.output }),
    count: count && {
      at: count.at,
      system: count.system.name,
      manager: count.manager,
      packages: count.packages.length,
      security:
        isMarked && maySeePackages(viewer, vmid) && count.packages.every(({ isSecurity }) => isSecurity !== null)
          ? count.packages.flatMap((pkg) => (pkg.isSecurity ? pkg.name : []))
          : null,
      needsReboot: count.needsReboot,
      needsReview: needsReview(count),
      brokeBefore: !(last && records.isRunning(last)) && holdsBack(installing, count.packages),
    },
    estimate: count && settings && estimateUpdate(kind, count, { reboot: settings.reboot && !runsSteward }),
    last: last ? toResult(last, records) : null,
  }
}

export function toUpdateDetails(guest: GuestRow, viewer: Viewer, records: UpdateRecords): GuestUpdateDetails {
  const { vmid } = guest
  const isVisible = maySeePackages(viewer, vmid)
  const {
    packages = [],
    removals = [],
    held = [],
    newRelease = null,
  } = (isVisible ? records.guest(viewer.cluster, vmid)?.count : null) ?? {}
  const showsLog = mayReadLog(viewer, guest)
  return {
    ...toUpdateRow(guest, viewer, records),
    packages,
    removals,
    held,
    newRelease,
    history: reportsOf(records.reports(viewer.cluster, vmid))
      .slice(0, keptReports)
      .map((stored) => ({
        ...toResult(stored, records),
        packages: isVisible ? stored.report.packages : [],
        error: showsLog ? serviceErrorOf(stored.report) : null,
        log: showsLog ? (stored.report.install?.log ?? '') : null,
      })),
  }
}
