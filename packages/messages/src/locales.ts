import { language as en } from './en/language.ts'
import type { Language } from './language.ts'
import { language as zhCN } from './zh-CN/language.ts'

/** The languages of the user interface, each of them complete. */
export const locales = ['en', 'zh-CN'] as const
export type Locale = (typeof locales)[number]

export const languages: Readonly<Record<Locale, Language>> = { en, 'zh-CN': zhCN }

export const inEachLanguage = <Value>(valueIn: (locale: Locale) => Value): Record<Locale, Value> => ({
  en: valueIn('en'),
  'zh-CN': valueIn('zh-CN'),
})

export const isLocale = (value: unknown): value is Locale => locales.some((locale) => locale === value)

/**
 * The best language for a list of preferences such as `navigator.languages`. Regions are ignored, so Simplified Chinese
 * is used for all variants of Chinese.
 */
export function chooseLocale(preferences: readonly string[]): Locale {
  for (const preferred of preferences) {
    const language = preferred.toLowerCase().split('-')[0]
    const found = locales.find((locale) => locale.split('-')[0] === language)
    if (found) return found
  }
  return 'en'
}
