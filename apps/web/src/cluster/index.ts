export {
  ClusterContext,
  currentCluster,
  rememberCluster,
  useClusterId,
  useCurrentClusterId,
} from './cluster-context.ts'
export { formatApiError } from './error-message.ts'
export { ClusterFrame, StaleNote } from './ClusterFrame.tsx'
export { DialogForm } from './DialogForm.tsx'
export { ErrorNotice } from './ErrorNotice.tsx'
export { Form } from './Form.tsx'
export { allOf, QueryBoundary } from './QueryBoundary.tsx'
export {
  badgeKindBySeverity,
  guideLines,
  guideTitle,
  ruleInputLabel,
  translateIncidentLine,
  translateRuleString,
  translateStuckString,
  withFormattedDuration,
  compareFindingsByRank,
  thresholdLabel,
  findingDisplayState,
  stuckGuide,
  stuckGuideTitle,
} from './finding-strings.ts'
export { FormError } from './FormError.tsx'
export { guestCountBucketOf, countGuests, runningCountOf, type GuestCounts } from './guest-counts.ts'
export {
  guestStateDisplay,
  isOnUnreachableNode,
  isInError,
  formatGuestMemory,
  unknownReasonLabel,
} from './guest-state.ts'
export { GuestLinks } from './GuestLinks.tsx'
export { MissingPermission } from './MissingPermission.tsx'
export { nodeStateDisplay } from './node-state.ts'
export {
  type FindingsBySubject,
  isRepositoryProblem,
  usageFraction,
  worstFindingTone,
  useFindingsBySubject,
} from './findings-by-subject.ts'
export { OwnTasksNote } from './OwnTasksNote.tsx'
export { guestName, mayHideGuests, sectionOf, type ClusterData, seesOwnTasksOnly } from './cluster-data.ts'
export {
  subjectNameOf,
  openProblems,
  type Problem,
  problemsOf,
  formatNameList,
  problemLeadOf,
  problemTitleOf,
  withGuestNames,
  worstCauseFirst,
} from './problems.ts'
export { NodeQueryBoundary, NodeQueryError } from './NodeQueryBoundary.tsx'
export {
  guestAuditPermission,
  PveQueryBoundary,
  clusterAuditPermission,
  storageAuditPermission,
} from './PveQueryBoundary.tsx'
export { prefetchClusterLists } from './prefetch.ts'
export { SlowCallsPausedNotice } from './SlowCallsPausedNotice.tsx'
export {
  isShutdownTaskOverdue,
  isStuckShutdown,
  pendingShutdownTaskOf,
  useGuestState,
  useOverdueShutdown,
} from './shutdown/shutdown.ts'
export { SignInLink } from './SignInLink.tsx'
export { GuestStateText, NodeStateText, TaskStateText, Uptime } from './StateTexts.tsx'
export { groupStoragesByName, type DistinctStorage, mergeSharedStorages } from './storages.ts'
export { guestNames, type GuestNames, nameInTask } from './task-guests.ts'
export { taskStateDisplay } from './task-state.ts'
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
export { applicationsQuery, useGuestApplications } from './applications.ts'
export { useSummary } from './use-summary.ts'
export { VotesDiagram } from './VotesDiagram.tsx'
export { resourceLabel, resourceNoun, resourceQuery, resourcesOn } from './resources.ts'
export { NodeRecoveryLink } from './NodeRecoveryLink.tsx'
