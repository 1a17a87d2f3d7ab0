export {
  subjectKey,
  type AnyRule,
  type Evidence,
  type Profile,
  type ThresholdDefinition,
  type Severity,
  type ProblemSubject,
} from './engine/define-rule.ts'
export { confirmSecOf, isPersistentProblem, defaultConfirmSec } from './engine/confirmation.ts'
export { isMissingInput } from './engine/rule-input.ts'
export type * from './engine/rule-input.ts'
export { agentEnabled, bootOrderOf, dataDisksOf, disksOf, networkCardsOf, vcpusOf } from './helpers/guest-config.ts'
export { passthroughDevicesOf } from './helpers/guest-config.ts'
export { storageId } from './helpers/storages.ts'
export { jobCoversGuest } from './helpers/backup-jobs.ts'
export { forecastDaysUntilFull } from './helpers/growth.ts'
export { isServiceDown, stoppedServiceSeverity } from './helpers/node-services.ts'
export { findIgnoredShutdown } from './helpers/ignored-shutdown.ts'
export { canKindCause, causingChanges, type SettingGroup } from './engine/setting-causes.ts'
export { findRule } from './find-rule.ts'
export { rules } from './rules/index.ts'
export { forecastShutdown, type ShutdownForecast } from './stuck/forecast.ts'
export type {
  ActiveTask,
  GuestCurrentStatus,
  LockHolder,
  StuckDiagnosis,
  StuckInputs,
  StuckVerdict,
} from './stuck/inputs.ts'
export { haHandlingOf } from './stuck/ha-handling.ts'
export { diagnoseStuckGuest } from './stuck/why-stuck.ts'
export {
  groupByCause,
  isRuleEnabled,
  runRule,
  runRules,
  type DetectedProblem,
  type RuleOutcome,
  type RuleRunSettings,
  type UncheckedObject,
} from './engine/run-rules.ts'
export { classifyAbsence } from './engine/absence.ts'
export type { Absence } from './engine/define-rule.ts'
export { forecastProblems } from './engine/forecast.ts'
export { repairingRunbooks, repairsOf, uniqueRepairs } from './engine/repairs.ts'
export { repairsOfStuckGuide, stuckFixes } from './stuck/fixes.ts'
export { knowledgeOf, type FailurePlace } from './helpers/knowledge.ts'
export { isConsoleTask, isGuestTask, isStartTask } from './helpers/task-kinds.ts'
export { isGoodBackupEntry } from './helpers/newest-backups.ts'
export { listOf, nodeSettingsOf, readingOf, topologyOf } from './helpers/topology.ts'
export * from './symptoms/index.ts'
export { problemIdOfReport, type TileReport } from './helpers/tile-reports.ts'
export { portLinksOf, reportDelaySec } from './helpers/port-links.ts'
export { installedQemuOf } from './helpers/installed-qemu.ts'
export { hasUncountedDisks } from './helpers/disk-load.ts'
export { isAboutUps } from './helpers/ups.ts'
