import type { ReactNode } from 'react'
import { useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { type BackupTab, backupTabs, paths, tabsOfBackups, useTab } from '../../routes/index.ts'
import { useOfferedRunbooks } from '../../runs/index.ts'
import { ButtonLink, PageHead, PageTabs } from '../../ui/index.ts'
import { JobList } from './JobList.tsx'
import { ReplicationList } from '../replication/index.ts'

const tabContents: Readonly<Record<BackupTab, () => ReactNode>> = {
  jobs: JobList,
  replication: ReplicationList,
}

export function BackupsPage() {
  const t = useT()
  const cluster = useClusterId()
  const tab = useTab(backupTabs)
  const Content = tabContents[tab]
  const mayCreate = useOfferedRunbooks().has('backup-job-create')
  return (
    <>
      <PageHead
        title={t('shell:backups')}
        aside={
          mayCreate && (
            <ButtonLink icon="plus" {...paths.askRun(cluster, { runbook: 'backup-job-create' })}>
              {t('actions:create-backup-job')}
            </ButtonLink>
          )
        }
      />
      <PageTabs tabs={tabsOfBackups(t, cluster)} current={tab} />
      <Content />
    </>
  )
}
