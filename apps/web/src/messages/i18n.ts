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

/** Strings without parameters. Looking them up in i18next takes a fifth of the time that a guest's page needs to render. */
const plainStrings = new Map<string, unknown>()

/** Registers a language with i18next and returns its translation function. */
export function registerLocale(locale: Locale, texts: StringTree): T {
  addLocaleStrings(locale, texts)
  return new Proxy(instance.getFixedT<readonly ['common', ...Area[]]>(locale, ['common', ...areas]), {
    apply(translate, _, args: unknown[]): unknown {
      const [key] = args
      if (args.length > 1 || typeof key !== 'string') return Reflect.apply(translate, null, args)
      const id = `${locale} ${key}`
      if (!plainStrings.has(id)) plainStrings.set(id, Reflect.apply(translate, null, args))
      return plainStrings.get(id)
    },
  })
}

/** Adds more namespaces to a language that is already registered. */
export function addLocaleStrings(locale: Locale, texts: StringTree): void {
  addStrings(instance, locale, texts)
  plainStrings.clear()
}
