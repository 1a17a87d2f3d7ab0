import { findRule } from '@steward/diagnostics'
import type { FindingRow } from '@steward/contracts'

// The cause of a household's report is found with Steward's token. It may come from any guest, agent or journal, so only
// users from whom nothing is hidden get it. The others can diagnose the guest with their own permissions.

type Problem = Pick<FindingRow, 'params'> & { rule?: string }

export const hasHiddenCause = ({ rule = '' }: Problem): boolean => findRule(rule)?.reveals === 'cause'

export const withoutPastReportCause = <Past extends Problem>(problem: Past): Past =>
  hasHiddenCause(problem)
    ? {
        ...problem,
        params: Object.fromEntries(Object.entries(problem.params).filter(([key]) => !key.startsWith('because'))),
      }
    : problem

export function withoutReportCause(row: FindingRow): FindingRow {
  if (!hasHiddenCause(row)) return row
  const { explanation: _, repairs = [], ...rest } = withoutPastReportCause(row)
  // The pages are the rule's own, and the same for every cause.
  return { ...rest, evidence: [], repairs: repairs.filter(({ kind }) => kind === 'page') }
}
