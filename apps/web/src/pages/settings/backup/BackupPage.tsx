import { useQuery } from '@tanstack/react-query'
import { apiQuery } from '../../../api/index.ts'
import { QueryBoundary } from '../../../cluster/index.ts'
import { useT } from '../../../messages/index.ts'
import { PageHead } from '../../../ui/index.ts'
import { SettingsCrumbs } from '../SettingsCrumbs.tsx'
import { LostSecretsSection, PausedEmbedsSection, RollbackSection } from './DataNotices.tsx'
import { DownloadSection } from './DownloadSection.tsx'
import { HistoryLimitSection } from './HistoryLimitSection.tsx'
import { NightlySection } from './NightlySection.tsx'
import { ShareGuide } from './ShareGuide.tsx'
import { RestoreSection } from './RestoreSection.tsx'

/** Steward's backups of itself, and what is left to do after its data or its key was lost. */
export function BackupPage() {
  const t = useT()
  const query = useQuery({ ...apiQuery('readOwnData'), refetchInterval: 60_000 })
  return (
    <>
      <SettingsCrumbs />
      <PageHead title={t('ownData:title')} lead={t('ownData:lead')} />
      <QueryBoundary query={query} rows={6} keepsContent>
        {(data) => (
          <>
            {data.rollback && <RollbackSection rollback={data.rollback} />}
            {data.pausedEmbeds.length > 0 && <PausedEmbedsSection embeds={data.pausedEmbeds} />}
            {data.lostSecrets.length > 0 && <LostSecretsSection secrets={data.lostSecrets} />}
            <NightlySection nightly={data.nightly} />
            <ShareGuide />
            <DownloadSection />
            <RestoreSection restore={data.restore} />
            <HistoryLimitSection />
          </>
        )}
      </QueryBoundary>
    </>
  )
}
