import {
  localizeListSeparators,
  localizeParams,
  type Locale,
  formatString,
  inEachLanguage,
  languages,
  locales,
  type LocalizedText,
} from '@steward/messages'
import { toPrintableText } from '../../runtime/printable-text.ts'
import { loaders } from './messages/loaders.ts'

type Catalogue = keyof typeof loaders

type Params = Readonly<Record<string, string | number>>
type Translate = (catalogue: Catalogue, key: string, params?: Params) => Promise<string>

/** Translates to one language. Each catalogue is loaded when it is first needed, because it stays in memory. */
export function translatorFor(locale: Locale): Translate {
  const loaded: Partial<Record<Catalogue, Readonly<Record<string, string>>>> = {}
  return async (catalogue, key, params = {}) => {
    const strings = (loaded[catalogue] ??= await loaders[catalogue][locale]())
    return formatString(strings, key, printableParams({ ...params, ...localizeParams(params, locale) }, locale), locale)
  }
}

/** Scripts print the sentences, so names and PVE's messages must not bring escape sequences or line breaks. */
const printableParams = (params: Params, locale: Locale): Params =>
  Object.fromEntries(
    Object.entries(params).map(([name, value]) => [
      name,
      typeof value === 'string' ? localizeListSeparators(toPrintableText(value), locale) : value,
    ]),
  )

export type Language = { locale: Locale; translate: Translate }

export async function writeInEachLanguage(write: (language: Language) => Promise<string>): Promise<LocalizedText> {
  const text = inEachLanguage(() => '')
  for (const locale of locales) text[locale] = await write({ locale, translate: translatorFor(locale) })
  return text
}

export function stuckText(key: string, params: Params, { locale, translate }: Language): Promise<string> {
  const seconds = Number(params['seconds'] ?? 0)
  const { second, minute } = languages[locale].units
  const age = seconds < 120 ? `${Math.round(seconds)} ${second}` : `${Math.round(seconds / 60)} ${minute}`
  return translate('stuck', key, { age, ...params })
}
