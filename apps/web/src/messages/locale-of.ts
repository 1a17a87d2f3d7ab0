import { isLocale, type Locale } from '@steward/messages'
import type { T } from './i18n.ts'

/** The locale of a translation function. i18next stores it on the function, which its type does not declare. */
export function localeOf(t: T): Locale {
  const language: unknown = Reflect.get(t, 'lng')
  return isLocale(language) ? language : 'en'
}
