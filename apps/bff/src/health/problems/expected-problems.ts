import type { FindingRow } from '@steward/contracts'
import {
  type DetectedProblem,
  isAboutUps,
  isPersistentProblem,
  rules,
  subjectKey,
  findRule,
} from '@steward/diagnostics'

/** Whether a finding stands for a node's orderly shutdown. */
export const isOrderlyShutdown = ({ rule }: Pick<FindingRow, 'rule'>): boolean =>
  findRule(rule)?.intended === 'shutdown'

/** Whether a finding stands for an intended interruption, which is no reason for an alarm. */
export const isIntended = ({ rule }: Pick<FindingRow, 'rule'>): boolean => findRule(rule)?.intended !== undefined

/** Switching everything off changes no settings, and nothing in Steward itself. */
const independentOfPower = new Set(
  rules.filter((rule) => isPersistentProblem(rule) || rule.area === 'steward').map(({ id }) => id),
)

/**
 * Omits the problems that an intended interruption causes: it is shown instead. Problems that were open
 * before it stay, and those that outlast it are reported afterwards.
 */
export function withoutProblemsCausedByRuns(
  found: readonly DetectedProblem[],
  before: ReadonlyMap<string, FindingRow>,
  isShutDown: boolean,
): readonly DetectedProblem[] {
  if (isShutDown)
    return found.filter(
      ({ id, rule, impact, subject }) =>
        before.get(id)?.state === 'open' ||
        isAboutUps({ subject }) ||
        (independentOfPower.has(rule) && impact !== 'outage'),
    )
  const expected = new Set(found.filter(isIntended).flatMap(({ explains }) => explains.map(subjectKey)))
  if (expected.size === 0) return found
  const isExpected = ({ subject: { kind, id } }: DetectedProblem) =>
    [id, id.split('/')[0] ?? id].some((subjectId) => expected.has(subjectKey({ kind, id: subjectId })))
  return found.filter(
    (finding) => isIntended(finding) || before.get(finding.id)?.state === 'open' || !isExpected(finding),
  )
}
