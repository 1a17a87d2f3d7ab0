export type { Verdict } from './verdict.ts'
export { backupVerdict, isDamagedBackup } from './backup.ts'
export { jobVerdict, type JobResult, type JobVerdict } from './job.ts'
export { guestVerdict, type GuestDownReason, type GuestFacts, type GuestVerdict } from './guest.ts'
