import type { FindingRow, TargetSettings } from '@steward/contracts'
import { type Locale, languages } from '@steward/messages'
import { createRuleTranslator, type RuleTranslator } from '../../health/problems/translator.ts'
import { notificationStrings } from './messages/index.ts'

const translators = new Map<Locale, Promise<RuleTranslator>>()

export function notificationTranslator(locale: Locale): Promise<RuleTranslator> {
  return translators.getOrInsertComputed(locale, () => createRuleTranslator(locale, notificationStrings[locale]))
}

/** The pieces of which messages about problems and incidents are made, in a target's language. */
export type Phrases = {
  say: RuleTranslator
  titleOf: (problem: Pick<FindingRow, 'rule' | 'params'>) => string
  /** The title with its severity. */
  lineOf: (row: FindingRow) => string
  detailOf: (row: FindingRow) => string
  remedyLinesOf: (row: FindingRow) => string[]
  listOf: (names: readonly string[]) => string
  timeOf: (at: number) => string
  durationOf: (seconds: number) => string
}

/** The translator shortens each parameter to 120 characters. */
const maxListLength = 100
/** A time that is older than this also gets its day. */
const recentSec = 12 * 3600

export async function createPhrases(
  { locale, quiet }: Pick<TargetSettings, 'locale' | 'quiet'>,
  now: number,
): Promise<Phrases> {
  const translate = await notificationTranslator(locale)
  // A title that is put into another sentence has been cleaned already, and must not be shortened as a parameter.
  const say: RuleTranslator = (key, { title, ...params } = {}) =>
    translate(key, { ...params, title: '\uFFFC' }).replace('\uFFFC', () => String(title))
  const titleOf: Phrases['titleOf'] = ({ rule, params }) => translate(`rules:${rule}.says`, params)
  return {
    say,
    titleOf,
    lineOf: (row) => say('notification:line', { severity: say(`notification:${row.severity}`), title: titleOf(row) }),
    detailOf: ({ rule, params, explanation }) =>
      explanation?.cause?.isGone
        ? say('notification:causeGone')
        : (explanation?.cause?.detail?.[locale] ?? translate(`rules:${rule}.detail`, params)),
    remedyLinesOf: ({ fix, params, explanation }) =>
      explanation?.cause?.isGone
        ? []
        : [
            explanation?.cause?.remedy[locale] ??
              say('notification:fix', { guide: translate(`guides:${fix}.title`, params) }),
          ],
    listOf(names) {
      let length = 0
      const shown = names.filter((name, index) => (length += name.length + 2) <= maxListLength || index === 0)
      const list = shown.join(', ')
      return shown.length < names.length
        ? say('notification:andMore', { names: list, count: names.length - shown.length })
        : list
    },
    // The server's time zone is often not the reader's, so it is always named.
    timeOf: (at) =>
      new Intl.DateTimeFormat(languages[locale].intlLocale, {
        ...(now - at > recentSec && { month: 'short', day: 'numeric' }),
        hour: '2-digit',
        minute: '2-digit',
        hourCycle: 'h23',
        timeZoneName: 'short',
        ...(quiet && { timeZone: quiet.timeZone }),
      }).format(at * 1000),
    durationOf(seconds) {
      const minutes = Math.round(seconds / 60)
      if (seconds < 90) return say('notification:seconds', { amount: Math.max(1, Math.round(seconds)) })
      if (minutes < 120) return say('notification:minutes', { amount: minutes })
      const hours = Math.round(minutes / 60)
      return hours < 48
        ? say('notification:hours', { amount: hours })
        : say('notification:days', { amount: Math.round(hours / 24) })
    },
  }
}
