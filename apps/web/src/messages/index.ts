export type { ActionName } from './en/startup/actions.ts'
export type { T } from './i18n.ts'
export {
  loadApiReferenceTexts,
  loadChannelTexts,
  loadHelpTexts,
  loadHistoryTexts,
  loadPageTexts,
  loadQuorumTexts,
  loadRuleTexts,
  loadRunTexts,
  loadTexts,
  loadVersionTexts,
  withPageTexts,
} from './load-texts.ts'
export { firstLocale, LocaleProvider, useSpeech, useT } from './LocaleProvider.tsx'
export { evidenceInChinese } from './zh-CN/evidence.ts'
export { localeOf } from './locale-of.ts'
