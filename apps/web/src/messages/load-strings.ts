import { isLocale, type Locale, type StringTree } from '@steward/messages'
import { addStrings, translatorFor, type T } from './translator.ts'

type Load = (locale: Locale) => Promise<void>

/** Creates a loader for strings that are fetched on demand, once per language. */
function later(readers: Readonly<Record<Locale, () => Promise<StringTree>>>): Load {
  const held = new Map<Locale, Promise<void>>()
  return (locale) => {
    const before = held.get(locale)
    if (before) return before
    const loading = readers[locale]().then((strings) => addStrings(locale, strings))
    held.set(locale, loading)
    // Forget a failed load, so that it is retried.
    loading.catch(() => held.delete(locale))
    return loading
  }
}

const loadStartup = later({
  en: async () => (await import('./en/startup.ts')).en,
  'zh-CN': async () => (await import('./zh-CN/startup.ts')).zhCN,
})

/** Loads a language's start-up strings, after the first screen's own code. */
export async function loadStartupStrings(locale: Locale): Promise<T> {
  await loadStartup(locale)
  return translatorFor(locale)
}

/** Loads the strings of all pages but the overview. */
export const loadPageStrings = later({
  en: async () => (await import('./en/pages.ts')).pages,
  'zh-CN': async () => (await import('./zh-CN/pages.ts')).pages,
})

/** Wraps a lazy import so that the page strings are loaded with it. */
export const withPageStrings =
  <Module>(load: () => Promise<Module>): (() => Promise<Module>) =>
  async () => {
    const { lang } = document.documentElement
    const [module] = await Promise.all([load(), loadPageStrings(isLocale(lang) ? lang : 'en')])
    return module
  }

/** Loads the rules' strings. They are as large as all others together, so only when a finding is shown. */
export const loadRuleStrings = later({
  en: async () => ({ rules: (await import('@steward/diagnostics/messages/en/rules')).rules }),
  'zh-CN': async () => ({ rules: (await import('@steward/diagnostics/messages/zh-CN/rules')).rules }),
})

/** Loads the guides for problems, and the reasons why a guest is stuck. */
export const loadHelpStrings = later({
  en: async () => (await import('@steward/diagnostics/messages/en/help')).help,
  'zh-CN': async () => (await import('@steward/diagnostics/messages/zh-CN/help')).help,
})

/** Loads the strings of the quorum page. */
export const loadQuorumStrings = later({
  en: async () => ({ quorum: (await import('./en/quorum.ts')).quorum }),
  'zh-CN': async () => ({ quorum: (await import('./zh-CN/quorum.ts')).quorum }),
})

/** Loads the strings of the uptime and event history. */
export const loadHistoryStrings = later({
  en: async () => ({ history: (await import('./en/history.ts')).history }),
  'zh-CN': async () => ({ history: (await import('./zh-CN/history.ts')).history }),
})

/** Loads the strings of the settings history. */
export const loadVersionStrings = later({
  en: async () => ({ versions: (await import('./en/versions.ts')).versions }),
  'zh-CN': async () => ({ versions: (await import('./zh-CN/versions.ts')).versions }),
})

/** Loads the strings of the SSH access page. */
export const loadSshAccessStrings = later({
  en: async () => ({ channel: (await import('./en/channel.ts')).channel }),
  'zh-CN': async () => ({ channel: (await import('./zh-CN/channel.ts')).channel }),
})

/** Loads the strings of the run pages and of the runbooks. */
export const loadRunStrings = later({
  en: async () => {
    const [{ run }, { en }] = await Promise.all([import('./en/run.ts'), import('@steward/runbooks/messages/en')])
    return { run, ...en }
  },
  'zh-CN': async () => {
    const [{ run }, { zhCN }] = await Promise.all([
      import('./zh-CN/run.ts'),
      import('@steward/runbooks/messages/zh-CN'),
    ])
    return { run, ...zhCN }
  },
})

export const loadApiReferenceStrings = later({
  en: async () => ({ apiReference: (await import('./en/api-reference.ts')).apiReference }),
  'zh-CN': async () => ({ apiReference: (await import('./zh-CN/api-reference.ts')).apiReference }),
})
