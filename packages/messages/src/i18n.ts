import { createInstance, type I18nFormatModule, type i18n } from 'i18next'
import type { Locale } from './index.ts'

/** The texts of one language: area → key → text. */
export type TextTree = Readonly<Record<string, Readonly<Record<string, string>>>>

/**
 * An i18next instance without detector, backend or fallback language: a missing text is a bug and is passed to
 * `onMissing`, which throws in tests.
 */
export function createI18n(onMissing: (area: string, key: string) => void): i18n {
  const instance = createInstance()
  const forms: I18nFormatModule & { addLookupKeys: AddKeys } = {
    type: 'i18nFormat',
    // This replaces the whole lookup of i18next, contexts included. The last key is taken if its text exists.
    addLookupKeys(keys, key, locale, area, params) {
      const textOf = (name: string): string | undefined => instance.getResource(locale, area, name)
      const addForms = (base: string) => {
        const many = textOf(`${base}_other`)
        const decides = (few: string) => numberOf(few, many ?? textOf(base) ?? '', params)
        const one = textOf(`${base}_one`)
        const none = textOf(`${base}_zero`)
        if (many !== undefined) keys.push(`${base}_other`)
        if (one !== undefined && decides(one) === 1) keys.push(`${base}_one`)
        if (none !== undefined && decides(none) === 0) keys.push(`${base}_zero`)
      }
      addForms(key)
      const { context } = params
      if ((typeof context !== 'string' && typeof context !== 'number') || context === '') return
      keys.push(`${key}_${context}`)
      addForms(`${key}_${context}`)
    },
  }
  instance.use(forms)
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
  return instance
}

type Params = Readonly<Record<string, unknown>>
type AddKeys = (keys: string[], key: string, locale: string, area: string, params: Params) => void

/**
 * The number that decides between "1 vote" and "3 votes": the one before the word that differs, otherwise `count`.
 * i18next itself only knows `count`, but a text can have several numbers, each with a name of its own.
 */
function numberOf(one: string, many: string, params: Params): unknown {
  let same = 0
  while (same < one.length && one[same] === many[same]) same += 1
  const [, name = ''] = /\{\{(\w+)[^}]*\}\}[\w\s-]*$/.exec(many.slice(0, same)) ?? []
  return typeof params[name] === 'number' ? params[name] : params['count']
}

/** Every count has its thousands grouped, "4,378", without each text having to ask for it. */
const withGroupedCounts = (words: TextTree[string]): TextTree[string] =>
  Object.fromEntries(
    Object.entries(words).map(([key, text]) => [key, text.replaceAll('{{count}}', '{{count, number}}')]),
  )

export function addTexts(instance: i18n, locale: Locale, texts: TextTree): void {
  for (const [area, words] of Object.entries(texts)) instance.addResourceBundle(locale, area, withGroupedCounts(words))
}
