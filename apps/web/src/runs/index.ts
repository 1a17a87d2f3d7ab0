export { PlanSummary } from './plan/PlanSummary.tsx'
export {
  confirmRun,
  followRun,
  closeConfirmation,
  openFormDialog,
  useRunHostState,
  type FormRequest,
} from './run-host-state.ts'
export { RunHost } from './RunHost.tsx'
export { LazyPlanDialog } from './plan/LazyPlanDialog.tsx'
export { Checks } from './plan/Checks.tsx'
export { isPassed } from './plan/group-checks.ts'
export { ForceStop } from './force-stop/ForceStop.tsx'
export { SuggestedRunLinks } from './SuggestedRunLinks.tsx'
export { planKind } from './plan/plan-kind.ts'
export { PlanImpact, PlanNotes } from './plan/PlanNotes.tsx'
export { RunFollowUp, RunResult } from './RunResult.tsx'
export {
  changedSteps,
  currentStepIndex,
  runStateAppearance,
  isRunFinished,
  hasChangedNothing,
  needsUser,
  stepNodeOf,
  runGroupOf,
  type ProgressStepVariant,
  progressStepVariants,
  type StepDisplayState,
  stepDisplayState,
  stepWithTask,
  groupRuns,
  runDisplayState,
} from './run-states.ts'
export { ActiveRunList } from './ActiveRunList.tsx'
export { ActiveRuns } from './ActiveRuns.tsx'
export { alreadyQuotesPveMessage, runLabel, translateRunMessage, joinSentences } from './run-strings.ts'
export { endsWithSignInDetails, hasSignInDetails } from './sign-in-details.ts'
export { StartBar } from './plan/StartBar.tsx'
export { StepCall } from './StepCall.tsx'
export { StepItem } from './StepItem.tsx'
export { StepList } from './StepList.tsx'
export { StopTask } from './StopTask.tsx'
export { type PlanView, usePlan } from './plan/use-plan.ts'
export {
  useRunNeedsCurrentUser,
  useOfferedRunbooks,
  useRuns,
  useRunsWithChildren,
  useShutdownUnderWay,
} from './use-runs.ts'
export { isHarmless, startIfHarmless, useInlineRun } from './use-inline-run.ts'
export {
  maxBulkGuests,
  bulkPlanSearch,
  newIdempotencyKey,
  toPlanSearch,
  toRunRequest,
  type RunRequest,
} from './run-request.ts'
export { emptyRootCredentials, RootFields, type RootCredentialInput, toRootCredentials } from './plan/RootFields.tsx'
export { SavePoints, SavePointsOnStorage } from './save-points/SavePoints.tsx'
export { PlanDialog } from './plan/PlanDialog.tsx'
export { useRunNavItem } from './use-run-nav-item.ts'
export { needsFullPlan } from './plan/needs-full-plan.ts'
export { nextNight } from './plan/next-night.ts'
export { startOrConfirm } from './start-or-confirm.ts'
export { BackupTokenSection } from './tokens/BackupToken.tsx'
export { needsTestToken, TestTokenSetUp } from './tokens/TestTokenSetUp.tsx'
export { TokenDetails } from './tokens/TokenDetails.tsx'
export { BeforeAndAfter, PlanComparison } from './plan/BeforeAndAfter.tsx'
export { PlanDetails } from './plan/PlanDetails.tsx'
export { WaysOut } from './plan/WaysOut.tsx'
export { blockedBefore } from './plan/blocked-change.ts'
export { PlanError } from './plan/PlanError.tsx'
export { CheckText } from './plan/CheckText.tsx'
