export {
  subjectKey,
  type AnyRule,
  type Evidence,
  type Profile,
  type Setting,
  type Severity,
  type Subject,
} from './engine/define-rule.ts'
export { confirmSecOf, isLasting, usualConfirmSec } from './engine/confirmation.ts'
export { isMissing } from './engine/rule-input.ts'
export type * from './engine/rule-input.ts'
export { agentEnabled, bootOrderOf, dataDisksOf, disksOf, netsOf, vcpusOf } from './helpers/guest-config.ts'
export { passedDevicesOf } from './helpers/guest-config.ts'
export { storageId } from './helpers/storages.ts'
export { covers } from './helpers/backup-jobs.ts'
export { fullIn } from './helpers/growth.ts'
export { isDown, missedSeverity } from './helpers/node-services.ts'
export { ignoredShutdown } from './helpers/ignored-shutdown.ts'
export { rules } from './rules/index.ts'
export { shutdownForecast, type Forecast } from './stuck/forecast.ts'
export type { ActiveTask, Current, LockHolder, StuckAnswer, StuckInputs, StuckVerdict } from './stuck/inputs.ts'
export { haStanceOf } from './stuck/ha-stance.ts'
export { whyStuck } from './stuck/why-stuck.ts'
export {
  fold,
  isOn,
  runRule,
  runRules,
  type Judged,
  type Outcome,
  type RunSettings,
  type Unseen,
} from './engine/run-rules.ts'
export { hasArmedWatchdog } from './helpers/ha.ts'
