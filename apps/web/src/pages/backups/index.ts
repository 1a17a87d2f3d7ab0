export { BackupMenu } from './BackupMenu.tsx'
export { jobNameOf, scheduleText } from './jobs/job-text.ts'
export { useBackupHistory } from './use-backup-history.ts'
