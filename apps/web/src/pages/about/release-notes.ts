/** The changes that users notice, newest version first. Each version of `package.json` has an entry. */
export const releaseNotes = [
  { version: '0.13.0', keys: ['newDisks', 'newRecoveryPlan', 'newRebuild'] },
  {
    version: '0.12.1',
    keys: ['newHaCause', 'newSaferShares', 'newUnknownAddress', 'newRefusedUndo', 'newLostPermissions'],
  },
  { version: '0.12.0', keys: ['newUsers', 'newHaRules', 'newFirewall'] },
  { version: '0.11.2', keys: ['newJobChanges', 'newApiDefaults', 'newUndoFixes'] },
  { version: '0.11.1', keys: ['newListConflicts', 'newCloneNames'] },
  { version: '0.11.0', keys: ['newApply', 'newApiSentences', 'newEditableLists'] },
  {
    version: '0.10.1',
    keys: ['newOwnKeyFiles', 'newMoreRepairs', 'newSaferProposals', 'newLessIdleCpu', 'newPausedAgent'],
  },
  { version: '0.10.0', keys: ['newCauses', 'newStartRepairs', 'newJournalRules', 'newFreeSpace', 'newExplainCommand'] },
  {
    version: '0.9.1',
    keys: ['newQuorumAfterRemoval', 'newPlanValues', 'newEditAfterFailure', 'newReportedAddress', 'newArrowKeys'],
  },
  {
    version: '0.9.0',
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
  { version: '0.7.1', keys: ['newFreshQuorum', 'newPrivileges', 'newTakenVmid', 'newSshRemoval', 'newExports'] },
  { version: '0.7.0', keys: ['newDamagedBackups', 'newFormerBackups', 'newIgnoredFields', 'newGuards'] },
  { version: '0.6.0', keys: ['newGuestUpdates'] },
  { version: '0.5.0', keys: ['newBackups', 'newRestoreTests', 'newSchedules', 'newStorages'] },
  { version: '0.4.0', keys: ['newApi', 'newScriptChanges', 'newReasons'] },
  {
    version: '0.3.0',
    keys: ['newConsole', 'newEditInPlace', 'newAddresses', 'newSearch', 'newTerminal', 'newClusters'],
  },
  { version: '0.2.0', keys: ['newInstall', 'newOwnBackup', 'newResilience', 'newOwnGuest', 'newSooner'] },
  { version: '0.1.0', keys: ['newRevert', 'newSavePoints', 'newPackages', 'newFirstProblems', 'newTabs', 'newGoBack'] },
] as const
