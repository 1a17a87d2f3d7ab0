import type { FindingRow, RunSubject } from '@steward/contracts'
import type { AnyRule } from '@steward/diagnostics'

/** A run that has succeeded. */
export type Repair = { runbook: string; subject: RunSubject }

/** Long enough for PVE's lists to catch up with a change. */
const lifeSec = 30

/**
 * A problem that goes away is usually watched for a while, in case it returns. There is no need for that if a run has
 * just repaired it.
 */
export function createRecentRepairs(now: () => number) {
  let recent: (Repair & { at: number })[] = []
  const isRecent = ({ at }: { at: number }) => Math.abs(now() - at) < lifeSec
  return {
    note(repairs: readonly Repair[]) {
      recent = [...recent.filter(isRecent), ...repairs.map((repair) => ({ ...repair, at: now() }))]
    },
    covers({ subject, repairs = [] }: Pick<FindingRow, 'subject' | 'repairs'>, rule: AnyRule): boolean {
      // These have their own evidence: a guest that was restarted may work for only a moment.
      if (rule.whenAbsent || rule.pastEvent || rule.impact === 'outage') return false
      const runbooks: unknown[] = [...repairs.map(({ runbook }) => runbook), ...(rule.alsoRepairedBy ?? [])]
      return recent.some(
        (repair) =>
          isRecent(repair) &&
          runbooks.includes(repair.runbook) &&
          (repair.subject.kind !== subject.kind || `/${subject.id}/`.includes(`/${repair.subject.id}/`)),
      )
    },
  }
}
