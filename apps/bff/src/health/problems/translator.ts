import type { FindingRow } from '@steward/contracts'
import {
  type Locale,
  localizeListSeparators,
  localizeParams,
  withCause,
  withJobName,
  formatString,
  mergeStrings,
  splitStringId,
  type StringTree,
} from '@steward/messages'
import { toPrintableText } from '../../runtime/printable-text.ts'
import { problemStringLoaders } from './messages/loaders.ts'

export type RuleTranslator = (key: string, params?: FindingRow['params']) => string

/**
 * Creates a translator for the rules' strings, for the command line and notifications, where no browser translates
 * them.
 */
export async function createRuleTranslator(locale: Locale, more: StringTree = {}): Promise<RuleTranslator> {
  const tree = mergeStrings(await problemStringLoaders[locale](), more)
  return (id, params = {}) => {
    const [area, key] = splitStringId(id)
    const values = { ...clean(withJobName(params), locale), ...localizeParams(params, locale) }
    const text = formatString(tree[area] ?? {}, key, values, locale)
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
