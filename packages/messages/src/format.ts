import type { Locale } from './index.ts'
import { pluralParameter } from './plurals.ts'

type Strings = Readonly<Record<string, string>>
type Params = Readonly<Record<string, string | number>>

function pluralFormOf(strings: Strings, key: string, params: Params, locale: Locale): string | undefined {
  const singular = strings[`${key}_one`]
  const marked = params[pluralParameter(singular ?? '')]
  const count = typeof marked === 'number' ? marked : params['count']
  if (count === 1 && locale === 'en' && singular !== undefined) return singular
  return (count === 0 ? strings[`${key}_zero`] : undefined) ?? strings[`${key}_other`] ?? strings[key]
}

const groupThousands = (value: number): string =>
  String(Number(value.toFixed(3))).replace(/\d+/, (whole) => whole.replaceAll(/\B(?=(\d{3})+$)/g, ','))

/**
 * Formats an English or Chinese string as `createI18n` does, for the server: i18next uses `Intl`, whose data takes
 * more memory than a small installation has to spare. An unknown key is returned as it is.
 */
export function formatString(strings: Strings, key: string, params: Params, locale: Locale): string {
  const variant =
    params['context'] === undefined ? undefined : pluralFormOf(strings, `${key}_${params['context']}`, params, locale)
  const template = variant ?? pluralFormOf(strings, key, params, locale) ?? key
  return template.replaceAll(/\{\{(\w+)(?:, (\w+))?\}\}/g, (placeholder, name: string, format?: string) => {
    const value = params[name] ?? placeholder
    const isAmount = format === 'number' || placeholder === '{{count}}'
    return isAmount && typeof value === 'number' ? groupThousands(value) : String(value)
  })
}
