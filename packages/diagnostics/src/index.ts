export {
  subjectKey,
  type AnyRule,
  type Evidence,
  type Profile,
  type Setting,
  type Severity,
  type Subject,
} from './define-rule.ts'
export { confirmSecOf, isLasting, usualConfirmSec } from './confirmation.ts'
export { isMissing } from './rule-input.ts'
export type * from './rule-input.ts'
export { agentEnabled, bootOrderOf, dataDisksOf, disksOf, netsOf, vcpusOf } from './guest-config.ts'
export { passedDevicesOf } from './guest-config.ts'
export { storageId } from './storage-facts.ts'
export { covers } from './backup-jobs.ts'
export { fullIn } from './growth.ts'
export { isDown, missedSeverity } from './node-services.ts'
export { ignoredShutdown } from './ignored-shutdown.ts'
export { rules } from './rules/index.ts'
export { shutdownForecast, type Forecast } from './stuck/forecast.ts'
export type { ActiveTask, Current, LockHolder, StuckAnswer, StuckFacts, StuckVerdict } from './stuck/facts.ts'
export { haStanceOf } from './stuck/ha-stance.ts'
export { whyStuck } from './stuck/why-stuck.ts'
export { fold, isOn, runRule, runRules, type Judged, type Outcome, type RunSettings, type Unseen } from './run-rules.ts'
export { holdsWatchdog } from './ha.ts'
