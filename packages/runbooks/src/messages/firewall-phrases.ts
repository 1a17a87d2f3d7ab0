import { localizeString, type LocalizedText, type TextValue } from '@steward/messages'
import { firewallPhrases as en } from './en/firewall-phrases.ts'
import { firewallPhrases as zhCN } from './zh-CN/firewall-phrases.ts'

/** A part of a sentence about the firewall, in each language. */
export function firewallPhrase(key: keyof typeof en, values: Readonly<Record<string, TextValue>> = {}): LocalizedText {
  const text = localizeString({ en, 'zh-CN': zhCN }, key, values)
  // The spaces around a value are only for one in Latin letters.
  return { ...text, 'zh-CN': text['zh-CN'].replaceAll(/(?<=\p{Script=Han}) (?=\p{Script=Han})/gu, '') }
}
