export type { ActionName } from './en/startup/actions.ts'
export type { T } from './i18n.ts'
export {
  loadApiReferenceStrings,
  loadSshAccessStrings,
  loadHelpStrings,
  loadHistoryStrings,
  loadPageStrings,
  loadQuorumStrings,
  loadRuleStrings,
  loadRunStrings,
  loadStartupStrings,
  loadVersionStrings,
  withPageStrings,
} from './load-strings.ts'
export { initialLocale, LocaleProvider, useLocale, useT } from './LocaleProvider.tsx'
export { evidenceInChinese } from './zh-CN/evidence.ts'
export { localeOf } from './locale-of.ts'
