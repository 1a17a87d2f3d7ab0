import type { Locale } from '@steward/messages'
import { evidenceInChinese } from './zh-CN/evidence.ts'

/** Translates the label of a piece of evidence, which the server sends in English. */
export const evidenceLabels: Readonly<Record<Locale, (label: string) => string>> = {
  en: String,
  'zh-CN': evidenceInChinese,
}
