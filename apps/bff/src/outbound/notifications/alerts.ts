import { isUrgentProblem } from '@steward/contracts'
import type { NotificationStore, NotifiedProblem } from '../../data/store/tables/notifications.ts'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import { composeNotification, type MessageDetail } from './compose.ts'
import { findDueNotifications, type DueNotifications } from './due-notifications.ts'
import { createProblemFilter, type ClusterProblems } from './problem-filter.ts'
import type { LinkBaseResolver, Recipient } from './recipient.ts'
import type { TargetSender } from './target-sender.ts'

/**
 * The minimum interval between messages, so that problems that appear together share one: a failed switch is one
 * message, not forty.
 */
const apartMs = { urgent: 10_000, other: 60_000 }
/** Two messages within this time may be separate problems; a third one shows that they belong together. */
const troubleMs = 10 * 60_000
/**
 * A message that is refused for its form or length is shortened. If even the shortest is refused, the form was not the
 * reason.
 */
const shapes: readonly MessageDetail[] = ['full', 'headline', 'count']

type Deps = {
  clock: Clock
  store: NotificationStore
  clusters: () => readonly ClusterProblems[]
  linkOf: LinkBaseResolver
}

/** Notifies targets of new and resolved problems, and remembers which ones each target knows. */
export function createAlerts({ clock, store, clusters, linkOf }: Deps, send: TargetSender['send']) {
  async function knownProblems(recipient: Recipient, cluster: string): Promise<Map<string, NotifiedProblem>> {
    const known = recipient.notified.get(cluster)
    if (known) return known
    const notified = new Map((await store.notified(recipient.id, cluster)).map((problem) => [problem.id, problem]))
    recipient.notified.set(cluster, notified)
    return notified
  }

  /** Sends the due messages of all clusters to a target, and returns whether all were delivered. */
  async function sendDueAlerts(recipient: Recipient): Promise<boolean> {
    const { id: target, choices } = recipient
    let isUpToDate = true
    for (const cluster of clusters()) {
      const known = await knownProblems(recipient, cluster.id)
      const due = findDueNotifications({
        concerns: createProblemFilter({ target, route: choices.route, cluster }),
        choices,
        notified: known,
        rows: cluster.findings,
        now: unixSeconds(clock),
      })
      if (due.dropped.length > 0) {
        const ids = due.dropped.map(({ id }) => id)
        await store.drop(recipient.id, cluster.id, ids)
        for (const id of ids) known.delete(id)
      }
      if (due.problems.length + due.resolved.length === 0) continue
      isUpToDate = false
      if (maySend(recipient, due)) await sendAlert(recipient, cluster, due)
      // Stop after a failure: the target would reject the next message too.
      if (recipient.failing) return false
    }
    return isUpToDate
  }

  function maySend(
    { warnedMs: [last, before], sentMs }: Recipient,
    { problems: [gravest] }: DueNotifications,
  ): boolean {
    if (!gravest) return clock.monotonic() - sentMs >= apartMs.other
    // The message that a problem is resolved must not delay a new problem.
    const apart = isUrgentProblem(gravest) ? apartMs.urgent : apartMs.other
    return clock.monotonic() - before >= troubleMs || clock.monotonic() - last >= apart
  }

  async function sendAlert(recipient: Recipient, cluster: ClusterProblems, due: DueNotifications) {
    const { id: target, choices } = recipient
    const origin = linkOf(recipient)
    const known = await knownProblems(recipient, cluster.id)
    const shape = shapes[recipient.failing?.forms ?? 0] ?? 'full'
    await send(recipient, await composeNotification(due, choices.locale, { ...cluster, origin }, shape), (at) => {
      if (due.problems.length > 0) recipient.warnedMs = [clock.monotonic(), recipient.warnedMs[0]]
      const notified = due.problems.map(({ id, rule, severity, params }) => ({ id, rule, severity, params, at }))
      const over = due.resolved.map(({ id }) => id)
      for (const id of over) known.delete(id)
      for (const problem of notified) known.set(problem.id, problem)
      return { target, cluster: cluster.id, notified, over }
    })
  }

  return { knownProblems, sendDueAlerts }
}
