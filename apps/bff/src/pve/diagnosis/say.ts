import type { FindingRow } from '@steward/contracts'
import { type Locale, separateNames } from '@steward/messages'
import { addTexts, createI18n, type TextTree } from '@steward/messages/i18n'
import { safeText } from './safe-text.ts'

export type Say = (key: string, params?: FindingRow['params']) => string

/**
 * Creates a translator for the rules' strings, for the command line and notifications, where no browser translates
 * them.
 */
export async function sayIn(locale: Locale, more: TextTree = {}): Promise<Say> {
  const texts =
    locale === 'en'
      ? (await import('@steward/diagnostics/messages/en')).en
      : (await import('@steward/diagnostics/messages/zh-CN')).zhCN
  const instance = createI18n(() => undefined)
  addTexts(instance, locale, texts)
  addTexts(instance, locale, more)
  const t = instance.getFixedT(locale)
  return (key, params = {}) => safeText(String(t(key, clean(params, locale))), 1000)
}

/** Parameters are cleaned before they are inserted: an escape sequence must not swallow words of the sentence. */
const clean = (params: FindingRow['params'], locale: Locale) =>
  Object.fromEntries(
    Object.entries(params).map(([name, value]) => [
      name,
      typeof value === 'string' ? separateNames(safeText(value, 120), locale) : value,
    ]),
  )
