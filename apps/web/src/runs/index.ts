export { fixFor } from './fixes.ts'
export { PlanSummary } from './plan/PlanSummary.tsx'
export { confirmRun, followRun } from './run-host-state.ts'
export { RunHost } from './RunHost.tsx'
export { AskedPlan } from './plan/AskedPlan.tsx'
export { Checks } from './plan/Checks.tsx'
export { ForceStop } from './ForceStop.tsx'
export { OfferLinks } from './OfferLinks.tsx'
export { planKind } from './plan/plan-kind.ts'
export { Impact, PlanNotes } from './plan/PlanNotes.tsx'
export { FixLink } from './FixLink.tsx'
export { AfterRun, RunResult } from './RunResult.tsx'
export {
  changedSteps,
  currentStep,
  drawnAs,
  isOver,
  isUntouched,
  needsUser,
  nodeOf,
  pileOf,
  type RailLook,
  railOf,
  type Standing,
  standingOf,
  stepWithTask,
  toPiles,
  shownState,
} from './run-states.ts'
export { RunsAtWork } from './RunsAtWork.tsx'
export { RunsNow } from './RunsNow.tsx'
export { repeatsWords, runName, sayRun, sentences } from './say-run.ts'
export { StartBar } from './plan/StartBar.tsx'
export { StepCall } from './StepCall.tsx'
export { StepItem } from './StepItem.tsx'
export { StopTask } from './StopTask.tsx'
export { type PlanView, usePlan } from './plan/use-plan.ts'
export { useNeedsMe, useOffered, useRuns } from './use-runs.ts'
export { isHarmless, startIfHarmless, useRunHere } from './use-run-here.ts'
export { manyAtMost, manySearch, newKey, toSearch, toRunRequest, type RunRequest } from './run-request.ts'
export { noRoot, RootFields, type RootGiven, toRoot } from './plan/RootFields.tsx'
export { SavePoints, SavePointsOn } from './SavePoints.tsx'
export { PlanDialog } from './plan/PlanDialog.tsx'
export { ableIn } from './plan/group-checks.ts'
export { useRunNavItem } from './use-run-nav-item.ts'
export { needsFullPlan } from './plan/needs-full-plan.ts'
export { nextNight } from './plan/next-night.ts'
export { startOrConfirm } from './start-or-confirm.ts'
