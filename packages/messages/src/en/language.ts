import type { Language } from '../language.ts'

export const language: Language = {
  name: 'English',
  // British English puts the day first.
  intlLocale: 'en-GB',
  listStyle: 'long',
  pluralFormOf: (count) => (count === 1 ? 'one' : 'other'),
  listSeparator: ', ',
  colon: ': ',
  units: { day: 'd', hour: 'h', minute: 'min', second: 's' },
}
