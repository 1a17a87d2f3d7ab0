const entries = [
  {
    version: '0.23.0',
    steps: [
      'stepSshScript',
      'stepOutdatedCommands',
      'stepOwnNode',
      'stepFieldNames',
      'stepUnknownFields',
      'stepEntryPoints',
      'stepInternalRoutes',
      'stepScheduledRegeneration',
    ],
    keys: ['newLongHistory', 'newSaferResume', 'newOwnTokens'],
  },
  {
    version: '0.22.0',
    steps: [
      'stepSshScript',
      'stepBackupToken',
      'stepSaveSecrets',
      'stepRollbackChoice',
      'stepSentSecrets',
      'stepPageLinks',
      'stepScheduledChanges',
      'stepScriptPruning',
      'stepScriptDefaults',
      'stepScriptNull',
      'stepScriptHostKeys',
      'stepScriptReplies',
      'stepScriptRefusals',
    ],
    keys: [
      'newPve93',
      'newNamedDeletions',
      'newAskedRollbacks',
      'newGuestIdentity',
      'newPrivateLogs',
      'newNoFalseGreen',
      'newSturdyShutdown',
      'newSafeContainers',
    ],
  },
  { version: '0.21.1', steps: ['stepNode26'], keys: ['newWaitingChanges', 'newSteadySummary', 'newCurrentSaveMethod'] },
  {
    version: '0.21.0',
    steps: ['stepSshScript'],
    keys: ['newApplications', 'newApplicationUpdates', 'newServiceDiagnosis'],
  },
  {
    version: '0.20.1',
    steps: ['stepSshScript'],
    keys: ['newPciInsideVm', 'newSteadyPlans', 'newSandboxedPrograms', 'newOriginalInUse', 'newMaskedServiceErrors'],
  },
  {
    version: '0.20.0',
    steps: ['stepSshScript'],
    keys: ['newAttachments', 'newAttachmentDiagnosis', 'newUnprivileged'],
  },
  { version: '0.19.2', keys: ['newOneNodeAtATime', 'newHeldSnapshots', 'newWakeAddress'] },
  { version: '0.19.1', keys: ['newCephAvailability', 'newZfsSnapshotGains', 'newRebuildKeys'] },
  {
    version: '0.19.0',
    steps: ['stepSshScript'],
    keys: [
      'newMissingPools',
      'newZfsDamage',
      'newZfsRollbacks',
      'newRetireStorage',
      'newBackupServerAccounts',
      'newRebuildRoom',
      'newCephStops',
      'newPve8Fixes',
    ],
  },
  { version: '0.18.2', keys: ['newGuestsStayingOff', 'newOutageOverRestart'] },
  { version: '0.18.1', keys: ['newPagesAfterShutdown', 'newSlowNodes'] },
  { version: '0.18.0', keys: ['newIncidents', 'newCalmMessages', 'newShutDownEverything', 'newUps'] },
  {
    version: '0.17.2',
    steps: ['stepSshScript'],
    keys: ['newRoutesAndKernels', 'newAssumedDependents', 'newNeverBooted', 'newMemoryRepair'],
  },
  { version: '0.17.1', keys: ['newUndoIfUnreachable', 'newSilentFaults', 'newMoreSymptoms', 'newSafeBootRepair'] },
  {
    version: '0.17.0',
    steps: ['stepSshScript'],
    keys: ['newSymptoms', 'newBoardReports', 'newDependencies', 'newLimitFields'],
  },
  { version: '0.16.2', keys: ['newKeptEdits', 'newKeptTemplateNotes', 'newKeptNodeNotes', 'newNextTry'] },
  { version: '0.16.1', keys: ['newSafeRetry', 'newUntestedRemoval'] },
  {
    version: '0.16.0',
    keys: ['newSshInOneStep', 'newFinishUpdate', 'newWelcome', 'newOneLineUpdate', 'newUndoResults'],
  },
  {
    version: '0.15.0',
    keys: [
      'newFasterChanges',
      'newWaysOut',
      'newShortPlans',
      'newOneActivity',
      'newShortPages',
      'newGuestKeys',
      'newCloneBlocks',
      'newDisarmedHaBlock',
      'newCardConfirm',
      'newVmSources',
      'newPrintedSecret',
      'newCodeWithPassword',
      'newSkippedOffline',
    ],
  },
  {
    version: '0.14.0',
    steps: ['stepBackupPassword'],
    keys: [
      'newEndedAccess',
      'newBackupAccess',
      'newHiddenGuests',
      'newRestorableBackups',
      'newSaferDevices',
      'newForeignSnapshots',
      'newContainerEnv',
      'newClusterBlocks',
      'newKeptCompatibility',
    ],
  },
  { version: '0.13.0', steps: ['stepSshScript'], keys: ['newDisks', 'newRecoveryPlan', 'newRebuild'] },
  {
    version: '0.12.1',
    steps: ['stepNoAccess'],
    keys: ['newHaCause', 'newSaferShares', 'newUnknownAddress', 'newRefusedUndo', 'newLostPermissions'],
  },
  { version: '0.12.0', keys: ['newUsers', 'newHaRules', 'newFirewall'] },
  { version: '0.11.2', keys: ['newJobChanges', 'newApiDefaults', 'newUndoFixes'] },
  { version: '0.11.1', keys: ['newListConflicts', 'newCloneNames'] },
  { version: '0.11.0', keys: ['newApply', 'newApiSentences', 'newEditableLists'] },
  {
    version: '0.10.1',
    steps: ['stepSshScript'],
    keys: ['newOwnKeyFiles', 'newMoreRepairs', 'newSaferProposals', 'newLessIdleCpu', 'newPausedAgent'],
  },
  {
    version: '0.10.0',
    steps: ['stepSshScript', 'stepSyslog'],
    keys: ['newCauses', 'newStartRepairs', 'newJournalRules', 'newFreeSpace', 'newExplainCommand'],
  },
  {
    version: '0.9.1',
    keys: ['newQuorumAfterRemoval', 'newPlanValues', 'newEditAfterFailure', 'newReportedAddress', 'newArrowKeys'],
  },
  {
    version: '0.9.0',
    steps: ['stepConfirmFiles', 'stepSchedules'],
    keys: [
      'newResults',
      'newWorkingClones',
      'newOwnCloudInit',
      'newTerminalSteps',
      'newOldTablets',
      'newPeaks',
      'newPastedValues',
      'newRollbackNotice',
    ],
  },
  {
    version: '0.8.1',
    steps: ['stepSshScript'],
    keys: [
      'newFinishedUpdates',
      'newBrokenByUpdate',
      'newTestSafety',
      'newCrashRepair',
      'newSaferAddress',
      'newRebootQuorum',
    ],
  },
  {
    version: '0.8.0',
    steps: ['stepSshScript', 'stepApproveLinks', 'stepTestToken'],
    keys: [
      'newPageChecks',
      'newOutagesFirst',
      'newJobResults',
      'newPlanProblems',
      'newUpdateChecks',
      'newKeep',
      'newNodeAddress',
    ],
  },
  {
    version: '0.7.1',
    steps: ['stepExports'],
    keys: ['newFreshQuorum', 'newPrivileges', 'newTakenVmid', 'newSshRemoval', 'newExports'],
  },
  { version: '0.7.0', keys: ['newDamagedBackups', 'newFormerBackups', 'newIgnoredFields', 'newGuards'] },
  { version: '0.6.0', steps: ['stepSshScript'], keys: ['newGuestUpdates'] },
  { version: '0.5.0', keys: ['newBackups', 'newRestoreTests', 'newSchedules', 'newStorages'] },
  { version: '0.4.0', keys: ['newApi', 'newScriptChanges', 'newReasons'] },
  {
    version: '0.3.0',
    keys: ['newConsole', 'newEditInPlace', 'newAddresses', 'newSearch', 'newTerminal', 'newClusters'],
  },
  { version: '0.2.0', keys: ['newInstall', 'newOwnBackup', 'newResilience', 'newOwnGuest', 'newSooner'] },
  { version: '0.1.0', keys: ['newRevert', 'newSavePoints', 'newPackages', 'newFirstProblems', 'newTabs', 'newGoBack'] },
] as const

type Entry = (typeof entries)[number]

export type ReleaseNote = {
  version: string
  keys: readonly Entry['keys'][number][]
  /** What the owner has to do after updating to this version or past it. */
  steps?: readonly Extract<Entry, { steps: unknown }>['steps'][number][]
}

/** The changes that users notice, newest version first. Each version of `package.json` has an entry. */
export const releaseNotes: readonly [ReleaseNote, ...ReleaseNote[]] = entries
