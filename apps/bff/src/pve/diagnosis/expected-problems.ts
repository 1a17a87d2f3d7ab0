import type { FindingRow } from '@steward/contracts'
import { type DetectedProblem, subjectKey } from '@steward/diagnostics'

const ownChange = 'node-stopped-by-change'

/**
 * Omits the problems that one of Steward's runs causes on purpose: the run is shown instead. Problems that were open
 * before it stay, and those that outlast it are reported afterwards.
 */
export function withoutProblemsCausedByRuns(
  found: readonly DetectedProblem[],
  before: ReadonlyMap<string, FindingRow>,
): readonly DetectedProblem[] {
  const expected = new Set(found.flatMap(({ rule, explains }) => (rule === ownChange ? explains.map(subjectKey) : [])))
  if (expected.size === 0) return found
  const isExpected = ({ subject: { kind, id } }: DetectedProblem) =>
    [id, id.split('/')[0] ?? id].some((one) => expected.has(subjectKey({ kind, id: one })))
  return found.filter((one) => one.rule === ownChange || before.get(one.id)?.state === 'open' || !isExpected(one))
}
