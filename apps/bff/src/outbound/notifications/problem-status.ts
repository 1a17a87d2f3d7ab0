import { isMachineReadTarget, type ProblemDeliveryState, type ProblemGroup } from '@steward/contracts'
import type { StoredTarget, NotifiedProblem } from '../../data/store/tables/notifications.ts'
import { deliveryStatusResolver, type DeliveryStatus } from './due-notifications.ts'
import { createProblemFilter, type ClusterProblems } from './problem-filter.ts'
type RequestOptions = {
  target: Pick<StoredTarget, 'id' | 'choices'>
  isFailing: boolean
  cluster: ClusterProblems
  notified: ReadonlyMap<string, NotifiedProblem>
  now: number
}

/** The most problems named per group. The problems page lists them all. */
const maxProblems = 20
const weight = { critical: 0, warning: 1, notice: 2 } as const
const pendingStates = new Set<ProblemDeliveryState>(['due', 'quiet', 'preexisting', 'unconfirmed'])

/** The status of a cluster's open problems at one target, judged as for sending. */
export function groupProblemsByDeliveryStatus({
  target: { id: target, choices },
  isFailing,
  cluster,
  notified,
  now,
}: RequestOptions): ProblemGroup[] {
  if (isMachineReadTarget(choices.kind)) return []
  // An unreadable cluster is not found by a rule, and every page shows it at the top.
  const rows = [...cluster.findings.values()].filter(
    ({ state, rule }) => state !== 'resolved' && !rule.startsWith('blind-'),
  )
  const question = { ...cluster, choices, notified, now, rows: cluster.findings }
  const statusOf = deliveryStatusResolver({
    ...question,
    concerns: createProblemFilter({ target, route: choices.route, cluster }),
  })
  const shownOf = ({ delivery, at }: DeliveryStatus): DeliveryStatus =>
    !choices.enabled && pendingStates.has(delivery)
      ? { delivery: 'disabled', at: null }
      : choices.isExpired && pendingStates.has(delivery)
        ? { delivery: 'expired', at: null }
        : isFailing && delivery === 'due'
          ? { delivery: 'failing', at: null }
          : { delivery, at: delivery === 'quiet' || delivery === 'preexisting' ? at : null }
  const judged = rows.map((row) => ({ row, ...shownOf(statusOf(row)) }))
  return [...Map.groupBy(judged, ({ delivery }) => delivery)].map(([delivery, group]) => ({
    target,
    cluster: cluster.id,
    delivery,
    until: group.reduce<number | null>((last, { at }) => (at === null ? last : Math.max(at, last ?? 0)), null),
    count: group.length,
    problems: group
      .map(({ row: { id, rule, severity, params } }) => ({ id, rule, severity, params }))
      .toSorted((a, b) => weight[a.severity] - weight[b.severity])
      .slice(0, maxProblems),
  }))
}
