/** What code needs to know about a language besides its strings. */
export type Language = {
  /** In the language itself. */
  name: string
  /** The locale in which `Intl` formats dates and lists. */
  intlLocale: string
  listStyle: 'long' | 'narrow'
  /** Not `Intl.PluralRules`: Safari 12 lacks it, and its data takes more memory than a small server has to spare. */
  pluralFormOf: (count: number) => 'one' | 'few' | 'many' | 'other'
  listSeparator: string
  colon: string
  units: Readonly<Record<'day' | 'hour' | 'minute' | 'second', string>>
}
