import { setImmediate } from 'node:timers/promises'
import type {
  ErrorBody,
  FindingRow,
  RuleRow,
  RunCheck,
  RunPlan,
  StuckReply,
  TranslatableMessage,
} from '@steward/contracts'
import type { TextKind, TextPlaces } from '@steward/contracts/schemas'
import { withCause, withJobName, type Locale } from '@steward/messages'
import { toPrintableText } from '../../runtime/printable-text.ts'
import { stuckText, translatorFor, type Language } from '../../health/problems/catalogues.ts'

async function problemText(
  { rule, params }: Pick<FindingRow, 'rule' | 'params'>,
  { locale, translate }: Language,
): Promise<string> {
  const headline = await translate('rules', `${rule}.says`, withJobName(params))
  return toPrintableText(withCause(headline, params, locale), 1000)
}

/** A message names a rule by its ID. */
async function messageText({ key, params = {} }: TranslatableMessage, { translate }: Language): Promise<string> {
  const { rule } = params
  return translate(
    'runs',
    key,
    rule === undefined ? params : { ...params, rule: await translate('rules', `${rule}.title`) },
  )
}

/** The title of a rule would not say which object has the open problem. */
async function checkText({ says, problem }: RunCheck, language: Language): Promise<string> {
  if (!problem || says.key !== 'safety.problem') return messageText(says, language)
  return language.translate('runs', says.key, { rule: await problemText(problem, language) })
}

/** The context `api` selects a variant without advice such as reloading the page. */
const reasonText = ({ key, params }: TranslatableMessage, { translate }: Language): Promise<string> =>
  translate('refusals', key, { context: 'api', ...params })

async function errorText({ code, message, reason, says = {} }: ErrorBody, language: Language): Promise<string> {
  const [field] = Object.entries(says)
  if (field) return `${toPrintableText(field[0]) || 'input'}: ${await messageText(field[1], language)}`
  if (reason) return reasonText(reason, language)
  // The message is more specific than the sentence of its code, but only exists in English.
  return language.locale === 'en' ? toPrintableText(message, 1000) : language.translate('errors', code)
}

const writers: Record<TextKind, (value: never, language: Language) => Promise<string>> = {
  message: messageText,
  check: checkText,
  problem: problemText,
  error: errorText,
  reason: reasonText,
  rule: ({ id }: RuleRow, { translate }) => translate('rules', `${id}.title`),
  permission: ({ privilege, path }: RunPlan['missing'][number], { translate }) =>
    translate('refusals', 'permission-missing', { privilege, path }),
  'stuck-verdict': ({ verdict, params }: StuckReply, language) => stuckText(`verdict-${verdict}`, params, language),
  'stuck-station': ({ name, say, params }: StuckReply['stations'][number], language) =>
    stuckText(say === 'not-checked' ? say : `${name}-${say}`, params, language),
  'stuck-forecast': async ({ will, why, params }: StuckReply['forecast'], language) =>
    `${await stuckText(`will-${will}`, {}, language)} ${await stuckText(`why-${why}`, params, language)}`,
}

function objectsAt(value: unknown, [name, ...rest]: readonly string[]): object[] {
  if (typeof value !== 'object' || value === null) return []
  if (name === undefined) return [value]
  const members: unknown[] = name === '*' ? Object.values(value) : [Reflect.get(value, name)]
  return members.flatMap((member) => objectsAt(member, rest))
}

/** Adds `text` to the objects at these places of a serialized reply. The server's own objects are never changed. */
export async function addTexts(json: string, places: TextPlaces, locale: Locale): Promise<string> {
  const reply: unknown = JSON.parse(json)
  const language = { locale, translate: translatorFor(locale) }
  let written = 0
  for (const [path, kind] of Object.entries(places))
    for (const value of objectsAt(reply, path.split('.').filter(Boolean))) {
      // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the places are generated from the reply's schema
      const text = await writers[kind](value as never, language)
      Object.assign(kind === 'check' ? Reflect.get(value, 'says') : value, { text })
      written += 1
      // Thousands of problems would otherwise hold up all other requests.
      if (written % 500 === 0) await setImmediate()
    }
  return JSON.stringify(reply)
}
