export {
  ClusterContext,
  currentCluster,
  rememberCluster,
  useClusterId,
  useCurrentClusterId,
} from './cluster-context.ts'
export { errorWords } from './error-words.ts'
export { ErrorNotice, ClusterFrame, StaleNote } from './ClusterFrame.tsx'
export {
  flagOf,
  guideLines,
  guideTitle,
  sayRuleInput,
  sayRule,
  sayStuck,
  withAge,
  worstFirst,
  sayThreshold,
  shownState,
  stuckGuide,
  stuckGuideTitle,
} from './finding-words.ts'
export { FormError } from './FormError.tsx'
export { bucketOf, countGuests, runningOf, type GuestCounts } from './guest-counts.ts'
export { guestState, isAway, isInError, sayMemory, whyUnknown } from './guest-state.ts'
export { GuestLinks } from './GuestLinks.tsx'
export { MissingRight } from './MissingRight.tsx'
export { nodeState } from './node-state.ts'
export { type OwnFindings, share, toneOf, useOwnFindings } from './own-findings.ts'
export { OwnTasksNote } from './OwnTasksNote.tsx'
export { guestName, mayHideGuests, sectionOf, type ClusterData, seesOwnTasksOnly } from './cluster-data.ts'
export {
  nameOf,
  openProblems,
  type Problem,
  problemsOf,
  sayNames,
  sayProblem,
  withGuestNames,
  worstCauseFirst,
} from './problems.ts'
export { PveAnswer } from './PveAnswer.tsx'
export { auditRight, PveSection, rootRight } from './PveSection.tsx'
export { readAhead } from './read-ahead.ts'
export { Resting } from './Resting.tsx'
export { isOverdue, shutdownOf, useGuestState, useOverdueShutdown } from './shutdown.ts'
export { SignInLink } from './SignInLink.tsx'
export { GuestStateText, NodeStateText, TaskStateText, UpFor } from './StateOf.tsx'
export { foldByName, type FoldedStorage, foldStorages } from './storages.ts'
export { guestNames, type GuestNames, nameInTask } from './task-guests.ts'
export { taskState } from './task-state.ts'
export {
  staleAfterSeconds,
  useCluster,
  useFindings,
  useGuests,
  useLastRead,
  useNodes,
  useStorages,
  useTasks,
} from './use-rows.ts'
export { useSummary } from './use-summary.ts'
export { VotesFigure } from './VotesFigure.tsx'
