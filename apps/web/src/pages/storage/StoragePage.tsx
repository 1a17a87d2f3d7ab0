import type { StorageRow } from '@steward/contracts'
import { usableCapacityOf, usageRatio } from '@steward/pve-format'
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
  QuantityText,
  Icon,
  sanitizeInlineName,
  Meter,
  meterQuantity,
  ObjectHead,
  PageHead,
  PageTabs,
  UntrustedText,
  Section,
  TabRows,
  toneTextClasses,
  UnknownValue,
} from '../../ui/index.ts'
import { ObjectProblems } from '../findings/index.ts'
import { ContentSection } from './ContentSection.tsx'
import { contentTypeLabel, sortContentTypes, storageStateLabel, storageTypeLabel } from './labels.ts'
import { StorageChart } from './StorageChart.tsx'
import { StorageSettings } from './StorageSettings.tsx'
import { StorageState } from './StorageState.tsx'
import { StorageStatusByNode } from './StorageStatusByNode.tsx'
import { UploadSection } from './UploadSection.tsx'

export function StoragePage() {
  const t = useT()
  const cluster = useClusterId()
  const { node = '', storage = '' } = useParams({ strict: false })
  const source = useStorages()
  const row = source.rows.find((one) => one.node === node && one.storage === storage)
  const views = useMemo(() => source.rows.filter((one) => one.storage === storage), [source.rows, storage])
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
  const fraction = usageRatio(row)
  const found = useFindingsBySubject().storage(row)
  const values = new Map([
    ['content', contentsOf(row, t)],
    ['options', storageTypeLabel(row.kind, t)],
  ])
  const tabs = tabsOfStorage(t, cluster, row).map((one) => ({ ...one, value: values.get(one.key) }))
  // Links from before the tabs filter the content at the storage's own address.
  if (tab === 'summary' && (search.q ?? search.content ?? search.guest) !== undefined)
    return <Navigate {...paths.storage(cluster, row.node, row.storage, 'content')} search={search} replace />
  return (
    <>
      <Head row={row} />
      <PageTabs tabs={tabs} current={tab} hasRows />
      {tab === 'summary' && (
        <>
          <ObjectProblems rows={found} />
          <Fill row={row} fraction={fraction} />
          <TabRows tabs={tabs} />
          <StorageChart row={row} />
          <StorageStatusByNode row={row} views={views} />
        </>
      )}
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
    .map((one) => contentTypeLabel(one, t))
    .join(t('comma'))

function Head({ row }: { row: StorageRow }) {
  const t = useT()
  const cluster = useClusterId()
  const kind = storageTypeLabel(row.kind, t)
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
        state={<StorageState row={row} />}
        actions={<StorageActions storage={row} />}
        values={[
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

type FillProps = { row: StorageRow; fraction: number | null }

function Fill({ row, fraction }: FillProps) {
  const { tone, mark } = useFindingsBySubject().meter('storage', fraction)
  const t = useT()
  const { used, free } = row
  const max = usableCapacityOf(row)
  const reserved = (row.max ?? 0) - (max ?? 0)
  return (
    <Section label={t('storage:now')}>
      <div
        className={cx(
          'grid grid-cols-[auto_minmax(min(14rem,60vw),32rem)] items-center justify-start gap-6 max-sm:gap-4',
          row.unknown !== null && 'text-ink-3',
        )}
      >
        <p className={cx('text-3xl leading-[1.1] tracking-[-0.03em]', tone && toneTextClasses[tone])}>
          <QuantityText quantity={fraction === null ? null : meterQuantity(fraction, free === null)} />
        </p>
        <div className="grid content-start gap-2">
          <Meter fraction={fraction} isMinimum={free === null} tone={tone} mark={mark} label={t('storage:filled')} />
          {used !== null && max !== null ? (
            <p className="text-sm">
              {t(row.free === null ? 'storage:usedOfAtMost' : 'storage:usedOf', {
                used: formatSize(used),
                max: formatSize(max),
              })}
              {free !== null && <> · {t('storage:free', { free: formatSize(free) })}</>}
              {reserved > (row.max ?? 0) / 100 && <> · {t('storage:reserved', { size: formatSize(reserved) })}</>}
            </p>
          ) : (
            <UnknownValue
              why={row.unknown === null ? unknownReasonLabel('not-read-yet', t) : storageStateLabel(row, t)}
            />
          )}
          {tone && fraction !== null && (
            <p className="text-sm text-warn" title={formatPercent(fraction)}>
              {t('storage:fullWarn')}
            </p>
          )}
        </div>
      </div>
    </Section>
  )
}
