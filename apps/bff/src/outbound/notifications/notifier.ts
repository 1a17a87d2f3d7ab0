import { isMachineReadTarget, type ProblemGroup } from '@steward/contracts'
import type { FailingTarget, InternalRuleInput } from '@steward/diagnostics'
import type { NotificationStore, StoredTarget } from '../../data/store/tables/notifications.ts'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import type { Log } from '../../runtime/log.ts'
import { createAlerts } from './alerts.ts'
import { composeHeartbeat, composeRecoveryMessage, composeSensorMessage } from './compose.ts'
import type { MessageSender } from './deliver.ts'
import { isInQuietHours } from './due-notifications.ts'
import type { ClusterProblems } from './problem-filter.ts'
import { groupProblemsByDeliveryStatus } from './problem-status.ts'
import { deliveryAddressOf, newReportProgress, type LinkBaseResolver, type Recipient } from './recipient.ts'
import type { MonthlyReport } from './report.ts'
import { createMonthlyReporter } from './reporter.ts'
import type { MqttMessage } from './sensors.ts'
import { createTargetSender, heartbeatIntervalMs, isHeartbeat } from './target-sender.ts'

export type Notifier = {
  /** Starts all due messages without waiting for them. */
  round(): void
  /** Reloads the targets after they were changed. */
  reload(): Promise<void>
  /** Rule input about failing targets. Returns the same object until something changes. */
  failing(): InternalRuleInput['failingTargets']
  /** The status of the open problems at each target. */
  deliveries(): Promise<ProblemGroup[]>
  /** Whether any target has accepted a message about this open problem. */
  wasSent: (cluster: string, problem: string) => Promise<boolean>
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

/** After this many refusals in a row, a target counts as failing. */
const failingAfter = 3

/** How often sensor values are published. PVE's metrics do not change much faster. */
const sensorsMs = 20_000
/** On shutdown, Steward waits at most this long for a delivery in progress. */
const patienceMs = 3_000
/** Whether two targets use the same service. A requested retry delay applies only to the service that asked for it. */
const isSameService = (a: StoredTarget, b: StoredTarget) =>
  JSON.stringify(deliveryAddressOf(a)) === JSON.stringify(deliveryAddressOf(b))

export async function createNotifier(deps: Deps): Promise<Notifier> {
  const { clock, publications, reports, log, store, clusters, isWell, linkOf } = deps
  let recipients: Recipient[] = []
  let failing: InternalRuleInput['failingTargets'] = { value: [], readAt: unixSeconds(clock), call: 'seen by Steward' }
  const inFlight = new Set<Promise<void>>()
  const removed = new WeakSet<Recipient>()
  let isStopped = false
  const { hand, send } = createTargetSender(deps, (recipient) => isStopped || removed.has(recipient))
  const { knownProblems, sendDueAlerts } = createAlerts(deps, send)
  const report = createMonthlyReporter({ clock, store, reports, hand, linkOf })

  async function reload() {
    const targets = await store.targets()
    for (const recipient of recipients) if (!targets.some(({ id }) => id === recipient.id)) removed.add(recipient)
    recipients = await Promise.all(
      targets.map(async (target) => {
        const before = recipients.find(({ id }) => id === target.id)
        const known = before ?? (await recall(store, target.id, unixSeconds(clock)))
        if (before && !before.choices.enabled) known.since = unixSeconds(clock)
        // A change may have fixed the target, so it is tried at once.
        if (known.failing) Object.assign(known.failing, { againMs: 0, forms: 0 })
        if (before && !isSameService(before, target)) known.restsMs = 0
        return Object.assign(known, target)
      }),
    )
  }

  async function serve(recipient: Recipient) {
    if (isHeartbeat(recipient)) return beat(recipient)
    if (recipient.choices.kind === 'homeassistant') return show(recipient)
    const isUpToDate = await sendDueAlerts(recipient)
    const { choices, failing: failure } = recipient
    if (!isUpToDate) return
    // Alerts take priority over the monthly report, which also does not prove that alerts get through.
    if (failure === null && choices.monthly) await report(recipient)
    if (failure !== null && !isInQuietHours(choices.quiet, unixSeconds(clock)))
      await send(recipient, await composeRecoveryMessage(failure.tries, choices, linkOf(recipient)))
  }

  /**
   * Sends a heartbeat. Only called while at least one target can receive alerts; otherwise the missing heartbeat raises
   * the alarm.
   */
  async function beat(recipient: Recipient) {
    const isDue = recipient.failing !== null || clock.monotonic() - recipient.sentMs >= heartbeatIntervalMs(recipient)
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

  async function deliveries() {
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
            notified: known,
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
    deliveries,
    async wasSent(cluster, problem) {
      for (const recipient of recipients) if ((await knownProblems(recipient, cluster)).has(problem)) return true
      return false
    },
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

/** A target that failed before a restart still counts as failing until it was tried. */
async function recall(
  store: NotificationStore,
  target: string,
  since: number,
): Promise<Omit<Recipient, keyof StoredTarget>> {
  const last = await store.lastOf(target)
  const hasFailed = last?.state === 'failed' && last.id !== (await store.failedReport(target))
  const failure = hasFailed ? { notification: last.id, tries: last.tries, answer: last.answer } : null
  return {
    notified: new Map(),
    since,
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
