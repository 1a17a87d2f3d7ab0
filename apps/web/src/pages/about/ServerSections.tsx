import type { AboutInfo } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { apiQuery, useNow } from '../../api/index.ts'
import { formatDuration, formatPercent, formatSize } from '../../format/index.ts'
import { useLocale, useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { ButtonLink, KeyValues, Section } from '../../ui/index.ts'
import { ReleaseSection } from './ReleaseSection.tsx'
import { UpdateSection } from './UpdateSection.tsx'

/** The sections of the About page for Steward's administrators. */
export function ServerSections() {
  const { data } = useQuery({ ...apiQuery('readAbout'), refetchInterval: 10_000 })
  if (!data) return null
  return (
    <>
      <UpdateSection info={data} />
      <Server info={data} />
      <ReleaseSection news={data.releases} />
      <BackupLink />
    </>
  )
}

function Server({ info }: { info: AboutInfo }) {
  const { t, locale } = useLocale()
  const now = useNow()
  const { startedAt, cpu, memoryBytes, databaseBytes, freeBytes, dataDir, node } = info
  const size = { size: formatSize(databaseBytes), free: formatSize(freeBytes), path: dataDir }
  return (
    <Section label={t('about:server')}>
      <KeyValues
        rows={[
          { label: t('about:running'), value: formatDuration(now - startedAt, locale) },
          { label: t('about:cpu'), value: t('about:cpuOf', { percent: formatPercent(cpu) }) },
          { label: t('about:memory'), value: formatSize(memoryBytes) },
          { label: t('about:database'), value: t('about:databaseOf', size) },
          { label: t('about:node'), value: node },
        ]}
      />
    </Section>
  )
}

function BackupLink() {
  const t = useT()
  return (
    <Section label={t('ownData:title')}>
      <ButtonLink {...paths.ownBackup()}>{t('ownData:title')}</ButtonLink>
    </Section>
  )
}
