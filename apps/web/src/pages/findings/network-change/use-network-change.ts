import { type FindingRow, ruleTraitsOf, type RuleTraits } from '@steward/contracts'
import { useNow } from '../../../api/index.ts'
import { useRuns } from '../../../runs/index.ts'

const isUnreachable = ({ node }: RuleTraits): boolean => node === 'offline' || node === 'unreachable'

/** The node of a problem that a change of its network may have caused; null for other problems. */
export const unreachableNodeOf = ({ subject, rule, resolvedAt }: FindingRow): string | null =>
  subject.kind === 'node' && isUnreachable(ruleTraitsOf(rule)) && resolvedAt === null
    ? (subject.id.split('/')[0] ?? null)
    : null

/** The node needs a moment to reload its network and to join the cluster again. */
const returnsWithinSec = 60

/**
 * The change of this node's network that has been applied and is not over yet. `isReturning`: the node is about
 * to restore its former network by itself. `isAhead`: the time for that has not passed yet.
 */
export function useNetworkChange(node: string | null) {
  const now = useNow()
  const run = useRuns().rows.find(
    ({ runbook, subject, endedAt, planned }) =>
      runbook === 'network-apply' && subject.id === node && endedAt === null && planned === null,
  )
  return run && { run, isAhead: now < (run.returnsAt ?? 0), isReturning: now < (run.returnsAt ?? 0) + returnsWithinSec }
}
