import { formatString, type Locale } from '@steward/messages'
import { commandStrings } from './messages/index.ts'

export type Translate = (
  key: keyof typeof commandStrings.en,
  params?: Readonly<Record<string, string | number>>,
) => string

/** The command's own strings; those of plans and runs come from the server. A later server may name unknown states. */
export const translatorFor =
  (locale: Locale): Translate =>
  (key, params = {}) =>
    formatString(commandStrings[locale], key, params, locale)

/** Whether an answer means yes, in any language. */
export const isYes = (answer: string): boolean =>
  ['y', ...Object.values(commandStrings).map(({ yes }) => yes)].includes(answer.toLowerCase())
