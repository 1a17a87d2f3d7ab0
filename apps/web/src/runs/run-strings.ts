import type { ValuePlaceholder, PlannedText, TranslatableMessage } from '@steward/contracts'
import { localizeListSeparators, localizeParams, type Locale } from '@steward/messages'
import { formatClock, formatDay } from '../format/index.ts'
import { localeOf, type T } from '../messages/index.ts'
import { truncateAtWord } from '../ui/index.ts'

/** PVE's messages inside a sentence are truncated to this many characters. */
const maxPveMessageLength = 300

/** The sentence already quotes PVE's whole message, so it is not repeated below. */
export const alreadyQuotesPveMessage = ({
  problem,
  words: pveMessage,
}: {
  problem: TranslatableMessage | null
  words: string | null
}): boolean =>
  pveMessage !== null && pveMessage.length <= maxPveMessageLength && problem?.params?.['words'] === pveMessage.trim()

/** The server names moments in UTC, because it does not know the user's time zone. null for any other text. */
function ownTime(value: string, locale: Locale): string | null {
  const [, day, time] = /^(\d{4}-\d\d-\d\d) (\d\d:\d\d:\d\d) UTC$/.exec(value) ?? []
  const at = Date.parse(`${day}T${time}Z`) / 1000
  return Number.isNaN(at) ? null : `${formatDay(at, locale)} ${formatClock(at)}`
}

/** The keys of a guest's configuration that do not explain themselves. */
const crypticKeys = /\b(?:onboot|startup|boot|cpulimit|cpuunits|balloon|ostype|scsihw|vga|nameserver|searchdomain)\b/g
const nameSettings = (t: T, keys: string): string =>
  keys.replace(crypticKeys, (key) => t.byId(`runs:config.key-${key}`))

/** Translates a runbook's message. Names and PVE messages in it are untrusted, and are sanitised. */
export function translateRunMessage(t: T, { key, params = {} }: TranslatableMessage): string {
  const locale = localeOf(t)
  const clean = Object.fromEntries(
    Object.entries(params).map(([name, value]) => [
      name,
      typeof value === 'string'
        ? (ownTime(value, locale) ??
          localizeListSeparators(truncateAtWord(value, name === 'words' ? maxPveMessageLength : 80), locale))
        : value,
    ]),
  )
  if (key.endsWith('config.title-keys')) clean['keys'] = nameSettings(t, String(clean['keys']))
  return t.byId(`runs:${key}`, { ...clean, ...localizeParams(params, locale) })
}

/** Formats a call's text, naming the placeholders for values that are not known yet. */
export const formatPlannedText = (t: T, text: PlannedText): string =>
  typeof text === 'string'
    ? text
    : text.map((phrase) => (typeof phrase === 'string' ? phrase : sayBlank(t, phrase))).join('')

function sayBlank(t: T, blank: ValuePlaceholder): string {
  if ('secret' in blank) return translateRunMessage(t, { key: 'output.secret', params: { name: blank.secret } })
  const what = translateRunMessage(t, { key: `output.${blank.output}` })
  const said = translateRunMessage(t, { key: 'output.from-step', params: { what, step: blank.step } })
  // Chinese and Latin letters are separated by a space, and only some of the names are Chinese.
  return said.replace(/(?<=\p{Script=Han})(?=[A-Za-z])/gu, ' ')
}

export const runLabel = (id: number): string => `R-${id}`

/** Joins sentences. Single strings have no full stop, so they get one here. */
export const joinSentences = (phrases: readonly string[]): string =>
  phrases.length < 2 ? phrases.join('') : phrases.map(withStop).join(' ').replaceAll('。 ', '。')
const withStop = (text: string) =>
  /[.!?。！？]$/u.test(text) ? text : `${text}${/\p{Script=Han}/u.test(text) ? '。' : '.'}`
