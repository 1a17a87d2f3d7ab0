import { findRule } from '@steward/diagnostics'
import type { FindingRow, FindingSeverity, Incident, TargetSettings } from '@steward/contracts'
import type { Locale } from '@steward/messages'
import type { DueNotifications } from './due-notifications.ts'
import type { MqttMessage } from './sensors.ts'
import { createPhrases, notificationTranslator } from './phrases.ts'

/** The `incident` of a webhook's JSON. */
type IncidentReference = Pick<Incident, 'id' | 'state' | 'startedAt' | 'endedAt' | 'cause'> & {
  cluster: string
  problems: string[]
  guests: Pick<Incident['guests'][number], 'vmid' | 'name' | 'state'>[]
}

/** A notification as text, before it is converted to its service's format. */
export type NotificationMessage = {
  title: string
  lines: string[]
  severity: FindingSeverity | 'resolved'
  /** The URL of the problem's page; null if Steward does not know its own URL. */
  link: string | null
  incident?: IncidentReference
  /** MQTT messages for machine-read targets, sent instead of text. */
  publications?: readonly MqttMessage[]
}

/** How much a message says: everything, the names of problems, or only their number. */
export type MessageDetail = 'full' | 'headline' | 'count'
export type ClusterLink = { id: string; name: string; origin: string | null }

/** How many problems a message names, and how many of them with their cause: nobody reads more on a phone. */
const maxLines = 12
const maxDetailed = 5

function pathOf({ id, rule, subject, repairs = [] }: FindingRow): string {
  const opensRepair = findRule(rule)?.notification?.opensRepair && subject.kind === 'guest'
  const page = opensRepair ? repairs.find((repair) => repair.kind === 'page') : undefined
  return page?.path ?? `findings?id=${encodeURIComponent(id)}`
}

/** The page of a problem, or the list of all. */
export const linkTo = ({ id, origin }: ClusterLink, row?: FindingRow): string | null =>
  origin === null ? null : `${origin}/c/${id}/${row ? pathOf(row) : 'findings'}`

export async function composeNotification(
  due: Pick<DueNotifications, 'problems' | 'resolved'>,
  choices: Pick<TargetSettings, 'locale' | 'quiet'>,
  place: ClusterLink & { now: number },
  shape: MessageDetail = 'full',
): Promise<NotificationMessage> {
  const { problems, resolved } = due
  if (shape === 'headline') return { ...(await composeNotification(due, choices, place)), lines: [] }
  const { say, titleOf, lineOf, detailOf, remedyLinesOf, timeOf } = await createPhrases(choices, place.now)
  const timeLinesOf = ({ eventAt }: FindingRow) =>
    eventAt === undefined ? [] : [say('notification:happened', { time: timeOf(eventAt) })]
  const resolvedTitleOf = (row: Pick<FindingRow, 'rule' | 'params'>) =>
    findRule(row.rule)?.notification?.end === 'device-removed'
      ? say('notification:deviceRemoved', row.params)
      : say('notification:resolved', { title: titleOf(row) })
  const cluster = say('notification:cluster', { name: place.name })
  const page = linkTo(place)
  const [first] = problems
  const worst = problems.find(({ severity }) => severity === 'critical') ?? first
  const [over] = resolved
  const counts = [
    problems.length > 0 && say('notification:problems', { count: problems.length }),
    resolved.length > 0 && say('notification:resolvedCount', { count: resolved.length }),
  ]
  const all = { title: counts.filter(Boolean).join(', '), severity: worst?.severity ?? 'resolved', link: page } as const
  if (shape === 'count') return { ...all, lines: [] }
  if (first && problems.length + resolved.length === 1)
    return {
      title: titleOf(first),
      lines: [
        ...timeLinesOf(first),
        detailOf(first),
        ...(first.flaps > 0 ? [say('notification:again', { times: first.flaps + 1 })] : []),
        ...remedyLinesOf(first),
        cluster,
      ],
      severity: first.severity,
      link: linkTo(place, first),
    }
  if (over && problems.length + resolved.length === 1)
    return {
      title: resolvedTitleOf(over),
      lines: [cluster],
      severity: 'resolved',
      link: page,
    }
  const lines = [
    ...problems.map((row, index) => [
      lineOf(row),
      ...timeLinesOf(row).map((line) => `– ${line}`),
      ...(index < maxDetailed ? [`– ${detailOf(row)}`] : []),
    ]),
    ...resolved.map((row) => [resolvedTitleOf(row)]),
  ]
  return {
    ...all,
    // A locked phone shows only the title, so it names the most severe problem.
    title: [...(first ? [titleOf(first)] : []), all.title].join(' · '),
    lines: [
      ...lines.slice(0, maxLines).flat(),
      ...(lines.length > maxLines ? [say('notification:more', { count: lines.length - maxLines })] : []),
      cluster,
    ],
  }
}

/**
 * Composes the message that a target works again. It is sent even with nothing to report, because silence would look
 * like a continued outage.
 */
export async function composeRecoveryMessage(tries: number, { name, locale }: TargetSettings, origin: string | null) {
  const say = await notificationTranslator(locale)
  return {
    title: say('notification:back', { name }),
    lines: [say('notification:backText', { count: tries })],
    severity: 'resolved',
    link: origin,
  } satisfies NotificationMessage
}

export const composeSensorMessage = async (
  locale: Locale,
  publications: readonly MqttMessage[],
): Promise<NotificationMessage> => ({
  title: (await notificationTranslator(locale))('notification:sensors'),
  lines: [],
  severity: 'notice',
  link: null,
  publications,
})

/** Composes a heartbeat. Only its title is shown, in the list of targets. */
export async function composeHeartbeat(locale: Locale): Promise<NotificationMessage> {
  return {
    title: (await notificationTranslator(locale))('notification:heartbeat'),
    lines: [],
    severity: 'notice',
    link: null,
  }
}

export async function composeTestMessage(
  { name, locale, quiet }: Pick<TargetSettings, 'name' | 'locale' | 'quiet'>,
  origin: string | null,
): Promise<NotificationMessage> {
  const say = await notificationTranslator(locale)
  return {
    title: say('notification:test'),
    lines: [say('notification:testText', { name }), ...(quiet ? [say('notification:testQuiet', quiet)] : [])],
    severity: 'notice',
    link: origin,
  }
}
