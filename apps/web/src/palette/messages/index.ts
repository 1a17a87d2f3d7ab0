import type { Locale } from '@steward/messages'
import * as en from './en.ts'
import * as zhCN from './zh-CN.ts'

type SearchWords = { synonyms: Readonly<Record<string, string>>; generalWords: RegExp }

/** The search understands all languages at once. */
export const searchWords: Readonly<Record<Locale, SearchWords>> = { en, 'zh-CN': zhCN }
