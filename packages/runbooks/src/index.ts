export {
  byHand,
  pveAct,
  targetOf,
  toWire,
  type Act,
  type ManualAct,
  type PveAct,
  type ShellAct,
  type UnconnectedPve,
  type Target,
  type WayOf,
} from './acts.ts'
export { joinedBy } from './cluster/join.ts'
export { isSecretValue, secret, TypedSecret, type Secret } from './form/fields.ts'
export { formOf, problemsIn, withoutSecrets } from './form/form.ts'
export { containsPrivateKey } from './form/private-key.ts'
export { fixes } from './guest/config/fixes.ts'
export {
  heldNetworkIn,
  packagesIn,
  temperaturesIn,
  upgradeIn,
  type PackageChange,
  type Temperature,
  type UpgradeState,
} from './channel/answers.ts'
export {
  commandInput,
  commandText,
  commandWords,
  failsWhole,
  type PveService,
  riskOf,
  shellCommandNames,
  timeoutSecOf,
  type ShellCommand,
} from './channel/commands.ts'
export { pveServices } from './channel/services.ts'
export {
  defineRunbook,
  type Batch,
  type Permission,
  type NextRun,
  type ChildRun,
  type Runbook,
} from './define-runbook.ts'
export type { Json } from './text.ts'
export type { Step } from './step.ts'
export { advance, effectOfCancelling } from './engine/advance.ts'
export { ReadRefused, Overtaken, PveAway, TicketGone, type LogLine, type Ports, type Sent } from './engine/ports.ts'
export { isRunbookOffered, permissionsForPlan } from './permissions.ts'
export type * from './pve-reader.ts'
export { batchRunbookId } from './many.ts'
export { notRestoredOf, type NotRestored } from './not-restored.ts'
export { OutsideError, sayOutside, type UrlProbe as FoundOutside, type Outside } from './outside.ts'
export { offerTitle } from './offer-titles.ts'
export { offersByGuide, offersFor, type Offer, type OfferFor } from './offers.ts'
export { savePointOf, type SavePoint } from './save-point/mark.ts'
export { readSavePoint } from './save-point/take.ts'
export { say } from './say.ts'
export { shellWord } from './shell-words.ts'
export { makePlan, planOf, planWithout, toPlannedSteps, type BuiltPlan } from './engine/plan.ts'
export { writtenBy } from './export/config-guard.ts'
export { nextLines } from './guest/config/config-change.ts'
export { copiedBy } from './export/desired-state.ts'
export { askedUntil } from './engine/confirmation.ts'
export {
  askedStep,
  initialStatus,
  type RunActor,
  type StopState,
  fillKnown,
  isScheduled,
  isActive,
  isOver,
  knownTo,
  hasChangesToUndo,
  mayHaveChanged,
  newStep,
  wasSent,
  type Intent,
  type ScheduledStart,
  type RunRecord,
  type StepRecord,
} from './engine/record.ts'
export { changesMembership, findRunbook, runbooks } from './registry.ts'
export {
  fillInput,
  later,
  output,
  path,
  text,
  type StepOutputs,
  type Known,
  type Output,
  type Outputs,
} from './text.ts'
export { agentIsOn } from './guest/config/agent.ts'
export { planDifference } from './engine/plan-difference.ts'
export { worstImpact } from './effects/impact.ts'
export { effectsOfCall } from './effects/required.ts'
export { mapParameters } from './list-parameters.ts'
export { transition, type RunEvent } from './engine/transition.ts'
export { readingsVersionOf, upgradeReadings } from './stored-readings.ts'
export { upgradeRun, type StoredRecord } from './upgrade-run.ts'
