export type { Verdict } from './verdict.ts'
export { backupVerdict, isOnBackupServer, isRestorable, type BackupFault } from './backup.ts'
export { jobVerdict, type JobResult, type JobTarget, type JobVerdict } from './job.ts'
export {
  guestStartVerdict,
  guestVerdict,
  hasCrashed,
  type GuestDownReason,
  type GuestFacts,
  type GuestVerdict,
} from './guest.ts'
export { decidingTest, isConclusive } from './restore-test.ts'
export {
  acceptsData,
  dependentStoragesOf,
  hasStorageFailed,
  isStorageActive,
  isStorageMeasured,
  reportsNoSize,
  storageVerdict,
  type DependentStorage,
  type StorageFacts,
} from './storage.ts'
export {
  acceptsGuests,
  expectedAbsenceSec,
  mayStillRun,
  nodeVerdict,
  reachOf,
  type NodeFacts,
  type NodeReach,
} from './node.ts'
export { armedNodes, hasArmedWatchdog, isHaDisarmed, nodesResetWithout, resetWithinSec } from './fencing.ts'
export { diskAccessOn } from './disk-access.ts'
export {
  causeOfIncident,
  guestOutcomesOf,
  incidentLineOf,
  hasIncidentEnded,
  isAwaited,
  pastParamsOf,
  type GuestOutcome,
} from './incident.ts'
export { isRehearsing } from './ups.ts'
