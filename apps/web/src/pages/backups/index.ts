export { BackupMenu } from './BackupMenu.tsx'
export { jobNameOf, scheduleText } from './jobs/job-text.ts'
export { useBackupHistory } from './use-backup-history.ts'
export { useRestoreLinks } from './use-restore-links.ts'
