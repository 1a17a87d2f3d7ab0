// The board runs this file in Safari 12, which has no `replaceAll`.
import { languages, type Locale } from './locales.ts'

export type Strings = Readonly<Record<string, string>>
/** The strings of one language: area → key → string. */
export type StringTree = Readonly<Record<string, Strings>>
type Values = Readonly<Record<string, unknown>>

/** The parameter that selects a singular string: the one it marks as `{{name, plural}}`, or else `count`. */
export const pluralParameter = (singular: string): string => /\{\{(\w+), plural\}\}/.exec(singular)?.[1] ?? 'count'

function pluralStringOf(strings: Strings, key: string, values: Values, locale: Locale): string | undefined {
  const marked = values[pluralParameter(strings[`${key}_one`] ?? '')]
  // A number that was already formatted, such as "4,378", comes with a `count`.
  const count = typeof marked === 'number' ? marked : values['count']
  const form = typeof count === 'number' ? languages[locale].pluralFormOf(count) : 'other'
  const zero = count === 0 ? strings[`${key}_zero`] : undefined
  const found = zero ?? strings[`${key}_${form}`] ?? strings[`${key}_other`] ?? strings[key]
  // A key from outside can name a member of every object, such as `constructor`.
  return typeof found === 'string' ? found : undefined
}

/** The string for a key, in the variant for the value `context` and in the plural form for the count. */
export function findString(strings: Strings, key: string, values: Values, locale: Locale): string | undefined {
  const { context } = values
  const hasContext = typeof context === 'string' || typeof context === 'number'
  const variant = hasContext ? pluralStringOf(strings, `${key}_${context}`, values, locale) : undefined
  return variant ?? pluralStringOf(strings, key, values, locale)
}

const groupThousands = (value: number): string =>
  String(Number(value.toFixed(3))).replace(/\d+/, (whole) => whole.replace(/\B(?=(\d{3})+$)/g, ','))

/**
 * Replaces each placeholder once, so that a value that looks like one stays text. `{{count}}` and `{{name, number}}`
 * group their thousands. A placeholder without a value stays as it is.
 */
export const fill = (template: string, valueOf: (name: string) => unknown): string =>
  template.replace(/\{\{(\w+)(?:, (\w+))?\}\}/g, (placeholder, name: string, format?: string) => {
    const value = valueOf(name)
    const isAmount = format === 'number' || placeholder === '{{count}}'
    const text = isAmount && typeof value === 'number' ? groupThousands(value) : String(value)
    return value === undefined ? placeholder : text
  })

/** Finds a string and fills it in. For an unknown key, the result is what `onMissing` returns: by default the key. */
export function formatString(
  strings: Strings,
  key: string,
  values: Values,
  locale: Locale,
  onMissing: (key: string) => string = String,
): string {
  const template = findString(strings, key, values, locale)
  if (template === undefined) return onMissing(key)
  return fill(template, (name) => (name in values ? (values[name] ?? '') : undefined))
}

/** Splits an ID of the form `area:key`. Without an area, it is `common`. */
export function splitStringId(id: string): [area: string, key: string] {
  const colon = id.indexOf(':')
  return colon === -1 ? ['common', id] : [id.slice(0, colon), id.slice(colon + 1)]
}

/** Adds strings to a tree, keeping those that an area already has. */
export const mergeStrings = (tree: StringTree, more: StringTree): StringTree => ({
  ...tree,
  ...Object.fromEntries(Object.entries(more).map(([area, strings]) => [area, { ...tree[area], ...strings }])),
})
