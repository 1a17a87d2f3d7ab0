import { isUrgentProblem } from '@steward/contracts'
import { isMachineReadTarget, type ProblemGroup } from '@steward/contracts'
import type { FailingTarget, InternalRuleInput } from '@steward/diagnostics'
import type {
  NotifiedProblems,
  NotificationStore,
  StoredTarget,
  NotifiedProblem,
} from '../../data/store/tables/notifications.ts'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import type { Log } from '../../runtime/log.ts'
import {
  composeNotification,
  composeRecoveryMessage,
  composeHeartbeat,
  composeSensorMessage,
  type NotificationMessage,
  type MessageDetail,
} from './compose.ts'
import { DeliveryError, type MessageSender } from './deliver.ts'
import { findDueNotifications, isInQuietHours, type DueNotifications } from './due-notifications.ts'
import { createProblemFilter, type ClusterProblems } from './problem-filter.ts'
import { groupProblemsByDeliveryStatus } from './problem-status.ts'
import {
  deliveryAddressOf,
  retryDelayMs,
  newReportProgress,
  type LinkBaseResolver,
  type Recipient,
} from './recipient.ts'
import type { MonthlyReport } from './report.ts'
import { createMonthlyReporter } from './reporter.ts'
import type { MqttMessage } from './sensors.ts'

export type Notifier = {
  /** Starts all due messages without waiting for them. */
  round(): void
  /** Reloads the targets after they were changed. */
  reload(): Promise<void>
  /** Rule input about failing targets. Returns the same object until something changes. */
  failing(): InternalRuleInput['failingTargets']
  /** The status of the open problems at each target. */
  fates(): Promise<ProblemGroup[]>
  /** Resolves when all messages under way have ended. */
  settled(): Promise<void>
  isBusy(): boolean
  stop(): Promise<void>
}

type Deps = {
  clock: Clock
  /** Reports on the last month of the target's clusters. */
  reports: (choices: StoredTarget['choices']) => Promise<MonthlyReport[]>
  /** Sensor values of the target's clusters. */
  publications: (choices: StoredTarget['choices']) => Promise<MqttMessage[]>
  log: Log
  store: NotificationStore
  deliver: MessageSender
  clusters: () => readonly ClusterProblems[]
  /** Whether Steward itself is healthy. */
  isWell: () => boolean
  /** Steward's URL for links in a target's messages; null if a link would not work on the recipient's device. */
  linkOf: LinkBaseResolver
}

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
/** After this many refusals in a row, a target counts as failing. */
const failingAfter = 3

const isHeartbeat = ({ choices }: StoredTarget) => choices.kind === 'heartbeat'
/** How often sensor values are published. PVE's metrics do not change much faster. */
const sensorsMs = 20_000
/** On shutdown, Steward waits at most this long for a delivery in progress. */
const patienceMs = 3_000
/** The time of the last heartbeat is saved only this often. */
const notedMs = 600_000
/** Whether two targets use the same service. A requested retry delay applies only to the service that asked for it. */
const isSameService = (a: StoredTarget, b: StoredTarget) =>
  JSON.stringify(deliveryAddressOf(a)) === JSON.stringify(deliveryAddressOf(b))
const everyMs = ({ choices }: StoredTarget) => Math.max(1, Number(choices.settings['minutes'] ?? 5)) * 60_000

