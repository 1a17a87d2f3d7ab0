import type { StoredTarget, NotifiedProblem } from '../../data/store/tables/notifications.ts'
import type { OwnAddresses } from '../own-address.ts'
import type { DeliveryTarget } from './deliver.ts'

/** The progress of a target's monthly reports. */
export type ReportProgress = {
  /** The month of the last reports; null until it is read. */
  month: string | null
  /** Clusters whose report was sent or dropped. */
  done: Set<string>
  /** The id of the log entry for the refused report. */
  entry: number | null
  tries: number
  refusals: number
  againMs: number
}

export const newReportProgress = (month: string | null): ReportProgress => ({
  month,
  done: new Set(),
  entry: null,
  tries: 0,
  refusals: 0,
  againMs: 0,
})

type Failure = {
  notification: number
  tries: number
  againMs: number
  answer: string
  /** How many times in a row the service has rejected the message, possibly because of its format or length. */
  forms: number
}

/** A notification target with its in-memory delivery state. */
export type Recipient = StoredTarget & {
  /** The problems that the target has been notified of, by cluster. */
  notified: Map<string, Map<string, NotifiedProblem>>
  /** Since when the target has been enabled, or Steward has run (Unix seconds). */
  since: number
  isBusy: boolean
  /** When the last message was sent, and when one was last recorded (milliseconds). */
  sentMs: number
  notedMs: number
  /** When problems were last sent, and the time before (milliseconds). */
  warnedMs: [last: number, before: number]
  reporting: ReportProgress
  /** The time before which the service has asked not to be retried (milliseconds). */
  restsMs: number
  /** A heartbeat has a single entry among the notifications, which is updated. */
  entry: number | null
  failing: Failure | null
}

export type LinkBaseResolver = (target: Pick<StoredTarget, 'choices' | 'origin'>) => string | null

/**
 * Chooses the base URL of links. Web push uses the URL at which the browser subscribed; other targets need one that
 * every device can open.
 */
export const createLinkBaseResolver =
  (own: Pick<OwnAddresses, 'forOthers'>): LinkBaseResolver =>
  ({ choices: { kind }, origin }) =>
    kind === 'push' && origin !== null ? origin : own.forOthers(origin)

export const deliveryAddressOf = ({
  choices: { kind, settings, isPrivate },
  secrets,
}: StoredTarget): DeliveryTarget => ({
  kind,
  typed: { ...settings, ...secrets },
  isPrivate,
})

const againAfterMs = [10_000, 30_000, 120_000, 600_000]
export const retryDelayMs = (tries: number) => againAfterMs[Math.min(tries, againAfterMs.length) - 1] ?? 0
