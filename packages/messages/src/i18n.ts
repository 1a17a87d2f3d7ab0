import { createInstance, type i18n } from 'i18next'
import type { Locale } from './index.ts'
import { pluralLookup } from './plurals.ts'

/** The strings of one language: area → key → string. */
export type StringTree = Readonly<Record<string, Readonly<Record<string, string>>>>

/**
 * Creates an i18next instance without detector, backend or fallback language. A missing string is a bug, and is
 * reported to `onMissing`, which throws in tests.
 */
export function createI18n(onMissing: (area: string, key: string) => void): i18n {
  const instance = createInstance()
  instance.use(pluralLookup(instance))
  void instance.init({
    initAsync: false,
    fallbackLng: false,
    ns: [],
    resources: {},
    keySeparator: false,
    // React escapes; escaping twice would show "&amp;".
    interpolation: { escapeValue: false },
    saveMissing: true,
    missingKeyHandler: (_locales, area, key) => {
      onMissing(area, key)
    },
  })
  // `plural` only marks a parameter for `pluralLookup`.
  instance.services.formatter?.add('plural', String)
  return instance
}

/** Formats every `count` with grouped thousands ("4,378"), so that individual strings need not ask for it. */
const withGroupedCounts = (texts: StringTree[string]): StringTree[string] =>
  Object.fromEntries(
    Object.entries(texts).map(([key, text]) => [key, text.replaceAll('{{count}}', '{{count, number}}')]),
  )

export function addStrings(instance: i18n, locale: Locale, texts: StringTree): void {
  for (const [area, words] of Object.entries(texts)) instance.addResourceBundle(locale, area, withGroupedCounts(words))
}
