import { isLocale, type Locale } from '@steward/messages'
import type { TextTree } from '@steward/messages/i18n'
import type { T } from './i18n.ts'

async function readTexts(locale: Locale) {
  return locale === 'zh-CN' ? (await import('./zh-CN/texts.ts')).zhCN : (await import('./en/texts.ts')).en
}

/** One language, and i18next beside it: both come after the first screen's own code, at the same time. */
export async function loadTexts(locale: Locale): Promise<T> {
  const [{ teach }, texts] = await Promise.all([import('./i18n.ts'), readTexts(locale)])
  return teach(locale, texts)
}

type Load = (locale: Locale) => Promise<void>

/** Texts that are fetched when they are wanted, once for each language. */
function later(read: (locale: Locale) => Promise<TextTree>): Load {
  const held = new Map<Locale, Promise<void>>()
  const fetch = async (locale: Locale) => {
    const [{ learn }, texts] = await Promise.all([import('./i18n.ts'), read(locale)])
    learn(locale, texts)
  }
  return (locale) => {
    const before = held.get(locale)
    if (before) return before
    const loading = fetch(locale)
    held.set(locale, loading)
    // A network that failed once may work the next time.
    loading.catch(() => held.delete(locale))
    return loading
  }
}

/** The words of all pages but the first. */
export const loadPageTexts = later(
  async (locale) => (await (locale === 'zh-CN' ? import('./zh-CN/pages.ts') : import('./en/pages.ts'))).pages,
)

/** For code that is fetched when it is wanted: the words of the pages come beside it. */
export const withPageTexts =
  <Module>(load: () => Promise<Module>): (() => Promise<Module>) =>
  async () => {
    const { lang } = document.documentElement
    const [module] = await Promise.all([load(), loadPageTexts(isLocale(lang) ? lang : 'en')])
    return module
  }

/** The words of the rules: as much again as all others, so only when something is to be said. */
export const loadRuleTexts = later(async (locale) => ({
  rules: (
    await (locale === 'zh-CN'
      ? import('@steward/diagnostics/messages/zh-CN/rules')
      : import('@steward/diagnostics/messages/en/rules'))
  ).rules,
}))

/** Guides for problems, and the reasons why a guest is stuck. */
export const loadHelpTexts = later(
  async (locale) =>
    (
      await (locale === 'zh-CN'
        ? import('@steward/diagnostics/messages/zh-CN/help')
        : import('@steward/diagnostics/messages/en/help'))
    ).help,
)

/** The words of the page about quorum. */
export const loadQuorumTexts = later(async (locale) => ({
  quorum: (await (locale === 'zh-CN' ? import('./zh-CN/quorum.ts') : import('./en/quorum.ts'))).quorum,
}))

/** The words of what Steward has kept itself. */
export const loadHistoryTexts = later(async (locale) => ({
  history: (await (locale === 'zh-CN' ? import('./zh-CN/history.ts') : import('./en/history.ts'))).history,
}))

/** The words of former settings. */
export const loadVersionTexts = later(async (locale) => ({
  versions: (await (locale === 'zh-CN' ? import('./zh-CN/versions.ts') : import('./en/versions.ts'))).versions,
}))

/** The words of the node channel. */
export const loadChannelTexts = later(async (locale) => ({
  channel: (await (locale === 'zh-CN' ? import('./zh-CN/channel.ts') : import('./en/channel.ts'))).channel,
}))

/** The words of runs: those of the pages, and those of the runbooks. */
export const loadRunTexts = later(async (locale) => {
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

export const loadApiReferenceTexts = later(async (locale) => ({
  apiReference: (await (locale === 'zh-CN' ? import('./zh-CN/api-reference.ts') : import('./en/api-reference.ts')))
    .apiReference,
}))
