import type { FindingRow } from '@steward/contracts'
import { type Locale, localizeListSeparators, localizeParams, withCause, withJobName } from '@steward/messages'
import { addStrings, createI18n, type StringTree } from '@steward/messages/i18n'
import { toPrintableText } from '../../runtime/printable-text.ts'

export type RuleTranslator = (key: string, params?: FindingRow['params']) => string

/**
 * Creates a translator for the rules' strings, for the command line and notifications, where no browser translates
 * them.
 */
export async function createRuleTranslator(locale: Locale, more: StringTree = {}): Promise<RuleTranslator> {
  const texts =
    locale === 'en'
      ? (await import('@steward/diagnostics/messages/en')).en
      : (await import('@steward/diagnostics/messages/zh-CN')).zhCN
  const instance = createI18n(() => undefined)
  addStrings(instance, locale, texts)
  addStrings(instance, locale, more)
  const t = instance.getFixedT(locale)
  return (key, params = {}) => {
    const text = String(t(key, { ...clean(withJobName(params), locale), ...localizeParams(params, locale) }))
    return toPrintableText(key.endsWith('.says') ? withCause(text, params, locale) : text, 1000)
  }
}

/** Parameters are cleaned before they are inserted: an escape sequence must not swallow words of the sentence. */
const clean = (params: FindingRow['params'], locale: Locale) =>
  Object.fromEntries(
    Object.entries(params).map(([name, value]) => [
      name,
      typeof value === 'string' ? localizeListSeparators(toPrintableText(value, 120), locale) : value,
    ]),
  )
