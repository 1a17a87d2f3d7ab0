import type { ApplicationDetails, ApplicationUpdateRecord, GuestRow } from '@steward/contracts'
import { brokenBy, lastInstalling, mayHaveDamaged, serviceErrorOf, servicesOf } from '@steward/runbooks'
import type { StoredReport } from '../../data/store/tables/guest-updates.ts'
import type { Viewer } from '../../users/access/actor.ts'
import { keptReports, type UpdateRecords } from '../guests/records.ts'
import { mayReadLog, maySeePackages, reportsOf } from '../guests/rows.ts'
import { mayGoBack } from '../guests/ways-back.ts'
import { toApplicationResult, toApplicationRows } from './rows.ts'

function toRecord(
  stored: StoredReport,
  { records, viewer }: { records: UpdateRecords; viewer: Viewer },
  { isVisible, showsLog, isLatest }: Record<'isVisible' | 'showsLog' | 'isLatest', boolean>,
): ApplicationUpdateRecord {
  const { report } = stored
  const { application, rollback, verdicts, verdictTimes } = report
  const details = isVisible ? application : undefined
  const isGuestBack = rollback === 'done' && !application?.isImagesOnly
  // The snapshot of a failed update stays, and may be the last with good data.
  const hasOldImages =
    (isLatest || mayHaveDamaged(report)) && !isGuestBack && !report.wasReverted && !application?.isCleaned
  return {
    ...toApplicationResult(stored, records),
    images: (details?.images ?? []).map(({ service, image, from, to }) => ({
      service,
      image,
      from: from.version,
      to: to.version,
    })),
    coverage: details?.coverage ?? null,
    broken: brokenBy(report),
    error: showsLog ? serviceErrorOf(report) : null,
    log: showsLog && details ? report.install?.log || details.log : null,
    savedAt: report.savedAt,
    startedAt: application?.startedAt ?? null,
    checkedAt: verdictTimes?.check ?? null,
    rolledBackAt: isGuestBack ? (report.rolledBackAt ?? null) : null,
    restoredAt:
      verdicts['check-rollback']?.kind === 'works' && !application?.stillFailing
        ? (verdictTimes?.['check-rollback'] ?? null)
        : null,
    rollback: rollback === 'done' ? (isGuestBack ? 'guest' : 'images') : null,
    areTagsBack: application?.areTagsBack === true,
    checkedPage: report.before?.webPage ?? null,
    hasOldImages,
    hasWayBack: hasOldImages && mayGoBack(report, stored.vmid, viewer),
  }
}

export function toApplicationDetails(
  guest: GuestRow,
  name: string,
  viewer: Viewer,
  records: UpdateRecords,
): ApplicationDetails | null {
  const { cluster } = viewer
  const row = toApplicationRows(guest, viewer, records).find((it) => it.kind === 'compose' && it.name === name)
  const project = records.host(cluster, guest.vmid)?.listing?.projects.find((it) => it.name === name)
  if (!row || !project) return null
  const isVisible = maySeePackages(viewer, guest.vmid)
  const showsLog = mayReadLog(viewer, guest)
  const services = servicesOf(project).map((service) => (showsLog ? service : { ...service, logLine: null }))
  const reports = reportsOf(records.reports(cluster, guest.vmid), name)
  const latest = lastInstalling(
    reports.map(({ report }) => report),
    name,
  )
  return {
    ...row,
    services: isVisible ? services : [],
    history: reports
      .filter((stored, at) => at < keptReports || stored.report === latest)
      .map((stored) =>
        toRecord(stored, { records, viewer }, { isVisible, showsLog, isLatest: stored.report === latest }),
      ),
  }
}
