import type { StorageRow } from '@steward/contracts'
import { usableCapacityOf, usageRatio } from '@steward/pve-format'
import { reportsNoSize } from '@steward/verdicts'
import { Link, Navigate, useParams } from '@tanstack/react-router'
import { useMemo } from 'react'
import { StorageActions } from '../../actions/index.ts'
import {
  ClusterFrame,
  useClusterId,
  useFindingsBySubject,
  useStorages,
  unknownReasonLabel,
} from '../../cluster/index.ts'
import { formatPercent, formatSize } from '../../format/index.ts'
import { HistorySection } from '../../history/index.ts'
import { type T, useT } from '../../messages/index.ts'
import { paths, storageTabs, tabsOfStorage, useUrlSearch, useTab } from '../../routes/index.ts'
import {
  Crumbs,
  cx,
  EmptyState,
  Icon,
  sanitizeInlineName,
  ObjectHead,
  PageHead,
  PageTabs,
  UntrustedText,
  StatusLabel,
  UnknownValue,
} from '../../ui/index.ts'
import { ContentSection } from './ContentSection.tsx'
import { contentTypeLabel, sortContentTypes, storageStateLabel, storageTypeLabel } from './labels.ts'
import { StorageSettings } from './StorageSettings.tsx'
import { StorageState } from './StorageState.tsx'
import { StorageSummary } from './StorageSummary.tsx'
import { UploadSection } from './UploadSection.tsx'

export function StoragePage() {
  const t = useT()
  const cluster = useClusterId()
  const { node = '', storage = '' } = useParams({ strict: false })
  const source = useStorages()
  const row = source.rows.find((other) => other.node === node && other.storage === storage)
  const views = useMemo(() => source.rows.filter((other) => other.storage === storage), [source.rows, storage])
  if (row) return <OneStorage key={row.id} row={row} views={views} />
  const said = t('storage:missing', { storage: sanitizeInlineName(storage), node: sanitizeInlineName(node) })
  return (
    <>
      <PageHead title={source.isLoading || source.error ? sanitizeInlineName(storage) : said} />
      <ClusterFrame source={source}>
        <EmptyState
          title={said}
          action={
            <Link {...paths.storages(cluster)} className="link">
              {t('storage:toStorages')}
            </Link>
          }
        >
          {t('storage:missingWhy')}
        </EmptyState>
      </ClusterFrame>
    </>
  )
}

function OneStorage({ row, views }: { row: StorageRow; views: readonly StorageRow[] }) {
  const t = useT()
  const cluster = useClusterId()
  const tab = useTab(storageTabs)
  const { search } = useUrlSearch()
  const values = new Map([
    ['content', contentsOf(row, t)],
    ['options', storageTypeLabel(row.kind, t)],
  ])
  const tabs = tabsOfStorage(t, cluster, row).map((candidate) => ({ ...candidate, value: values.get(candidate.key) }))
  // Links from before the tabs filter the content at the storage's own address.
  if (tab === 'summary' && (search.q ?? search.content ?? search.guest) !== undefined)
    return <Navigate {...paths.storage(cluster, row.node, row.storage, 'content')} search={search} replace />
  return (
    <>
      <Head row={row} />
      <PageTabs tabs={tabs} current={tab} hasRows />
      {tab === 'summary' && <StorageSummary row={row} views={views} tabs={tabs} />}
      {tab === 'content' && (
        <>
          {search.do === 'upload' && <UploadSection row={row} />}
          <ContentSection row={row} />
        </>
      )}
      {tab === 'options' && <StorageSettings row={row} />}
      {tab === 'activity' && <HistorySection kind="storage" id={row.id} />}
    </>
  )
}

const contentsOf = ({ content }: StorageRow, t: T): string =>
  sortContentTypes(content)
    .map((type) => contentTypeLabel(type, t))
    .join(t('comma'))

function Head({ row }: { row: StorageRow }) {
  const t = useT()
  const cluster = useClusterId()
  const kind = storageTypeLabel(row.kind, t)
  const fraction = row.unknown === null && !row.fault ? usageRatio(row) : null
  const { tone } = useFindingsBySubject().meter('storage', fraction)
  return (
    <>
      <Crumbs label={t('storage:title')}>
        <Link {...paths.storages(cluster)}>{t('storage:title')}</Link>
        <Icon name="right" size={12} />
        <Link {...paths.node(cluster, row.node)}>
          <UntrustedText text={row.node} max={63} />
        </Link>
        <Icon name="right" size={12} />
        <UntrustedText text={row.storage} max={63} />
      </Crumbs>
      <ObjectHead
        name={row.storage}
        state={
          tone && fraction !== null ? (
            <StatusLabel mark={tone} tone={tone}>
              {t('space:full', { percent: formatPercent(fraction) })}
            </StatusLabel>
          ) : (
            <StorageState row={row} />
          )
        }
        actions={<StorageActions storage={row} />}
        values={[
          { label: t('storage:chartUsed'), value: <Usage row={row} />, onPhone: true },
          {
            label: t('storage:kind'),
            value: row.shared
              ? t('storage:headShared', { kind })
              : t('storage:headLocal', { kind, node: sanitizeInlineName(row.node) }),
            onPhone: true,
          },
          { label: t('storage:content'), value: contentsOf(row, t) },
        ]}
      />
    </>
  )
}

function Usage({ row }: { row: StorageRow }) {
  const t = useT()
  const { used, free } = row
  const max = usableCapacityOf(row)
  if (reportsNoSize(row)) return <UnknownValue why={t('storage:noSize')} />
  if (used === null || max === null)
    return (
      <UnknownValue why={row.unknown === null ? unknownReasonLabel('not-read-yet', t) : storageStateLabel(row, t)} />
    )
  const reserved = (row.max ?? 0) - max
  return (
    <span className={cx(row.unknown !== null && 'text-ink-3')}>
      {t(free === null ? 'storage:usedOfAtMost' : 'storage:usedOf', { used: formatSize(used), max: formatSize(max) })}
      {reserved > max / 100 && (
        <span className="text-sm text-ink-3 max-sm:hidden">
          {' '}
          · {t('storage:reserved', { size: formatSize(reserved) })}
        </span>
      )}
    </span>
  )
}
