import type { FindingRow } from '@steward/contracts'
import { useNow } from '../../../api/index.ts'
import { useRuns } from '../../../runs/index.ts'

const unreachableRules = new Set([
  'node-offline',
  'node-hangs',
  'node-api-down',
  'node-api-silent',
  'node-reinstalled',
  'corosync-address-foreign',
])

/** The node of a problem that a change of its network may have caused; null for other problems. */
export const unreachableNodeOf = ({ subject, rule, resolvedAt }: FindingRow): string | null =>
  subject.kind === 'node' && unreachableRules.has(rule) && resolvedAt === null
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
