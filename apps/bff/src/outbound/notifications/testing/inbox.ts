import type { TargetSettings } from '@steward/contracts'
import type { NotificationStore } from '../../../data/store/tables/notifications.ts'
import type { Clock } from '../../../runtime/clock.ts'
import { createAlerts } from '../alerts.ts'
import type { NotificationMessage } from '../compose.ts'
import type { ClusterProblems } from '../problem-filter.ts'
import { newReportProgress, type Recipient } from '../recipient.ts'
import { defaultTargetSettings } from './helpers.ts'

export type Inbox = {
  /** `at` is in Unix seconds. */
  messages: (NotificationMessage & { at: number })[]
  /** Sends what is due. */
  round(): Promise<unknown>
}

/** A target without a service and a database, which keeps the messages that it would get. */
export function createInbox(
  clock: Clock,
  cluster: () => ClusterProblems,
  choices: Partial<TargetSettings> = {},
): Inbox {
  const messages: Inbox['messages'] = []
  const recipient: Recipient = {
    id: 'phone',
    choices: { ...defaultTargetSettings, quiet: { from: '00:00', to: '00:00', timeZone: 'UTC' }, ...choices },
    secrets: {},
    origin: null,
    notified: new Map(),
    since: clock.now() / 1000,
    isBusy: false,
    sentMs: -Infinity,
    notedMs: 0,
    warnedMs: [-Infinity, -Infinity],
    reporting: newReportProgress(null),
    restsMs: 0,
    entry: null,
    failing: null,
  }
  const store: Pick<NotificationStore, 'notified' | 'remember'> = { notified: async () => [], remember: async () => {} }
  const { sendDueAlerts } = createAlerts(
    { clock, store, clusters: () => [cluster()], linkOf: () => null },
    async (_, message, learn) => {
      const at = Math.floor(clock.now() / 1000)
      recipient.sentMs = clock.monotonic()
      learn?.(at)
      messages.push({ ...message, at })
    },
  )
  return { messages, round: () => sendDueAlerts(recipient) }
}
