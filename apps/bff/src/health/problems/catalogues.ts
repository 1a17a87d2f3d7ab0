import { localizeListSeparators, localizeParams, type Locale } from '@steward/messages'
import { formatString } from '@steward/messages/format'
import { toPrintableText } from '../../runtime/printable-text.ts'

const loaders = {
  errors: {
    en: async () => (await import('@steward/messages/en/errors')).errors,
    'zh-CN': async () => (await import('@steward/messages/zh-CN/errors')).errors,
  },
  refusals: {
    en: async () => (await import('@steward/messages/en/refusals')).refusals,
    'zh-CN': async () => (await import('@steward/messages/zh-CN/refusals')).refusals,
  },
  rules: {
    en: async () => (await import('@steward/diagnostics/messages/en/rules')).rules,
    'zh-CN': async () => (await import('@steward/diagnostics/messages/zh-CN/rules')).rules,
  },
  runs: {
    en: async () => (await import('@steward/runbooks/messages/en')).en.runs,
    'zh-CN': async () => (await import('@steward/runbooks/messages/zh-CN')).zhCN.runs,
  },
  stuck: {
    en: async () => (await import('@steward/diagnostics/messages/en/help')).help.stuck,
    'zh-CN': async () => (await import('@steward/diagnostics/messages/zh-CN/help')).help.stuck,
  },
}
type Catalogue = keyof typeof loaders

type Params = Readonly<Record<string, string | number>>
type Translate = (catalogue: Catalogue, key: string, params?: Params) => Promise<string>

/** Translates to one language. Each catalogue is loaded when it is first needed, because it stays in memory. */
export function translatorFor(locale: Locale): Translate {
  const loaded: Partial<Record<Catalogue, Readonly<Record<string, string>>>> = {}
  return async (catalogue, key, params = {}) => {
    const strings = (loaded[catalogue] ??= await loaders[catalogue][locale]())
    return formatString(strings, key, printableParams({ ...params, ...localizeParams(params, locale) }, locale), locale)
  }
}

/** Scripts print the sentences, so names and PVE's messages must not bring escape sequences or line breaks. */
const printableParams = (params: Params, locale: Locale): Params =>
  Object.fromEntries(
    Object.entries(params).map(([name, value]) => [
      name,
      typeof value === 'string' ? localizeListSeparators(toPrintableText(value), locale) : value,
    ]),
  )

export type Language = { locale: Locale; translate: Translate }

export function stuckText(key: string, params: Params, { locale, translate }: Language): Promise<string> {
  const seconds = Number(params['seconds'] ?? 0)
  const [second, minute] = locale === 'en' ? ['s', 'min'] : ['秒', '分钟']
  const age = seconds < 120 ? `${Math.round(seconds)} ${second}` : `${Math.round(seconds / 60)} ${minute}`
  return translate('stuck', key, { age, ...params })
}
