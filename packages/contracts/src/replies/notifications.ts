import { locales } from '@steward/messages'
import { z } from 'zod'
import { findingAreas } from '../findings.ts'
import { isTargetKind, targetFields } from '../notifications.ts'
import { FindingRow, FindingSeverity } from './findings.ts'

export const QuietHours = z
  .object({ from: z.string(), to: z.string(), timeZone: z.string() })
  .describe(
    'A period in which only critical problems are sent, e.g. "22:00" to "07:00" in the time zone of the user ' +
      'who set it.',
  )
export type QuietHours = z.infer<typeof QuietHours>

export const NotificationFilter = z
  .object({ clusters: z.array(z.string()), areas: z.array(z.enum(findingAreas)), tags: z.array(z.string()) })
  .describe(
    'Limits a target to problems of these clusters, these areas, and guests with one of these tags. An empty ' +
      'list sets no limit.',
  )
export type NotificationFilter = z.infer<typeof NotificationFilter>

export const TargetSettings = z
  .object({
    name: z.string(),
    kind: z.enum(Object.keys(targetFields).filter(isTargetKind)),
    settings: z.record(z.string(), z.string()).describe('The values of the fields that this kind of target has.'),
    isPrivate: z.boolean().describe('Whether the target may be at a private address.'),
    locale: z.enum(locales),
    severity: FindingSeverity.describe('Less severe problems are not sent.'),
    route: NotificationFilter,
    quiet: QuietHours.nullable(),
    repeatHours: z
      .number()
      .nullable()
      .describe('A critical problem that still exists is sent again after this many hours.'),
    monthly: z.boolean().optional().describe('A summary of each cluster on the first day of the month.'),
    enabled: z.boolean(),
  })
  .describe('The settings of a target, except for its secrets.')
export type TargetSettings = z.infer<typeof TargetSettings>

export const Notification = z
  .object({
    id: z.int(),
    target: z.string(),
    at: z.number().describe('Time of the last attempt (Unix seconds).'),
    title: z.string(),
    state: z.enum(['sent', 'failed']),
    tries: z.int(),
    answer: z.string().describe("The service's response; untrusted input."),
  })
  .describe('A notification and the result of sending it.')
export type Notification = z.infer<typeof Notification>

export const NotificationTarget = TargetSettings.extend({
  id: z.string(),
  secrets: z.array(z.string()).describe('Names of the secrets that are stored.'),
  isExpired: z
    .boolean()
    .exactOptional()
    .describe("The target's browser rejects push messages until they are allowed there again."),
  last: Notification.nullable(),
})
export type NotificationTarget = z.infer<typeof NotificationTarget>

export const ProblemDeliveryState = z
  .enum([
    'sent',
    'due',
    'unconfirmed',
    'preexisting',
    'expected',
    'quiet',
    'snoozed',
    'ignored',
    'folded',
    'minor',
    'elsewhere',
    'disabled',
    'failing',
    'expired',
  ])
  .describe(
    'Whether a problem was sent to a target (`sent`), will be in the next message (`due`), or why not. ' +
      '`expected`: a node was shut down in order, which is only sent if it stays away, or a user has seen the problem in a plan or result. ' +
      '`unconfirmed`: the problem must persist for a while first. `preexisting`: it already existed when the ' +
      'cluster was added. `folded`: it is caused by another problem, which is sent instead. `minor`: it is less ' +
      "severe than the target's threshold. `elsewhere`: it is outside the target's clusters, areas or tags. " +
      '`disabled`: the target is disabled, or accepts no problems. `expired`: push messages must be allowed ' +
      "again in the target's browser.",
  )
export type ProblemDeliveryState = z.infer<typeof ProblemDeliveryState>

export const ProblemGroup = z
  .object({
    target: z.string(),
    cluster: z.string(),
    delivery: ProblemDeliveryState,
    until: z
      .number()
      .nullable()
      .describe('When the problems will be sent (Unix seconds); null if something else must change first.'),
    count: z.int(),
    problems: z
      .array(FindingRow.pick({ id: true, rule: true, text: true, severity: true, params: true }))
      .describe('The most severe problems of the group.'),
  })
  .describe('The problems of one cluster that have the same delivery state at one target.')
export type ProblemGroup = z.infer<typeof ProblemGroup>

export const PushKey = z
  .object({ publicKey: z.string() })
  .describe('The public key that identifies Steward as the sender of push messages.')
export type PushKey = z.infer<typeof PushKey>

export const ServerAddress = z
  .object({ address: z.string().nullable() })
  .describe('The address at which other devices reach Steward; null if it has only been opened on its own host so far.')
export type ServerAddress = z.infer<typeof ServerAddress>

export const TestNotificationReply = z
  .object({ sent: z.boolean(), answer: z.string(), isPrivate: z.boolean().exactOptional() })
  .describe(
    'The result of a test notification. `isPrivate`: nothing was sent, because the address is private or ' +
      'lacks TLS, and that was not allowed.',
  )
export type TestNotificationReply = z.infer<typeof TestNotificationReply>

export const PveMessage = z
  .object({
    at: z.number().describe('When it arrived (Unix seconds).'),
    sentAt: z.number().describe("When it was sent, by the node's clock."),
    severity: z.enum(['info', 'notice', 'warning', 'error', 'unknown']),
    kind: z
      .string()
      .describe("PVE's type: vzdump, replication, fencing, package-updates, system-mail; `other` where it names none."),
    node: z.string().nullable(),
    topic: z.string().describe('What the message is about. A later message with the same topic replaces it.'),
    title: z.string(),
    text: z.string(),
    state: z
      .enum(['new', 'seen', 'told'])
      .describe(
        '`new`: Steward is checking whether it finds the same problem itself. `seen`: it does, or has a reason ' +
          'not to. `told`: the message was passed on as PVE wrote it.',
      ),
  })
  .describe("One of PVE's own notifications. All its strings are untrusted input.")
export type PveMessage = z.infer<typeof PveMessage>

export const PveSource = z.object({
  cluster: z.string(),
  isSetUp: z.boolean(),
  messages: z.array(PveMessage).describe('Newest first.'),
})
export type PveSource = z.infer<typeof PveSource>
