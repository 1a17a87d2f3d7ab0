import type { GuestRow } from '@steward/contracts'
import type { InternalRuleInput } from '@steward/diagnostics'
import { brokenBy, joinSome, lastInstalling, needsUser, resultOfUpdate, wouldRepeat } from '@steward/runbooks'
import { inEnglish } from '../runs/english-messages.ts'
import type { ClusterRef, UpdateRecords } from './records.ts'

export type UpdateProblems = InternalRuleInput['guestUpdates']['value']
export const noUpdateProblems: UpdateProblems = { failed: [], securityFixes: [] }

/** A notification has room for the end of the log; the rest is on the run's page. */
const logLines = 6
const logCharacters = 500

/** The rule input of one cluster. */
export function updateProblemsOf(
  cluster: ClusterRef,
  guests: readonly Pick<GuestRow, 'vmid'>[],
  records: UpdateRecords,
): UpdateProblems {
  const enabled = guests.flatMap(({ vmid }) => records.guest(cluster, vmid) ?? [])
  return {
    failed: enabled.flatMap(({ vmid, count }) => {
      const reports = records.reports(cluster, vmid)
      const report = lastInstalling(reports.map((one) => one.report))
      const stored = reports.find((one) => one.report === report)
      if (!report || !stored || records.isRunning(stored)) return []
      const { outcome, says } = resultOfUpdate(report)
      const isHeldBack = outcome === 'rolled-back' && wouldRepeat(report, count?.packages ?? report.packages)
      if (!isHeldBack && !needsUser(report)) return []
      return {
        vmid,
        run: stored.run,
        outcome,
        reason: inEnglish(says),
        broken: joinSome(brokenBy(report), 4),
        packages: joinSome(report.packages.map(({ name, to }) => `${name} ${to}`)),
        log: (report.install?.log ?? '').trim().split('\n').slice(-logLines).join('\n').slice(-logCharacters),
      }
    }),
    securityFixes: enabled.flatMap(({ vmid, count }) => {
      if (!count || count.securitySince === null) return []
      const names = count.packages.flatMap(({ name, isSecurity }) => (isSecurity ? name : []))
      return { vmid, since: count.securitySince, count: names.length, packages: joinSome(names, 4) }
    }),
  }
}
