import type { Locale } from '@steward/messages'
import { addStrings, createI18n, type StringTree } from '@steward/messages/i18n'
import type { TFunction } from 'i18next'
import type { apiReference } from './en/api-reference.ts'
import type { channel } from './en/channel.ts'
import type { history } from './en/history.ts'
import type { pages } from './en/pages.ts'
import type { quorum } from './en/quorum.ts'
import type { run } from './en/run.ts'
import type { en } from './en/startup.ts'
import type { versions } from './en/versions.ts'

type Late = {
  apiReference: typeof apiReference
  channel: typeof channel
  history: typeof history
  quorum: typeof quorum
  run: typeof run
  versions: typeof versions
}
/** All strings: those loaded at start-up, and those loaded on demand by a page or a run. */
type Texts = typeof en & typeof pages & Late

declare module 'i18next' {
  interface CustomTypeOptions {
    defaultNS: 'common'
    keySeparator: false
    resources: Texts
    interpolationFormatTypeMap: { plural: number | string }
  }
}

type Area = keyof Texts
const areas: readonly Area[] = ['common']

export type T = TFunction<readonly ['common', ...Area[]]>

const instance = createI18n((area, key) => {
  // A missing or not yet loaded string is a bug: throw during development, and show the bare key in production.
  if (import.meta.env.DEV || import.meta.env.MODE === 'test') throw new Error(`no string for ${area}:${key}`)
  reportError(new Error(`no string for ${area}:${key}`))
})

/** Registers a language with i18next and returns its translation function. */
export function registerLocale(locale: Locale, texts: StringTree): T {
  addStrings(instance, locale, texts)
  return instance.getFixedT<readonly ['common', ...Area[]]>(locale, ['common', ...areas])
}

/** Adds more namespaces to a language that is already registered. */
export function addLocaleStrings(locale: Locale, texts: StringTree): void {
  addStrings(instance, locale, texts)
}
