import { isMachineReadTarget } from '@steward/contracts'
import type { NotifiedProblems, NotificationStore, StoredTarget } from '../../data/store/tables/notifications.ts'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import type { Log } from '../../runtime/log.ts'
import type { NotificationMessage } from './compose.ts'
import { DeliveryError, type MessageSender } from './deliver.ts'
import { deliveryAddressOf, retryDelayMs, type Recipient } from './recipient.ts'

/** The time of the last heartbeat is saved only this often. */
const notedMs = 600_000

export const isHeartbeat = ({ choices }: StoredTarget) => choices.kind === 'heartbeat'
export const heartbeatIntervalMs = ({ choices }: StoredTarget) =>
  Math.max(1, Number(choices.settings['minutes'] ?? 5)) * 60_000

type Deps = { clock: Clock; log: Log; store: NotificationStore; deliver: MessageSender }

export type TargetSender = ReturnType<typeof createTargetSender>

/** Sends messages to targets, and keeps each target's log and back-off. */
export function createTargetSender({ clock, log, store, deliver }: Deps, isGone: (recipient: Recipient) => boolean) {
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
    if (isGone(recipient)) return
    const at = unixSeconds(clock)
    if (answer instanceof DeliveryError) {
      const { tries } = attempt
      const wait = retryDelayMs(tries)
      const againMs =
        clock.monotonic() + (isHeartbeat(recipient) ? Math.min(wait, heartbeatIntervalMs(recipient)) : wait)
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

  return { hand, send }
}