export async function createNotifier({
  clock,
  publications,
  reports,
  log,
  store,
  deliver,
  clusters,
  isWell,
  linkOf,
}: Deps): Promise<Notifier> {
  let recipients: Recipient[] = []
  let failing: InternalRuleInput['failingTargets'] = { value: [], readAt: unixSeconds(clock), call: 'seen by Steward' }
  const inFlight = new Set<Promise<void>>()
  const removed = new WeakSet<Recipient>()
  let isStopped = false
  const report = createMonthlyReporter({ clock, store, reports, hand, linkOf })

  async function reload() {
    const targets = await store.targets()
    for (const recipient of recipients) if (!targets.some(({ id }) => id === recipient.id)) removed.add(recipient)
    recipients = await Promise.all(
      targets.map(async (target) => {
        const before = recipients.find(({ id }) => id === target.id)
        const known = before ?? (await recall(target.id))
        // A change may have fixed the target, so it is tried at once.
        if (known.failing) Object.assign(known.failing, { againMs: 0, forms: 0 })
        if (before && !isSameService(before, target)) known.restsMs = 0
        return Object.assign(known, target)
      }),
    )
  }

  /** A target that failed before a restart still counts as failing until it was tried. */
  async function recall(target: string): Promise<Omit<Recipient, keyof StoredTarget>> {
    const last = await store.lastOf(target)
    const hasFailed = last?.state === 'failed' && last.id !== (await store.failedReport(target))
    const failure = hasFailed ? { notification: last.id, tries: last.tries, answer: last.answer } : null
    return {
      told: new Map(),
      isBusy: false,
      sentMs: 0,
      notedMs: 0,
      warnedMs: [0, 0],
      reporting: newReportProgress(null),
      restsMs: 0,
      entry: last?.id ?? null,
      failing: failure && { ...failure, againMs: 0, forms: 0 },
    }
  }

  async function knownProblems(recipient: Recipient, cluster: string): Promise<Map<string, NotifiedProblem>> {
    const known = recipient.told.get(cluster)
    if (known) return known
    const told = new Map((await store.told(recipient.id, cluster)).map((problem) => [problem.id, problem]))
    recipient.told.set(cluster, told)
    return told
  }

  async function serve(recipient: Recipient) {
    if (isHeartbeat(recipient)) return beat(recipient)
    if (recipient.choices.kind === 'homeassistant') return show(recipient)
    const isAllTold = await tellAll(recipient)
    const { choices, failing: failure } = recipient
    if (!isAllTold) return
    // Alerts take priority over the monthly report, which also does not prove that alerts get through.
    if (failure === null && choices.monthly) await report(recipient)
    if (failure !== null && !isInQuietHours(choices.quiet, unixSeconds(clock)))
      await send(recipient, await composeRecoveryMessage(failure.tries, choices, linkOf(recipient)))
  }

  /** Sends the due messages of all clusters to a target, and returns whether all were delivered. */
  async function tellAll(recipient: Recipient): Promise<boolean> {
    const { id: target, choices } = recipient
    let isAllTold = true
    for (const cluster of clusters()) {
      const known = await knownProblems(recipient, cluster.id)
      const due = findDueNotifications({
        concerns: createProblemFilter({ target, route: choices.route, cluster }),
        choices,
        told: known,
        rows: cluster.findings,
        now: unixSeconds(clock),
      })
      if (due.dropped.length > 0) {
        const ids = due.dropped.map(({ id }) => id)
        await store.drop(recipient.id, cluster.id, ids)
        for (const id of ids) known.delete(id)
      }
      if (due.problems.length + due.resolved.length === 0) continue
      isAllTold = false
      if (mayTell(recipient, due)) await tell(recipient, cluster, due)
      // Stop after a failure: the target would reject the next message too.
      if (recipient.failing) return false
    }
    return isAllTold
  }

  function mayTell(
    { warnedMs: [last, before], sentMs }: Recipient,
    { problems: [gravest] }: DueNotifications,
  ): boolean {
    if (!gravest) return clock.monotonic() - sentMs >= apartMs.other
    // The message that a problem is resolved must not delay a new problem.
    const apart = isUrgentProblem(gravest) ? apartMs.urgent : apartMs.other
    return clock.monotonic() - before >= troubleMs || clock.monotonic() - last >= apart
  }

  async function tell(recipient: Recipient, cluster: ClusterProblems, due: DueNotifications) {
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
      return { target, cluster: cluster.id, told: notified, over }
    })
  }

  /**
   * Sends a heartbeat. Only called while at least one target can receive alerts; otherwise the missing heartbeat raises
   * the alarm.
   */
  async function beat(recipient: Recipient) {
    const isDue = recipient.failing !== null || clock.monotonic() - recipient.sentMs >= everyMs(recipient)
    if (!isDue || !isWell() || reachesNobody()) return
    await send(recipient, await composeHeartbeat(recipient.choices.locale))
  }

  async function show(recipient: Recipient) {
    if (recipient.failing === null && clock.monotonic() - recipient.sentMs < sensorsMs) return
    const found = await publications(recipient.choices)
    if (found.length > 0) await send(recipient, await composeSensorMessage(recipient.choices.locale, found))
  }

  function reachesNobody(): boolean {
    const targets = recipients.filter(
      (recipient) => recipient.choices.enabled && !isMachineReadTarget(recipient.choices.kind),
    )
    return (
      targets.length > 0 &&
      targets.every((target) => target.choices.isExpired || (target.failing?.tries ?? 0) >= failingAfter)
    )
  }

  /** Sends once. Returns the service's response or the error. */
  async function hand(recipient: Recipient, message: NotificationMessage): Promise<string | DeliveryError> {
    try {
      return await deliver(deliveryAddressOf(recipient), message)
    } catch (error) {
      if (!(error instanceof DeliveryError)) throw error
      if (error.isPartly) return error.message
      recipient.restsMs = clock.monotonic() + error.waitSec * 1000
      // The subscription has expired for good, and only the user can create a new one.
      if (error.trouble === 'gone') await expire(recipient)
      return error
    }
  }

  async function expire(recipient: Recipient) {
    const { id, secrets, origin } = recipient
    recipient.choices = { ...recipient.choices, isExpired: true }
    await store.save({ id, choices: recipient.choices, secrets, origin })
  }

  /** Sends once, and records the result. */
  async function send(
    recipient: Recipient,
    message: NotificationMessage,
    learn: (at: number) => NotifiedProblems | null = () => null,
  ) {
    const { id: target, choices, failing: before } = recipient
    const entry = before?.notification ?? (isMachineReadTarget(choices.kind) ? recipient.entry : null)
    const attempt = { id: entry, target, title: message.title, tries: (before?.tries ?? 0) + 1 }
    const answer = await hand(recipient, message)
    // The log of a removed target has been deleted.
    if (isStopped || removed.has(recipient)) return
    const at = unixSeconds(clock)
    if (answer instanceof DeliveryError) {
      const { tries } = attempt
      const wait = retryDelayMs(tries)
      const againMs = clock.monotonic() + (isHeartbeat(recipient) ? Math.min(wait, everyMs(recipient)) : wait)
      const notification = await store.note({ ...attempt, at, state: 'failed', answer: answer.message }, null)
      const forms = answer.trouble === 'form' ? (before?.forms ?? 0) + 1 : 0
      recipient.failing = { notification, tries, againMs, answer: answer.message, forms }
      if (tries === 1) log.warn({ target: choices.name, answer: answer.message }, 'a notification could not be sent')
      return
    }
    Object.assign(recipient, { failing: null, sentMs: clock.monotonic() })
    if (message.publications && before === null && clock.monotonic() - recipient.notedMs < notedMs) return
    recipient.notedMs = clock.monotonic()
    recipient.entry = await store.note({ ...attempt, at, state: 'sent', answer }, learn(at))
  }

  async function fates() {
    const groups: ProblemGroup[] = []
    for (const recipient of recipients)
      for (const cluster of clusters()) {
        const known = await knownProblems(recipient, cluster.id)
        const isFailing = recipient.failing !== null
        groups.push(
          ...groupProblemsByDeliveryStatus({
            target: recipient,
            isFailing,
            cluster,
            told: known,
            now: unixSeconds(clock),
          }),
        )
      }
    return groups
  }

  async function settled() {
    await Promise.all(inFlight)
  }

  await reload()
  return {
    reload,
    failing() {
      const value = recipients.flatMap(({ id, choices, failing: failure }): FailingTarget[] =>
        choices.enabled && (failure || choices.isExpired)
          ? [
              {
                id,
                name: choices.name,
                tries: failure?.tries ?? 1,
                answer: failure?.answer ?? '',
                ...(choices.isExpired && { isExpired: true }),
              },
            ]
          : [],
      )
      if (JSON.stringify(value) !== JSON.stringify(failing.value))
        failing = { ...failing, value, readAt: unixSeconds(clock) }
      return failing
    },
    round() {
      for (const recipient of recipients) {
        const { choices, failing: failure, restsMs, isBusy } = recipient
        const rests = clock.monotonic() < Math.max(restsMs, failure?.againMs ?? 0)
        if (isBusy || rests || !choices.enabled || choices.isExpired) continue
        recipient.isBusy = true
        const work: Promise<void> = serve(recipient)
          .catch((error: unknown) => {
            // After shutdown the database is closed, so errors from late responses are expected.
            if (!isStopped) log.error({ err: error }, 'notifications failed')
          })
          .finally(() => {
            recipient.isBusy = false
            inFlight.delete(work)
          })
        inFlight.add(work)
      }
    },
    fates,
    settled,
    isBusy: () => inFlight.size > 0,
    async stop() {
      recipients = []
      // Wait briefly for deliveries in progress, so that they are recorded and not sent again after a restart.
      await Promise.race([settled(), new Promise((done) => setTimeout(done, patienceMs).unref())])
      isStopped = true
    },
  }
}
