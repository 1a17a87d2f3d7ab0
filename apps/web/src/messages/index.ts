export type { ActionName } from './en/startup/actions.ts'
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
export { evidenceLabels } from './evidence-labels.ts'
export { localeOf, type T } from './translator.ts'
