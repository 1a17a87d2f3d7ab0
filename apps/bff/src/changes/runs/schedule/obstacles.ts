import { isDeepStrictEqual } from 'node:util'
import type { RunCheck, RunPlan, TranslatableMessage } from '@steward/contracts'
import {
  batchRunbookId,
  findRunbook,
  planDifference,
  say,
  type Json,
  type RunRecord,
  serverTraitsOf,
} from '@steward/runbooks'
import type { ConfirmedPlan, Schedule } from '../../../data/store/tables/schedules.ts'
import type { Cluster } from '../../../clusters/cluster.ts'
import type { Viewer } from '../../../users/access/actor.ts'
import { recordFromPlan } from '../plan/from-plan.ts'
import type { PreparedChild, PreparedPlan } from '../plan/plans.ts'

/**
 * A reason why a schedule cannot start. `passes`: it goes away by itself, like the lock of a running backup. `isBrief`:
 * within seconds.
 */
type Obstacle = Pick<RunCheck, 'says' | 'passes'> & { isBrief?: true }

const guestReplaced = 'planned.guest-replaced'
const confirmAgain = 'planned.confirm-again'

/** True if the user cannot start the schedule despite this problem, and has to plan the change again. */
export const needsNewPlan = (problem: TranslatableMessage | null): boolean =>
  problem?.key === guestReplaced || problem?.key === confirmAgain

/** The reason why a schedule must not start the plan that was made now, or null. */
export function findObstacle(schedule: Schedule, made: PreparedPlan, viewer: Viewer): Obstacle | null {
  const { mustMatch, confirmed, createdAt } = schedule
  const [missing] = made.plan.missing
  if (missing) return { says: say('planned.missing', { privilege: missing.privilege, path: missing.path }) }
  const checks = made.plan.checks.filter(({ level, unchecked, advisory }) => level !== 'ok' && !unchecked && !advisory)
  const [block] = lastingFirst(checks.filter(({ level }) => level === 'block'))
  if (block) return block
  if (made.plan.blocked) return { says: say('planned.changed') }
  if (!mustMatch || serverTraitsOf(made.plan.runbook).emergency) return null
  const known = new Set(confirmed.plan.checks.map(keyOf))
  const changes = [...differencesFrom(confirmed, made), newCriticalProblems(viewer.cluster, createdAt)]
  const obstacles: Obstacle[] = [
    ...replacedGuests(made, viewer, createdAt),
    ...checks.filter((check) => !known.has(keyOf(check))),
    ...changes.flatMap((says) => (says ? [{ says }] : [])),
  ]
  // An accepted warning is recognised by its key, because its figures may have changed since it was shown.
  const isAccepted = (obstacle: Obstacle) =>
    confirmed.accepted.some((warning) =>
      'level' in obstacle ? warning.key === obstacle.says.key : isDeepStrictEqual(warning, obstacle.says),
    )
  return (
    obstacles.find(({ says }) => needsNewPlan(says)) ??
    lastingFirst(obstacles.filter((obstacle) => obstacle.passes || !isAccepted(obstacle)))[0] ??
    null
  )
}

const keyOf = ({ id, level }: RunCheck) => `${level} ${id}`
const lastingFirst = (obstacles: readonly Obstacle[]): Obstacle[] =>
  obstacles.toSorted((a, b) => Number(a.passes ?? false) - Number(b.passes ?? false))

/** PVE reuses VMIDs, and the calls for a new guest may be exactly those that were confirmed for the former one. */
function replacedGuests(made: PreparedPlan, { cluster, clusterView }: Viewer, since: number): Obstacle[] {
  const subjects = [made, ...(made.children ?? [])].map(({ plan }) => plan.subject)
  return subjects.flatMap(({ kind, id }): Obstacle[] => {
    if (kind !== 'guest') return []
    if (cluster.identities.originOf(id).since > since) return [{ says: say(guestReplaced, { vmid: id }) }]
    // Its configuration is about to be read, which will decide.
    const isSuspect = cluster.identities.isSuspect(clusterView.poller, id)
    return isSuspect ? [{ says: say('planned.changed'), passes: true, isBrief: true }] : []
  })
}

function differencesFrom(confirmed: ConfirmedPlan, made: PreparedPlan): (TranslatableMessage | null)[] {
  const { hash, record, children } = confirmed
  const book = findRunbook(record.runbook)
  if (book?.batch && record.runbook !== batchRunbookId) {
    // A wizard's child runs depend on the ones before them, so only their list is compared.
    const childrenOf = (readings: Json) => book.batch?.(record.input, readings).runs
    return isDeepStrictEqual(childrenOf(record.facts), childrenOf(made.readings)) ? [] : [say('planned.changed')]
  }
  if (made.plan.hash === hash) return []
  if (record.runbook === batchRunbookId) {
    if (!children) return isRisky(made.plan) ? [say(confirmAgain)] : []
    // A child run that cannot start now is omitted, and has added a warning.
    return children.map((child, index) => {
      const now = made.children?.[index]
      return now?.plan.blocked ? null : differenceOf(child, now)
    })
  }
  const isSameSsh = String(recordFromPlan(made).record.viaSsh) === String(record.viaSsh)
  return [differenceOf(record, made), isSameSsh ? null : say('planned.ssh-differs')]
}

const isRisky = ({ confirm, impact }: RunPlan): boolean => confirm !== null || impact.data === 'lost'

function differenceOf(
  { runbook, input, facts }: Pick<RunRecord, 'runbook' | 'input' | 'facts'>,
  now: PreparedChild | undefined,
): TranslatableMessage | null {
  const book = findRunbook(runbook)
  if (!book || !now) return say('planned.changed')
  const difference = planDifference(book, { input, readings: facts }, now)
  return difference && isRisky(now.plan) ? say(confirmAgain) : difference
}

/** No user watches a scheduled run, so it does not start in a cluster that has broken since it was confirmed. */
function newCriticalProblems(cluster: Cluster, since: number): TranslatableMessage | null {
  const found = [...(cluster.sharedFindings()?.values() ?? [])].filter(
    (row) =>
      row.severity === 'critical' && row.state === 'open' && row.since > since && row.snooze === null && !row.onPurpose,
  )
  return found.length === 0 ? null : say('planned.problems', { count: found.length })
}
