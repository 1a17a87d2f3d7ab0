/** The languages of the user interface, each of them complete. */
export const locales = ['en', 'zh-CN'] as const
export type Locale = (typeof locales)[number]

export const isLocale = (value: unknown): value is Locale => value === 'en' || value === 'zh-CN'

/**
 * The best language for a list of preferences such as `navigator.languages`. Simplified Chinese is used for all
 * variants of Chinese.
 */
export function chooseLocale(preferences: readonly string[]): Locale {
  for (const preferred of preferences) {
    const language = preferred.toLowerCase().split('-')[0]
    if (language === 'zh') return 'zh-CN'
    if (language === 'en') return 'en'
  }
  return 'en'
}

/** Separates the names in a list. */
const between: Readonly<Record<Locale, string>> = { en: ', ', 'zh-CN': '、' }

/**
 * Replaces the ", " between names with the language's list separator. A value whose items contain spaces is a sentence,
 * and is left unchanged.
 */
export const localizeListSeparators = (value: string, locale: Locale): string =>
  /^[^\s,]+(?:, [^\s,]+)+$/.test(value) ? value.replaceAll(', ', between[locale]) : value

/** The names of a string's placeholders, such as `{{name}}` and `{{count, number}}`. */
export type PlaceholderNames<Text> = Text extends `${string}{{${infer P}}}${infer Rest}`
  ? (P extends `${infer Name},${string}` ? Name : P) | PlaceholderNames<Rest>
  : never

/**
 * A valid translation: it has every English key except the `_one` forms (Chinese has no plural), no other keys, and no
 * placeholder that English lacks.
 */
export type CheckedTranslation<English, Other> = {
  [K in Exclude<keyof English, `${string}_one`>]: K extends keyof Other
    ? [PlaceholderNames<Other[K]>] extends [PlaceholderNames<English[K]>]
      ? string
      : never
    : string
} & { [K in Exclude<keyof Other, keyof English>]: never }

/** Checks a translation at compile time: a missing key, an unknown key or an unknown placeholder is an error. */
export const translationOf =
  <English extends Record<string, string>>() =>
  <const Other extends CheckedTranslation<English, Other>>(texts: Other): Other =>
    texts

type Params = Readonly<Record<string, string | number>>

/** Problems that were stored before 0.10.1 only have the ID of their job. */
export const withJobName = (params: Params): Params =>
  params['job'] === undefined ? params : { jobName: params['job'], ...params }

/** Parameters that are texts of Steward's own come in both languages, as `name` and `name.zh-CN`. Returns only those. */
export const localizeParams = (params: Params, locale: Locale): Params =>
  Object.fromEntries(
    Object.entries(params).flatMap(([name, value]) => {
      const chinese = params[`${name}.zh-CN`]
      return chinese === undefined ? [] : [[name, locale === 'en' ? value : chinese]]
    }),
  )

/** Completes the headline of a problem with its cause, which is the parameter `because`. */
export function withCause(headline: string, params: Params, locale: Locale): string {
  const { because } = localizeParams(params, locale)
  return because === undefined ? headline : `${headline}${locale === 'en' ? ': ' : '：'}${because}`
}

export const capitalize = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1)
