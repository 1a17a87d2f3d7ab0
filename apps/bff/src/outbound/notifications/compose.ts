import type { FindingRow, FindingSeverity, TargetSettings } from '@steward/contracts'
import type { Locale } from '@steward/messages'
import { createRuleTranslator, type RuleTranslator } from '../../pve/diagnosis/translator.ts'
import type { DueNotifications } from './due-notifications.ts'
import type { MqttMessage } from './sensors.ts'
import { notificationStrings } from './strings.ts'

/** A notification as text, before it is converted to its service's format. */
export type NotificationMessage = {
  title: string
  lines: string[]
  severity: FindingSeverity | 'resolved'
  /** The URL of the problem's page; null if Steward does not know its own URL. */
  link: string | null
  /** MQTT messages for machine-read targets, sent instead of text. */
  publications?: readonly MqttMessage[]
}

/** How much a message says: everything, the names of problems, or only their number. */
export type MessageDetail = 'full' | 'headline' | 'count'
export type ClusterLink = { id: string; name: string; origin: string | null }

/** How many problems a message names, and how many of them with their cause: nobody reads more on a phone. */
const maxLines = 12
const maxDetailed = 5

const speech = new Map<Locale, Promise<RuleTranslator>>()

export function notificationTranslator(locale: Locale): Promise<RuleTranslator> {
  const known = speech.get(locale) ?? createRuleTranslator(locale, notificationStrings[locale])
  speech.set(locale, known)
  return known
}

/** A report leads to its guest's diagnosis, which shows the load and measures it again after the repair. */
function pathOf({ id, rule, subject, repairs = [] }: FindingRow): string {
  const isReport = rule === 'board-tile-reported' && subject.kind === 'guest'
  const diagnosis = isReport ? repairs.find((repair) => repair.kind === 'page') : undefined
  return diagnosis?.path ?? `findings?id=${encodeURIComponent(id)}`
}

export async function composeNotification(
  due: DueNotifications,
  locale: Locale,
  place: ClusterLink,
  shape: MessageDetail = 'full',
): Promise<NotificationMessage> {
  const { problems, resolved } = due
  const say = await notificationTranslator(locale)
  if (shape === 'headline') return { ...(await composeNotification(due, locale, place)), lines: [] }
  const titleOf = ({ rule, params }: Pick<FindingRow, 'rule' | 'params'>) => say(`rules:${rule}.says`, params)
  const detailOf = ({ rule, params, explanation }: FindingRow) =>
    explanation?.cause?.isGone
      ? say('notification:causeGone')
      : (explanation?.cause?.detail?.[locale] ?? say(`rules:${rule}.detail`, params))
  const remedyOf = ({ fix, params, explanation }: FindingRow) =>
    explanation?.cause?.remedy[locale] ?? say('notification:fix', { guide: say(`guides:${fix}.title`, params) })
  // A locked device cannot be unlocked: its problem only ends when it is removed.
  const resolvedTitleOf = (row: Pick<FindingRow, 'rule' | 'params'>) =>
    row.rule === 'board-device-locked'
      ? say('notification:deviceRemoved', row.params)
      : say('notification:resolved', { title: titleOf(row) })
  const cluster = say('notification:cluster', { name: place.name })
  const page = place.origin === null ? null : `${place.origin}/c/${place.id}/findings`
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
        detailOf(first),
        ...(first.flaps > 0 ? [say('notification:again', { times: first.flaps + 1 })] : []),
        ...(first.explanation?.cause?.isGone ? [] : [remedyOf(first)]),
        cluster,
      ],
      severity: first.severity,
      link: page && `${place.origin}/c/${place.id}/${pathOf(first)}`,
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
      say('notification:line', { severity: say(`notification:${row.severity}`), title: titleOf(row) }),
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
