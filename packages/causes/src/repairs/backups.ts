import { form, page, plan, valueOf } from './builders.ts'

export const backUpNow = form(['Backup now', '立即备份'], 'guest-backup', { vmid: 'vmid' })
export const showJobs = page(['Show jobs', '查看作业'], 'backups')
export const editJob = page(['Edit job', '编辑作业'], 'backups?edit={{job}}', 'backup-job-edit')
export const restoreBackup = page(['Restore a backup', '从备份还原'], 'guests/{{vmid}}/backups')
export const showReplication = page(['Show replication', '查看复制'], 'backups/replication')
export const replicateNow = plan(['Replicate now', '立即复制'], 'replication-run', (context) => ({
  id: valueOf(context, 'job'),
}))
