import {
  findString,
  formatString,
  inEachLanguage,
  mergeStrings,
  splitStringId,
  type KeyOf,
  type Locale,
  type PlaceholdersOf,
  type StringTree,
  type ValueArguments,
} from '@steward/messages'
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

type StringId = KeyOf<Texts['common']> | { [Area in keyof Texts]: `${Area}:${KeyOf<Texts[Area]>}` }[keyof Texts]

type PlaceholdersFor<Id extends string> = Id extends `${infer Area extends keyof Texts}:${infer Key}`
  ? PlaceholdersOf<Texts[Area], Key>
  : PlaceholdersOf<Texts['common'], Id>

export type T = {
  <Id extends StringId>(id: Id, ...values: ValueArguments<PlaceholdersFor<Id>>): string
  /** For an ID that only the server knows, so that the compiler cannot check it. */
  byId: (id: string, values?: Readonly<Record<string, unknown>>) => string
  has: (id: string, values: Readonly<Record<string, unknown>>) => boolean
  locale: Locale
}

const loaded = inEachLanguage((): StringTree => ({}))

export function addStrings(locale: Locale, more: StringTree): void {
  loaded[locale] = mergeStrings(loaded[locale], more)
}

export function translatorFor(locale: Locale): T {
  const byId: T['byId'] = (id, values = {}) => {
    const [area, key] = splitStringId(id)
    return formatString(loaded[locale][area] ?? {}, key, values, locale, () => {
      // A missing or not yet loaded string is a bug: throw during development, and show the bare key in production.
      const error = new Error(`no string for ${area}:${key}`)
      if (import.meta.env.DEV || import.meta.env.MODE === 'test') throw error
      reportError(error)
      return key
    })
  }
  const has: T['has'] = (id, values) => {
    const [area, key] = splitStringId(id)
    return findString(loaded[locale][area] ?? {}, key, values, locale) !== undefined
  }
  return Object.assign(byId, { byId, has, locale })
}

export const localeOf = (t: T): Locale => t.locale
