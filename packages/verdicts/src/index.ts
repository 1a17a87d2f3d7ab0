export type { Verdict } from './verdict.ts'
export { backupVerdict, isDamagedBackup } from './backup.ts'
export { jobVerdict, type JobResult, type JobVerdict } from './job.ts'
