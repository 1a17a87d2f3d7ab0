import { versionKinds, type SettingsVersions, type VersionKind } from '@steward/contracts'
import { useParams } from '@tanstack/react-router'
import { apiQuery, useNow } from '../../api/index.ts'
import { useClusterId, QueryBoundary } from '../../cluster/index.ts'
import { formatDateTime } from '../../format/index.ts'
import { loadVersionStrings, useLocale, useT } from '../../messages/index.ts'
import { useUrlSearch } from '../../routes/index.ts'
import { NotFoundPage } from '../../shell/index.ts'
import {
  EmptyState,
  sanitizeInlineName,
  WithLazyStrings,
  Loading,
  PageHead,
  Section,
  Segmented,
  StatusLabel,
} from '../../ui/index.ts'
import { useFreshVersionsQuery, useVersionedObjectLabels } from '../../versions/index.ts'
import { ChangeEntries } from './ChangeEntries.tsx'
import { VersionComparison } from './VersionComparison.tsx'
import { hasPage, VersionsCrumbs } from './VersionsCrumbs.tsx'

const subjects = ['node', ...versionKinds] as const
type Subject = (typeof subjects)[number]
const nodeParts = ['network', 'packages'] as const

/** The changed settings of one object, and their former values. */
export function VersionsPage() {
  const given = useParams({ strict: false }).of
  const of = subjects.find((subject) => subject === given)
  const { id } = useUrlSearch().search
  if (of === undefined || id === undefined) return <NotFoundPage />
  return (
    <WithLazyStrings load={loadVersionStrings} fallback={<Loading rows={6} />}>
      <Loaded key={`${of} ${id}`} of={of} id={id} />
    </WithLazyStrings>
  )
}

function Loaded({ of, id }: { of: Subject; id: string }) {
  const { t, locale } = useLocale()
  const cluster = useClusterId()
  const now = useNow()
  const { search, change } = useUrlSearch()
  const part = nodeParts.find((candidate) => candidate === search.part) ?? 'network'
  const kind = of === 'node' ? part : of
  const found = useFreshVersionsQuery(
    (fresh) => apiQuery('readVersions', { params: { cluster, kind }, query: { id, ...fresh } }),
    10_000,
  )
  const named = useVersionedObjectLabels().nameOf({ kind, subject: id })
  const name = of === 'node' || of === 'storage' ? sanitizeInlineName(id, 63) : named
  return (
    <>
      <VersionsCrumbs of={of} id={id} name={name} />
      <PageHead
        title={hasPage(of) ? t('versions:of', { name }) : name}
        lead={
          found.data &&
          (found.isReading ? (
            <StatusLabel mark="busy">{t('versions:reading')}</StatusLabel>
          ) : (
            t('versions:since', { time: formatDateTime(found.data.since, locale, now) })
          ))
        }
        aside={
          of === 'node' && (
            <Segmented
              label={t('versions:part')}
              value={part}
              options={nodeParts.map((value) => ({ value, label: t(`versions:${value}`) }))}
              onChange={(next) => change({ part: next, older: undefined, newer: undefined })}
            />
          )
        }
      />
      <QueryBoundary
        query={{ ...found, data: found.data === null && found.isReading ? undefined : found.data }}
        rows={6}
      >
        {(data) =>
          data === null ? (
            <EmptyState title={t('versions:notRead')}>{t('versions:notReadWhy')}</EmptyState>
          ) : (
            <Shown found={data} kind={kind} id={id} />
          )
        }
      </QueryBoundary>
    </>
  )
}

function Shown({ found, kind, id }: { found: SettingsVersions; kind: VersionKind; id: string }) {
  const t = useT()
  return (
    <>
      <Section label={t('versions:changes')} small={t('versions:small')}>
        {found.versions.length === 0 ? (
          <p className="text-sm text-ink-2">{t('versions:none')}</p>
        ) : (
          <ChangeEntries found={found} kind={kind} id={id} />
        )}
      </Section>
      {found.versions.length > 0 && <VersionComparison found={found} kind={kind} />}
    </>
  )
}
