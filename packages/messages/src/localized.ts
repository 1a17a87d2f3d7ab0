import { formatString, type Strings } from './format.ts'
import { inEachLanguage, languages, locales, type Locale } from './locales.ts'
import type { KeyOf, PlaceholdersOf, ValueArguments } from './translate.ts'

/** A finished text in each language, for replies and stored data whose reader is not known yet. */
export type LocalizedText = Record<Locale, string>
export type TextValue = string | number | LocalizedText
type Params = Readonly<Record<string, string | number>>

/** Writes a string in each language. A value may itself be such a text. */
export const localizeString = (
  strings: Readonly<Record<Locale, Strings>>,
  key: string,
  values: Readonly<Record<string, TextValue>> = {},
): LocalizedText =>
  inEachLanguage((locale) => {
    const own = Object.entries(values).map(([name, value]) => [name, typeof value === 'object' ? value[locale] : value])
    return formatString(strings[locale], key, Object.fromEntries(own), locale)
  })

export type Localize<English> = <Key extends KeyOf<English>>(
  key: Key,
  ...values: ValueArguments<PlaceholdersOf<English, Key>, TextValue>
) => LocalizedText

/** Returns `localizeString` for these strings, with keys and values that the compiler checks. */
export const localizerOf =
  <English extends Strings>(strings: { en: English } & Record<Locale, Strings>): Localize<English> =>
  (key, ...[values]) =>
    localizeString(strings, key, values)

export const mapText = (text: LocalizedText, change: (value: string) => string): LocalizedText =>
  inEachLanguage((locale) => change(text[locale]))

/** A text as parameters of a stored message: English as `name`, and the others as in `name.zh-CN`. */
export const toParams = (name: string, text: LocalizedText): Record<string, string> =>
  Object.fromEntries(locales.map((locale) => [locale === 'en' ? name : `${name}.${locale}`, text[locale]]))

/** The parameters that `toParams` has made, in one language. Others are left out. */
export const localizeParams = (params: Params, locale: Locale): Params =>
  Object.fromEntries(
    Object.entries(params)
      .filter(([name]) => locales.some((other) => params[`${name}.${other}`] !== undefined))
      .map(([name, value]) => [name, params[`${name}.${locale}`] ?? value]),
  )

/** Completes the headline of a problem with its cause, which is the parameter `because`. */
export function withCause(headline: string, params: Params, locale: Locale): string {
  const { because } = localizeParams(params, locale)
  return because === undefined ? headline : `${headline}${languages[locale].colon}${because}`
}

/** Problems that were stored before 0.10.1 only have the ID of their job. */
export const withJobName = (params: Params): Params =>
  params['job'] === undefined ? params : { jobName: params['job'], ...params }

/**
 * Replaces the ", " between names with the language's list separator. A value whose items contain spaces is a sentence,
 * and is left unchanged.
 */
export const localizeListSeparators = (value: string, locale: Locale): string =>
  /^[^\s,]+(?:, [^\s,]+)+$/.test(value) ? value.replaceAll(', ', languages[locale].listSeparator) : value

export const capitalize = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1)
