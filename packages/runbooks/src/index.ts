export { queryNodeAttachments } from './attachments/node-report.ts'
export { readAttachmentOptions } from './attachments/options.ts'
export { answerFirewallQuestion } from './firewall/question.ts'
export { readFirewallStatus } from './firewall/status.ts'
export { isNodeFile, nodeFilePatterns, parseNodeFiles } from './channel/node-files.ts'
export { readAccess } from './access/model/read.ts'
export { findFirewallTarget, readFirewallConfig } from './shared/firewall/read-config.ts'
export {
  alwaysManual,
  pveAct,
  callTargetOf,
  refsInAct,
  toWireRequest,
  type Act,
  type ManualAct,
  type PveAct,
  type ShellAct,
  type UnconnectedPve,
  type CallTarget,
  type ShellModeOf,
} from './acts.ts'
export { nodesJoinedByRun } from './cluster/join.ts'
export { isSecretValue, secret, TypedSecret, type Secret } from './form/fields.ts'
export type { FormContext } from './form/field-types.ts'
export { serializePlanIdentity, withoutBlock } from './engine/plan.ts'
export { fieldsOf, formOf, toTyped, validationMessages, withoutSecrets } from './form/form.ts'
export { containsPrivateKey } from './form/private-key.ts'
export { configFixesByRule } from './guest/config/fixes.ts'
export {
  parseNetworkRollbackState,
  parsePackagePreview,
  parseTemperatures,
  parseUpgradeState,
  type PackageChange,
  type Temperature,
  type UpgradeState,
} from './channel/output-parsers.ts'
export { commandOutputBytes, commandTimeoutSec } from './channel/command-limits.ts'
export { isAtomicCommand, commandRisk } from './channel/command-risk.ts'
export { commandText } from './channel/command-text.ts'
export { type PveService, shellCommandNames, type ShellCommand, ZfsPoolName } from './channel/commands.ts'
export { commandInput, dispatcherArguments } from './channel/dispatcher-arguments.ts'
export * from './guest-update/script/index.ts'
export { pveServices } from './channel/services.ts'
export {
  defineRunbook,
  listChecks,
  type Batch,
  type Permission,
  type DeferredRunRequest,
  type NextRun,
  type ChildRun,
  type Runbook,
} from './define-runbook.ts'
export type { Json } from './text.ts'
export type { Step } from './step.ts'
export { advanceRun, effectOfCancelling } from './engine/advance.ts'
export { NoNodeAddress, ReadFailed, ReadRefused, PveUnreachable, SecondFactorNeeded } from './reader/errors.ts'
export { RunReplaced, TicketExpired, type LogLine, type EnginePorts, type WriteResult } from './engine/ports.ts'
export { nullIfUnreadable } from './reader/errors.ts'
export { isRunbookOffered, permissionsForPlan } from './permissions.ts'
export type * from './pve-reader.ts'
export { batchRunbookId } from './ad-hoc-batch.ts'
export { unrestoredGuestsOf, type UnrestoredGuest } from './engine/unrestored-guests.ts'
export {
  ExternalError,
  externalErrorMessage,
  type UrlProbe as FoundOutside,
  type ExternalClient,
  type ServerAddress,
} from './external-client.ts'
export { offerTitle } from './offer-titles.ts'
export { replaceLineCommand } from './guest/power/lxc-line-commands.ts'
export { readPathExistence } from './shared/guest/host-paths.ts'
export { fleecingStorageOf } from './backup-job/job.ts'
export { execPrivilege } from './shared/guest/vm-privileges.ts'
export { missingAgentReason, unsupportedReason } from './guest-update/access.ts'
export {
  leftAloneMessage,
  newerImagesOf,
  servicesOf,
  stateOf as applicationStateOf,
  updateOf as applicationUpdateOf,
  whyLeftAlone,
} from './guest-update/applications/describe.ts'
export { listApplications, reviewUpdates } from './guest-update/applications/listing.ts'
export { isUnsupported, needsReview } from './guest-update/count.ts'
export type { PageState } from './reader/guest-update.ts'
export { compareUpdateOrder, estimateUpdate, looksCritical, updatesAtOnce } from './guest-update/order.ts'
export {
  brokenBy,
  mayHaveDamaged,
  serviceErrorOf,
  undecidedIn,
  holdsBack,
  isUpdateFailure,
  joinSome,
  lastInstalling,
  latestInstallations,
  mayHaveInstalled,
  needsUser,
  resultOfUpdate,
  wouldRepeat,
} from './guest-update/report.ts'
export { type UpdateReport } from './reader/guest-update.ts'
export { snapshotNameOf } from './guest-update/save-steps.ts'
export { emptyBridgePath, emptyMapping, needsEmptyBridge } from './restore-test/copy.ts'
export { testPool } from './shared/guest/test-copy.ts'
export { isTestCopy, isTestVmid } from './shared/guest/test-copy.ts'
export { blamesBackup, outcomeOfTest } from './restore-test/outcome.ts'
export { savePointOf, type SavePoint } from './shared/save-point-name.ts'
export { readSavePoint } from './save-point/take.ts'
export { say } from './say.ts'
export { shellWord } from './shell-words.ts'
export {
  makePlan,
  planFromReadings,
  planMissingPermission,
  planOnOfflineNode,
  planWithoutQuorum,
  toPlannedSteps,
  type BuiltPlan,
} from './engine/plan.ts'
export { guestsWrittenBy } from './export/config-guard.ts'
export { linesAtNextStart } from './guest/config/config-change.ts'
export { vmsClonedBy } from './export/desired-state.ts'
export { confirmationDeadline } from './engine/confirmation.ts'
export {
  currentStep,
  stepAwaitingConfirmation,
  tasksOf,
  initialStatus,
  type RunActor,
  type StopState,
  resolveKnownOutputs,
  isScheduled,
  isStepFinished,
  isActive,
  hasRunEnded,
  outputLookupFor,
  hasChangesToUndo,
  mayHaveChanged,
  newStepRecord,
  wasSent,
  type WriteIntent,
  type ScheduledStart,
  type RunRecord,
  type SeenGuest,
  type StepRecord,
} from './engine/record.ts'
export { describeRecovery } from './rebuild/recovery-plan.ts'
export { describeRebuild, lostDisksAfter } from './rebuild/summary.ts'
export { changesMembership, clusterStopOf, findRunbook, isEmergency, runbooks, serverTraitsOf } from './registry.ts'
export type { RenumberedGuest } from './server-traits.ts'
export {
  resolveInputRefs,
  outputOrValue,
  output,
  text,
  type StepOutputs,
  type OutputLookup,
  type Output,
  type Outputs,
} from './text.ts'
export { isAgentEnabled } from './guest/config/agent.ts'
export { planDifference } from './engine/plan-difference.ts'
export { guestNamedBy, outdatedBy } from './effects/calls/lookup.ts'
export { block, ok, warn } from './define-runbook.ts'
export { withGeneralWaysOut, withWaysOut } from './ways-out/resolve.ts'
export { worstImpact } from './effects/impact.ts'
export { mapParameters } from './list-parameters.ts'
export { transition, type RunEvent } from './engine/transition.ts'
export { readingsVersionOf, upgradeReadings } from './stored-readings.ts'
export { upgradeRun, type StoredRecord } from './upgrade-run.ts'
export { advisoryCheck } from './effects/check.ts'
export { outcomeOf } from './engine/outcome.ts'
export { isPublicKey } from './form/fields.ts'
export { describeManualAct } from './channel/manual-step.ts'
export { indexVolumeUses } from './space/volume-uses.ts'
export { readDiskSources } from './shared/node/disk-layout.ts'
export { surveyDisks } from './disks/survey.ts'
export { reportSpace } from './space/survey.ts'
export { journalRole } from './remedies/journal-access.ts'
export { findResource, resources, resourceSources } from './lists/resources.ts'
export { revertRulesOf, type ListContext, type Resource } from './resource/define-resource.ts'
export { readEntries, withEdits } from './resource/entries.ts'
export { absentList, describeList, type ListPage } from './resource/rows.ts'
export { parsePermissionId, permissionId } from './access/model/config.ts'
export { explainAccess } from './access/explain.ts'
export type { AccessDependent } from './reader/access.ts'
export { toEdits } from './resource/operations.ts'
export { leftoverStateOf } from './engine/target-state.ts'
export { checkOutages, outagesOf } from './effects/batch-outages.ts'
export { addKeysCommand, appendKeysScript, inContainers } from './guest/ssh-keys/commands.ts'
export type { PowerCut } from './reader/safety.ts'
export { rulesStatedBy } from './effects/forecast/new-problems.ts'
export { fillForm } from './form/presets.ts'
export { readPresets } from './guest/config/read-presets.ts'
export { canUndoAnyStep, describeRun, stepsOfRun, type DescribedChild, type RunDescription } from './describe-run.ts'
export { nounOf } from './resource/define-resource.ts'
