import { isLocale, type Locale } from '@steward/messages'
import type { StringTree } from '@steward/messages/i18n'
import type { T } from './i18n.ts'

async function readTexts(locale: Locale) {
  return locale === 'zh-CN' ? (await import('./zh-CN/startup.ts')).zhCN : (await import('./en/startup.ts')).en
}

/** Loads a language's start-up strings and i18next in parallel, after the first screen's own code. */
export async function loadStartupStrings(locale: Locale): Promise<T> {
  const [{ registerLocale: teach }, texts] = await Promise.all([import('./i18n.ts'), readTexts(locale)])
  return teach(locale, texts)
}

type Load = (locale: Locale) => Promise<void>

/** Creates a loader for strings that are fetched on demand, once per language. */
function later(read: (locale: Locale) => Promise<StringTree>): Load {
  const held = new Map<Locale, Promise<void>>()
  const fetch = async (locale: Locale) => {
    const [{ addLocaleStrings: learn }, texts] = await Promise.all([import('./i18n.ts'), read(locale)])
    learn(locale, texts)
  }
  return (locale) => {
    const before = held.get(locale)
    if (before) return before
    const loading = fetch(locale)
    held.set(locale, loading)
    // Forget a failed load, so that it is retried.
    loading.catch(() => held.delete(locale))
    return loading
  }
}

/** Loads the strings of all pages but the overview. */
export const loadPageStrings = later(
  async (locale) => (await (locale === 'zh-CN' ? import('./zh-CN/pages.ts') : import('./en/pages.ts'))).pages,
)

/** Wraps a lazy import so that the page strings are loaded with it. */
export const withPageStrings =
  <Module>(load: () => Promise<Module>): (() => Promise<Module>) =>
  async () => {
    const { lang } = document.documentElement
    const [module] = await Promise.all([load(), loadPageStrings(isLocale(lang) ? lang : 'en')])
    return module
  }

/** Loads the rules' strings. They are as large as all others together, so only when a finding is shown. */
export const loadRuleStrings = later(async (locale) => ({
  rules: (
    await (locale === 'zh-CN'
      ? import('@steward/diagnostics/messages/zh-CN/rules')
      : import('@steward/diagnostics/messages/en/rules'))
  ).rules,
}))

/** Loads the guides for problems, and the reasons why a guest is stuck. */
export const loadHelpStrings = later(
  async (locale) =>
    (
      await (locale === 'zh-CN'
        ? import('@steward/diagnostics/messages/zh-CN/help')
        : import('@steward/diagnostics/messages/en/help'))
    ).help,
)

/** Loads the strings of the quorum page. */
export const loadQuorumStrings = later(async (locale) => ({
  quorum: (await (locale === 'zh-CN' ? import('./zh-CN/quorum.ts') : import('./en/quorum.ts'))).quorum,
}))

/** Loads the strings of the uptime and event history. */
export const loadHistoryStrings = later(async (locale) => ({
  history: (await (locale === 'zh-CN' ? import('./zh-CN/history.ts') : import('./en/history.ts'))).history,
}))

/** Loads the strings of the settings history. */
export const loadVersionStrings = later(async (locale) => ({
  versions: (await (locale === 'zh-CN' ? import('./zh-CN/versions.ts') : import('./en/versions.ts'))).versions,
}))

/** Loads the strings of the SSH access page. */
export const loadSshAccessStrings = later(async (locale) => ({
  channel: (await (locale === 'zh-CN' ? import('./zh-CN/channel.ts') : import('./en/channel.ts'))).channel,
}))

/** Loads the strings of the run pages and of the runbooks. */
export const loadRunStrings = later(async (locale) => {
  if (locale === 'zh-CN') {
    const [{ run }, { zhCN }] = await Promise.all([
      import('./zh-CN/run.ts'),
      import('@steward/runbooks/messages/zh-CN'),
    ])
    return { run, ...zhCN }
  }
  const [{ run }, { en }] = await Promise.all([import('./en/run.ts'), import('@steward/runbooks/messages/en')])
  return { run, ...en }
})

export const loadApiReferenceStrings = later(async (locale) => ({
  apiReference: (await (locale === 'zh-CN' ? import('./zh-CN/api-reference.ts') : import('./en/api-reference.ts')))
    .apiReference,
}))
