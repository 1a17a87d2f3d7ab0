import { keptNotes, type GuestBackup, type GuestRow } from '@steward/contracts'
import type { InternalRuleInput } from '@steward/diagnostics'
import {
  brokenBy,
  joinSome,
  lastInstalling,
  latestInstallations,
  newerImagesOf,
  mayHaveDamaged,
  needsUser,
  resultOfUpdate,
  undecidedIn,
  wouldRepeat,
  type UpdateReport,
} from '@steward/runbooks'
import { inEnglish } from '../../changes/runs/english-messages.ts'
import { failingApplicationsIn } from './failing-applications.ts'
import type { ClusterRef, UpdateRecords } from './records.ts'

export type UpdateProblems = InternalRuleInput['guestUpdates']['value']
export const noUpdateProblems: UpdateProblems = { failed: [], securityFixes: [] }

/** A rollback has lost data, so it is reported for this long even if newer packages are waiting. */
const rollbackReportedSec = 3 * 86_400

/** Whether the guest's last update has ended and left it broken. */
export function isBrokenByUpdate(cluster: ClusterRef, vmid: number, records: UpdateRecords): boolean {
  const ended = records.guest(cluster, vmid)
    ? records.reports(cluster, vmid).filter((stored) => !records.isRunning(stored))
    : []
  const last = lastInstalling(ended.map(({ report }) => report))
  return last !== null && needsUser(last) && resultOfUpdate(last).outcome === 'broken'
}

/** Whether a user may still want to roll the guest back, which a newer snapshot prevents on ZFS. */
export const awaitsRollback = (cluster: ClusterRef, vmid: number, records: UpdateRecords): boolean =>
  isBrokenByUpdate(cluster, vmid, records) ||
  latestInstallations(records.reports(cluster, vmid).map(({ report }) => report)).some(
    (report) =>
      report.application &&
      waitingFor(cluster, vmid, records, report) &&
      needsUser(report) &&
      resultOfUpdate(report).outcome === 'broken',
  )

/** Whether a running update has found the guest broken, and has not repaired it yet. */
export const isBrokenDuringUpdate = (cluster: ClusterRef, vmid: number, records: UpdateRecords): boolean =>
  Boolean(records.guest(cluster, vmid)) &&
  records
    .reports(cluster, vmid)
    .some(
      (stored) =>
        !stored.report.application && records.isRunning(stored) && resultOfUpdate(stored.report).outcome === 'broken',
    )

/** What the registry or the repositories offer now; null if this kind of update is turned off. */
function waitingFor(cluster: ClusterRef, vmid: number, records: UpdateRecords, report: UpdateReport) {
  if (!report.application) {
    const stored = records.guest(cluster, vmid)
    return stored && (stored.count?.packages ?? report.packages)
  }
  const project = records.host(cluster, vmid)?.listing?.projects.find(({ name }) => name === report.application?.name)
  return project ? newerImagesOf(project) : null
}

/** A guest has one such problem: an update that waits for a user, or else the newest rollback. */
function failureOf(
  cluster: ClusterRef,
  vmid: number,
  records: UpdateRecords,
  now: number,
): UpdateProblems['failed'][number] | null {
  // While another update runs, the result of the one before it stands.
  const ended = records
    .reports(cluster, vmid)
    .filter((candidate) => !records.isRunning(candidate))
    // A rollback that is under way has neither failed nor succeeded.
    .map((stored) =>
      records.isFollowedUp(stored) ? { ...stored, report: { ...stored.report, rollback: null } } : stored,
    )
  const latest = latestInstallations(ended.map(({ report }) => report))
  const failed = ended.filter(({ report, at }) => {
    const waiting = latest.includes(report) && waitingFor(cluster, vmid, records, report)
    if (!waiting) return false
    if (resultOfUpdate(report).outcome !== 'rolled-back') return needsUser(report)
    return !report.application?.isRolledBackByUser && (wouldRepeat(report, waiting) || now - at < rollbackReportedSec)
  })
  const stored = failed.find(({ report }) => needsUser(report)) ?? failed[0]
  if (!stored) return null
  const { report } = stored
  const { outcome, says } = resultOfUpdate(report)
  const undecided = undecidedIn(report)
  const { interruption } = report
  const isUnexplained = outcome === 'check-failed' || outcome === 'install-failed'
  return {
    vmid,
    run: stored.run,
    outcome,
    ...(report.application && { application: report.application.name }),
    ...(report.isAttended && { isAttended: true }),
    reason: inEnglish(says),
    broken: report.application?.stillFailing ?? joinSome(undecided.length > 0 ? undecided : brokenBy(report), 4),
    ...(interruption &&
      isUnexplained &&
      !report.application && { cause: interruption.kind, causeNode: interruption.node }),
    ...(undecided.length > 0 && { cause: 'undecided' as const }),
    packages: joinSome(report.packages.map(({ name, to }) => (report.application ? name : `${name} ${to}`))),
  }
}

/** The rule input of one cluster. */
export function updateProblemsOf(
  cluster: ClusterRef,
  guests: readonly Pick<GuestRow, 'vmid'>[],
  records: UpdateRecords,
  { now, backupsOn }: { now: number; backupsOn: (storage: string) => readonly GuestBackup[] },
): UpdateProblems {
  const enabled = guests.flatMap(({ vmid }) => records.guest(cluster, vmid) ?? [])
  const failed = guests.flatMap(({ vmid }) => failureOf(cluster, vmid, records, now) ?? [])
  // An update reports what it breaks.
  const isOfUpdate = ({ vmid, application }: { vmid: number; application: string }): boolean =>
    failed.some((it) => it.vmid === vmid && it.application === application && it.outcome !== 'rolled-back') ||
    records
      .reports(cluster, vmid)
      .some((it) => it.report.application?.name === application && (records.isRunning(it) || records.isFollowedUp(it)))
  return {
    failed,
    failingApplications: guests
      .flatMap(({ vmid }) => failingApplicationsIn(records.host(cluster, vmid)))
      .filter((failing) => !isOfUpdate(failing)),
    leftBackups: guests.flatMap(({ vmid }) => {
      if (!records.guest(cluster, vmid) && !records.host(cluster, vmid)) return []
      const reports = records.reports(cluster, vmid).map(({ report }) => report)
      if (latestInstallations(reports).some(needsUser)) return []
      const isLeft = (volid: string) =>
        backupsOn(volid.split(':')[0] ?? '').some(
          (backup) => backup.volid === volid && backup.isProtected && keptNotes(backup.notes) !== null,
        )
      const volid = reports
        .filter(mayHaveDamaged)
        .flatMap(({ backup }) => backup?.volid ?? [])
        .find(isLeft)
      return volid === undefined ? [] : { vmid, volid }
    }),
    rollbacksWithdrawnAt: enabled.flatMap(({ rollbackWithdrawnAt }) => rollbackWithdrawnAt ?? []),
    securityFixes: enabled.flatMap(({ vmid, count }) => {
      if (!count || count.securitySince === null) return []
      const names = count.packages.flatMap(({ name, isSecurity }) => (isSecurity ? name : []))
      return { vmid, since: count.securitySince, count: names.length, packages: joinSome(names, 4) }
    }),
  }
}
