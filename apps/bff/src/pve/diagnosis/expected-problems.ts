import type { FindingRow } from '@steward/contracts'
import { type DetectedProblem, subjectKey } from '@steward/diagnostics'

const ownChange = 'node-stopped-by-change'

/** Whether a finding stands for a node's orderly shutdown, which is no reason for an alarm. */
export const isOrderlyShutdown = ({ rule }: Pick<FindingRow, 'rule'>): boolean => rule === ownChange

/**
 * Omits the problems that a node's orderly shutdown causes: the shutdown is shown instead. Problems that were open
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
