import type { FindingRow } from '@steward/contracts'
import { type AnyRule, type DetectedProblem, repairsOf } from '@steward/diagnostics'

type Problem = Pick<DetectedProblem, 'subject' | 'params' | 'evidence' | 'explanation'>

/** The fields of a finding's row that say why it has happened, and what repairs it. */
export function repairFieldsOf(
  problem: Problem,
  rule: AnyRule | undefined,
): Pick<FindingRow, 'repairs' | 'explanation'> {
  const repairs = rule ? repairsOf(rule, problem) : []
  const fields = repairs.length > 0 ? { repairs } : {}
  if (!problem.explanation) return fields
  const { cause, lines, source, ruledOut } = problem.explanation
  return { ...fields, explanation: { cause, lines, source, ruledOut } }
}

/** Releases before 0.10 stored no repairs, and a finding whose subject cannot be read keeps its row. */
export const withRepairs = (row: FindingRow, rule: AnyRule | undefined): FindingRow =>
  row.repairs
    ? row
    : { ...row, ...repairFieldsOf({ subject: row.subject, params: row.params, evidence: row.evidence }, rule) }
