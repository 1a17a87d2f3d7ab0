import type { BackupHistory } from '@steward/contracts'
import { useNow } from '../../api/index.ts'
import { useClusterId, useFindings } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { useOfferedRunbooks } from '../../runs/index.ts'
import { ButtonLink, PageHead } from '../../ui/index.ts'
import { backupHeadline } from './headline.ts'
import { useBackupGroups } from './use-backup-groups.ts'

export function BackupsHead({ history }: { history: BackupHistory | undefined }) {
  const t = useT()
  const cluster = useClusterId()
  const now = useNow()
  const offered = useOfferedRunbooks()
  const rows = useBackupGroups(history)?.flatMap((group) => group.rows)
  const old = useFindings().rows.filter(({ rule, state }) => rule === 'guest-backup-old' && state !== 'resolved')
  const tooOld = new Set(old.map(({ subject }) => subject.id))
  const headline = history && rows && backupHeadline(t, { jobs: history.jobs, rows, tooOld, now })
  return (
    <>
      <p className="text-sm text-ink-3">{t('shell:backups')}</p>
      <PageHead
        title={t('shell:backups')}
        lead={<p className="min-h-lh wrap-anywhere">{headline?.lead}</p>}
        aside={
          <div className="flex flex-wrap gap-2">
            {offered.has('backup-job-create') && (
              <ButtonLink icon="plus" {...paths.askRun(cluster, { runbook: 'backup-job-create' })}>
                {t('actions:create-backup-job')}
              </ButtonLink>
            )}
            {history?.jobs?.length === 0 && offered.has('backup-job-create') && (
              <ButtonLink variant="primary" {...paths.firstBackup(cluster)}>
                {t('actions:first-backup')}
              </ButtonLink>
            )}
            {offered.has('backup-prune') && (
              <ButtonLink {...paths.askRun(cluster, { runbook: 'backup-prune' })}>{t('backups:prune')}</ButtonLink>
            )}
          </div>
        }
      >
        {headline?.title}
      </PageHead>
    </>
  )
}
