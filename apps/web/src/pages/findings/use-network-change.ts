import type { FindingRow } from '@steward/contracts'
import { useNow } from '../../api/index.ts'
import { useRuns } from '../../runs/index.ts'

/** The problems that a change of the network may have caused. */
export const isNodeGone = ({ subject, severity, rule, resolvedAt }: FindingRow): boolean =>
  subject.kind === 'node' && (severity === 'critical' || rule === 'node-offline') && resolvedAt === null

/** The node needs a moment to reload its network and to join the cluster again. */
const returnsWithinSec = 60

/**
 * The change of the problem's node's network that has been applied and is not over yet. `isReturning`: the node is about
 * to restore its former network by itself.
 */
export function useNetworkChange(row: FindingRow) {
  const now = useNow()
  const node = isNodeGone(row) ? row.subject.id.split('/')[0] : null
  const run = useRuns().rows.find(
    ({ runbook, subject, endedAt, planned }) =>
      runbook === 'network-apply' && subject.id === node && endedAt === null && planned === null,
  )
  return run && { run, isReturning: now < (run.returnsAt ?? 0) + returnsWithinSec }
}
