import { form, page, plan, valueOf } from './builders.ts'

export const backUpNow = form('backup-now', 'guest-backup', { vmid: 'vmid' })
export const showJobs = page('show-jobs', 'backups')
export const editJob = page('edit-job', 'backups?edit={{job}}', 'backup-job-edit')
export const restoreBackup = page('restore-backup', 'guests/{{vmid}}/backups')
export const showReplication = page('show-replication', 'backups/replication')
export const replicateNow = plan('replicate-now', 'replication-run', (context) => ({
  id: valueOf(context, 'job'),
}))
