import { isDeepStrictEqual } from 'node:util'
import type { RunCheck, TranslatableMessage } from '@steward/contracts'
import { findRunbook, planDifference, say, type Json } from '@steward/runbooks'
import type { Schedule } from '../../../data/store/tables/schedules.ts'
import type { Cluster } from '../../../pve/clusters/cluster.ts'
import { recordFromPlan } from '../plan/from-plan.ts'
import type { PreparedPlan } from '../plan/plans.ts'

/** A reason why a schedule cannot start. `passes`: it goes away by itself, like the lock of a running backup. */
type Obstacle = Pick<RunCheck, 'says' | 'passes'>

/** The reason why a schedule must not start the plan that was made now, or null. */
export function findObstacle(schedule: Schedule, made: PreparedPlan, cluster: Cluster): Obstacle | null {
  const { mustMatch, confirmed } = schedule
  const [missing] = made.plan.missing
  if (missing) return { says: say('planned.missing', { privilege: missing.privilege, path: missing.path }) }
  const accepted = new Set(confirmed.plan.checks.map(keyOf))
  const [failed] = made.plan.checks
    .filter(({ level, unchecked }) => level !== 'ok' && !unchecked)
    .filter((check) => check.level === 'block' || (mustMatch && !accepted.has(keyOf(check))))
    .toSorted((a, b) => Number(a.passes ?? false) - Number(b.passes ?? false))
  if (failed) return failed
  if (made.plan.blocked) return { says: say('planned.changed') }
  const says = mustMatch ? (differenceFrom(confirmed, made) ?? newCriticalProblems(cluster, schedule.createdAt)) : null
  return says && { says }
}

const keyOf = ({ id, level }: RunCheck) => `${level} ${id}`

function differenceFrom({ hash, record }: Schedule['confirmed'], made: PreparedPlan): TranslatableMessage | null {
  const book = findRunbook(record.runbook)
  if (!book) return say('planned.changed')
  // Child runs are planned when their turn comes, so only their list is compared.
  const childrenOf = (readings: Json) => book.batch?.(record.input, readings).runs
  if (book.batch)
    return isDeepStrictEqual(childrenOf(record.facts), childrenOf(made.readings)) ? null : say('planned.changed')
  if (made.plan.hash === hash) return null
  if (String(recordFromPlan(made).record.viaSsh) !== String(record.viaSsh)) return say('planned.ssh-differs')
  return planDifference(book, { input: record.input, readings: record.facts }, made)
}

/** No user watches a scheduled run, so it does not start in a cluster that has broken since it was confirmed. */
function newCriticalProblems(cluster: Cluster, since: number): TranslatableMessage | null {
  const found = [...(cluster.sharedFindings()?.values() ?? [])].filter(
    (row) =>
      row.severity === 'critical' && row.state === 'open' && row.since > since && row.snooze === null && !row.onPurpose,
  )
  return found.length === 0 ? null : say('planned.problems', { count: found.length })
}
