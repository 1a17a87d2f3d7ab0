import { keptNotes, type GuestBackup, type GuestRow } from '@steward/contracts'
import type { InternalRuleInput } from '@steward/diagnostics'
import {
  brokenBy,
  joinSome,
  lastInstalling,
  mayHaveDamaged,
  needsUser,
  resultOfUpdate,
  serviceErrorOf,
  undecidedIn,
  wouldRepeat,
} from '@steward/runbooks'
import { inEnglish } from '../runs/english-messages.ts'
import type { ClusterRef, UpdateRecords } from './records.ts'

export type UpdateProblems = InternalRuleInput['guestUpdates']['value']
export const noUpdateProblems: UpdateProblems = { failed: [], securityFixes: [] }

/** A notification cuts off every value after this length. The whole log is on the run's page. */
const logCharacters = 120

/** The last whole lines that fit into a notification, or the start of the last line if that alone is too long. */
export function endOfLog(log: string): string {
  const text = log.trim()
  if (text.length <= logCharacters) return text
  const lineBreak = text.indexOf('\n', text.length - logCharacters - 1)
  const start = (lineBreak === -1 ? text.lastIndexOf('\n') : lineBreak) + 1
  return text.slice(start, start + logCharacters)
}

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

/** Whether a running update has found the guest broken, and has not repaired it yet. */
export const isBrokenDuringUpdate = (cluster: ClusterRef, vmid: number, records: UpdateRecords): boolean =>
  Boolean(records.guest(cluster, vmid)) &&
  records
    .reports(cluster, vmid)
    .some((stored) => records.isRunning(stored) && resultOfUpdate(stored.report).outcome === 'broken')

/** The rule input of one cluster. */
export function updateProblemsOf(
  cluster: ClusterRef,
  guests: readonly Pick<GuestRow, 'vmid'>[],
  records: UpdateRecords,
  { now, backupsOn }: { now: number; backupsOn: (storage: string) => readonly GuestBackup[] },
): UpdateProblems {
  const enabled = guests.flatMap(({ vmid }) => records.guest(cluster, vmid) ?? [])
  return {
    failed: enabled.flatMap(({ vmid, count }) => {
      // While another update runs, the result of the one before it stands.
      const reports = records.reports(cluster, vmid).filter((candidate) => !records.isRunning(candidate))
      const report = lastInstalling(reports.map((candidate) => candidate.report))
      const stored = reports.find((candidate) => candidate.report === report)
      if (!report || !stored) return []
      const { outcome, says } = resultOfUpdate(report)
      const isHeldBack = outcome === 'rolled-back' && wouldRepeat(report, count?.packages ?? report.packages)
      const isRecentRollback = outcome === 'rolled-back' && now - stored.at < rollbackReportedSec
      if (!isHeldBack && !isRecentRollback && !needsUser(report)) return []
      const error = serviceErrorOf(report)
      const undecided = undecidedIn(report)
      const { interruption } = report
      const isUnexplained = outcome === 'check-failed' || outcome === 'install-failed'
      return {
        vmid,
        run: stored.run,
        outcome,
        ...(report.isAttended && { isAttended: true }),
        reason: inEnglish(says),
        broken: joinSome(undecided.length > 0 ? undecided : brokenBy(report), 4),
        ...(interruption && isUnexplained && { cause: interruption.kind, causeNode: interruption.node }),
        ...(undecided.length > 0 && { cause: 'undecided' as const }),
        packages: joinSome(report.packages.map(({ name, to }) => `${name} ${to}`)),
        log: endOfLog(error ?? report.install?.log ?? ''),
      }
    }),
    leftBackups: enabled.flatMap(({ vmid }) => {
      const reports = records.reports(cluster, vmid).map(({ report }) => report)
      const last = lastInstalling(reports)
      if (!last || needsUser(last)) return []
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
    securityFixes: enabled.flatMap(({ vmid, count }) => {
      if (!count || count.securitySince === null) return []
      const names = count.packages.flatMap(({ name, isSecurity }) => (isSecurity ? name : []))
      return { vmid, since: count.securitySince, count: names.length, packages: joinSome(names, 4) }
    }),
  }
}
