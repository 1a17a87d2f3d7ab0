import type { I18nFormatModule, i18n } from 'i18next'

type Params = Readonly<Record<string, unknown>>
type AddLookupKeys = (keys: string[], key: string, locale: string, area: string, params: Params) => void

/** The parameter that selects a singular string: the one it marks as `{{name, plural}}`, or else `count`. */
export const pluralParameter = (singular: string): string => /\{\{(\w+), plural\}\}/.exec(singular)?.[1] ?? 'count'

/**
 * An i18next plugin that lets any parameter select the plural form. i18next alone only looks at `count`, but stored
 * problems and runs name their numbers `days`, `total` and so on, and some strings contain several.
 */
export function pluralLookup(instance: i18n): I18nFormatModule & { addLookupKeys: AddLookupKeys } {
  const rules = new Map<string, Intl.PluralRules>()
  function formOf(locale: string, count: number): string {
    const rule = rules.get(locale) ?? new Intl.PluralRules(locale)
    rules.set(locale, rule)
    return rule.select(count)
  }
  return {
    type: 'i18nFormat',
    // This hook also replaces i18next's lookup of contexts. Of the keys that exist, the last one wins.
    addLookupKeys(keys, key, locale, area, params) {
      const addForms = (base: string) => {
        const marked = params[pluralParameter(instance.getResource(locale, area, `${base}_one`) ?? '')]
        // A number that was already formatted, such as "4,378", comes with a `count`.
        const count = typeof marked === 'number' ? marked : params['count']
        keys.push(`${base}_other`)
        if (typeof count === 'number') keys.push(`${base}_${formOf(locale, count)}`)
        if (count === 0) keys.push(`${base}_zero`)
      }
      addForms(key)
      const { context } = params
      if ((typeof context !== 'string' && typeof context !== 'number') || context === '') return
      keys.push(`${key}_${context}`)
      addForms(`${key}_${context}`)
    },
  }
}
