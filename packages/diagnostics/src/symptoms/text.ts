import type { LocalizedText } from '@steward/contracts'
import { replaceUnprintable, formatDisplaySize } from '@steward/pve-format'
import type { TopologyGuest } from '@steward/verdicts/dependencies'

export type Translations = readonly [en: string, zh: string]
export type TextValue = string | number | LocalizedText

/** Names and log lines come from guests, and end up in terminals and notifications. */
export const printable = (value: string): string => replaceUnprintable(value, ' ').slice(0, 400)

/** Names, addresses and numbers are the same in both languages. */
export const text = (en: string, zh = en): LocalizedText => ({ en: printable(en), 'zh-CN': printable(zh) })

/** Replaces each `{{name}}` once, so that a value that looks like a placeholder stays text. */
export function fill([en, zh]: Translations, values: Readonly<Record<string, TextValue>>): LocalizedText {
  const inLanguage = (template: string, language: keyof LocalizedText) =>
    template.replaceAll(/\{\{(\w+)\}\}/g, (_, name: string) => {
      const value = values[name]
      return typeof value === 'object' ? value[language] : String(value)
    })
  return text(inLanguage(en, 'en'), inLanguage(zh, 'zh-CN'))
}

export const nameOf = ({ name, isHidden }: Pick<TopologyGuest, 'name' | 'isHidden'>): LocalizedText =>
  isHidden ? text('another guest', '另一个客户机') : text(name)

export const mib = 1024 ** 2
export const formatRate = (bytesPerSec: number): string => `${formatDisplaySize(bytesPerSec)}/s`
export const percentOf = (share: number): number => Math.round(share * 100)
