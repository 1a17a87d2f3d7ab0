import { isUrgentProblem, type FindingRow } from '@steward/contracts'
import type { NotificationStore, NotifiedProblem, NotifiedProblems } from '../../data/store/tables/notifications.ts'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import { composeIncidentMessage } from './compose-incident.ts'
import { composeNotification, type MessageDetail, type NotificationMessage } from './compose.ts'
import { findDueIncident, notifiedIdOf, type DueIncident } from './due-incidents.ts'
import { findDueNotifications, type DueQuery } from './due-notifications.ts'
import { partOf } from './incident-parts.ts'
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
/** An incident that has not changed for this long is no longer news for any target. */
const newsSec = 24 * 3600

type Deps = {
  clock: Clock
  store: Pick<NotificationStore, 'notified' | 'remember'>
  clusters: () => readonly ClusterProblems[]
  linkOf: LinkBaseResolver
}

/** One message, and what its target knows afterwards. */
type Alert = Pick<NotifiedProblems, 'notified' | 'over'> & {
  /** The worst problem that it reports; absent if it only reports an end. */
  gravest: Pick<FindingRow, 'severity' | 'impact'> | undefined
  isIncident: boolean
  compose(shape: MessageDetail): Promise<NotificationMessage>
}

const toNotified = ({ id, rule, severity, params }: FindingRow, at: number): NotifiedProblem => ({
  id,
  rule,
  severity,
  params,
  at,
})

/** Notifies targets of incidents and of new and resolved problems, and remembers what each target knows. */
export function createAlerts({ clock, store, clusters, linkOf }: Deps, send: TargetSender['send']) {
  async function knownProblems(recipient: Recipient, cluster: string): Promise<Map<string, NotifiedProblem>> {
    const known = recipient.notified.get(cluster)
    if (known) return known
    const notified = new Map((await store.notified(recipient.id, cluster)).map((problem) => [problem.id, problem]))
    recipient.notified.set(cluster, notified)
    return notified
  }

  /** The due messages, the most urgent first, and what the target is to know without one. */
  function findAlerts(recipient: Recipient, cluster: ClusterProblems, known: Map<string, NotifiedProblem>) {
    const { id: target, choices, since: targetSince } = recipient
    const now = unixSeconds(clock)
    const concerns = createProblemFilter({ target, route: choices.route, cluster })
    const query: DueQuery = { ...cluster, concerns, choices, notified: known, rows: cluster.findings, now }
    const place = { ...cluster, origin: linkOf(recipient), now }
    const incidents = cluster.incidents
      .filter(
        ({ endedAt, updatedAt, id }) =>
          endedAt === null ||
          now - updatedAt < newsSec ||
          known.get(notifiedIdOf({ id }))?.incident?.stage === 'active',
      )
      .flatMap((incident) => partOf(incident, { route: choices.route, concerns, cluster, now }) ?? [])
      .flatMap((part) => findDueIncident(part, { ...query, targetSince }) ?? [])
    const ofIncident = (due: DueIncident): Alert => ({
      notified: [due.notified],
      over: [],
      gravest:
        due.part.state === 'active' ? (due.lead ?? { severity: due.part.severity, impact: 'outage' }) : undefined,
      isIncident: true,
      compose: (shape) => composeIncidentMessage(due, choices, place, shape),
    })
    const due = findDueNotifications(query)
    const ofProblems: Alert = {
      notified: due.problems.map((row) => toNotified(row, now)),
      over: due.resolved.map(({ id }) => id),
      gravest: due.problems[0],
      isIncident: false,
      compose: (shape) => composeNotification(due, choices, place, shape),
    }
    const rankOf = ({ gravest }: Alert) => (gravest ? Number(!isUrgentProblem(gravest)) : 2)
    const existing = new Set(cluster.incidents.map(notifiedIdOf))
    return {
      alerts: [
        ...incidents.filter(({ event }) => event !== null).map(ofIncident),
        ...(due.problems.length + due.resolved.length > 0 ? [ofProblems] : []),
      ].toSorted((a, b) => rankOf(a) - rankOf(b)),
      notified: [
        ...incidents.flatMap(({ event, notified }) => (event === null ? notified : [])),
        ...due.included.map((row) => toNotified(row, now)),
      ],
      over: [...due.dropped, ...[...known.values()].filter(({ id, incident }) => incident && !existing.has(id))].map(
        ({ id }) => id,
      ),
    }
  }

  /** Sends the due messages of all clusters to a target, and returns whether all were delivered. */
  async function sendDueAlerts(recipient: Recipient): Promise<boolean> {
    let isUpToDate = true
    for (const { id } of clusters()) {
      const known = await knownProblems(recipient, id)
      // Sending to the target may have taken a while, so the problems are read again.
      const cluster = clusters().find((candidate) => candidate.id === id)
      if (!cluster) continue
      const learn = ({ notified, over }: Pick<Alert, 'notified' | 'over'>): NotifiedProblems => {
        for (const problem of over) known.delete(problem)
        for (const problem of notified) known.set(problem.id, problem)
        return { target: recipient.id, cluster: id, notified, over }
      }
      const { alerts, ...silent } = findAlerts(recipient, cluster, known)
      if (silent.notified.length + silent.over.length > 0) await store.remember(learn(silent))
      if (alerts.length === 0) continue
      isUpToDate = false
      const alert = alerts.find((candidate) => maySend(recipient, candidate))
      if (alert)
        await send(recipient, await alert.compose(shapes[recipient.failing?.forms ?? 0] ?? 'full'), () => {
          if (alert.gravest) recipient.warnedMs = [clock.monotonic(), recipient.warnedMs[0]]
          return learn(alert)
        })
      // Stop after a failure: the target would reject the next message too.
      if (recipient.failing) return false
    }
    return isUpToDate
  }

  function maySend({ warnedMs: [last, before], sentMs }: Recipient, { gravest, isIncident }: Alert): boolean {
    if (!gravest) return clock.monotonic() - sentMs >= (isIncident ? apartMs.urgent : apartMs.other)
    // The message that a problem is resolved must not delay a new problem.
    // An incident never shares a message, so it gains nothing by waiting for others.
    const apart = isIncident || isUrgentProblem(gravest) ? apartMs.urgent : apartMs.other
    return clock.monotonic() - before >= troubleMs || clock.monotonic() - last >= apart
  }

  return { knownProblems, sendDueAlerts }
}
