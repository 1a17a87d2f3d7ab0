import type { ReactNode } from 'react'
import { useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { type BackupTab, backupTabs, tabsOfBackups, useTab } from '../../routes/index.ts'
import { BackupTokenSection } from '../../runs/index.ts'
import { PageTabs } from '../../ui/index.ts'
import { ResourceHead, ResourceLists } from '../resources/index.ts'
import { RestoreTests } from '../restore-tests/index.ts'
import { BackupsHead } from './BackupsHead.tsx'
import { BackupsTable } from './BackupsTable.tsx'
import { RemovedGuests } from './RemovedGuests.tsx'
import { useBackupHistory } from './use-backup-history.ts'

const tabContents: Readonly<Record<BackupTab, () => ReactNode>> = {
  jobs: BackupsTable,
  removed: RemovedGuests,
  tests: RestoreTests,
  replication: () => <ResourceLists page="backups/replication" />,
}

export function BackupsPage() {
  const t = useT()
  const cluster = useClusterId()
  const tab = useTab(backupTabs)
  const Content = tabContents[tab]
  const { history } = useBackupHistory()
  const tabs = tabsOfBackups(t, cluster).map((candidate) =>
    candidate.key === 'removed' ? { ...candidate, count: history?.removed.length } : candidate,
  )
  return (
    <>
      {tab === 'replication' ? (
        <ResourceHead kind={tab} page={t('shell:backups')} />
      ) : (
        <BackupsHead history={history} />
      )}
      <PageTabs tabs={tabs} current={tab} />
      <Content />
      {tab === 'jobs' && history && <BackupTokenSection />}
    </>
  )
}
