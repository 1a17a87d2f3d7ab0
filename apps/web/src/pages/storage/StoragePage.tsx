import type { StorageRow } from '@steward/contracts'
import { capacityOf, usageRatio } from '@steward/pve-format'
import { Link, Navigate, useParams } from '@tanstack/react-router'
import { useMemo } from 'react'
import { StorageActions } from '../../actions/index.ts'
import { ClusterFrame, useClusterId, useOwnFindings, useStorages, whyUnknown } from '../../cluster/index.ts'
import { formatPercent, formatSize } from '../../format/index.ts'
import { HistorySection } from '../../history/index.ts'
import { type T, useT } from '../../messages/index.ts'
import { paths, storageTabs, tabsOfStorage, useAddress, useTab } from '../../routes/index.ts'
import {
  Crumbs,
  cx,
  Empty,
  FigureText,
  Icon,
  inSentence,
  Meter,
  meterFigure,
  ObjectHead,
  PageHead,
  PageTabs,
  Quote,
  Section,
  State,
  TabRows,
  toneText,
  Unknown,
} from '../../ui/index.ts'
import { OwnProblems } from '../findings/index.ts'
import { ContentSection } from './ContentSection.tsx'
import { StorageChart } from './StorageChart.tsx'
import { StorageSettings } from './StorageSettings.tsx'
import { StorageViews } from './StorageViews.tsx'
import { UploadSection } from './UploadSection.tsx'
import { contentWord, inContentOrder, kindWord } from './words.ts'

export function StoragePage() {
  const t = useT()
  const cluster = useClusterId()
  const { node = '', storage = '' } = useParams({ strict: false })
  const source = useStorages()
  const row = source.rows.find((one) => one.node === node && one.storage === storage)
  const views = useMemo(() => source.rows.filter((one) => one.storage === storage), [source.rows, storage])
  if (row) return <OneStorage key={row.id} row={row} views={views} />
  const said = t('storage:missing', { storage: inSentence(storage), node: inSentence(node) })
  return (
    <>
      <PageHead title={source.isLoading || source.error ? inSentence(storage) : said} />
      <ClusterFrame source={source}>
        <Empty
          title={said}
          action={
            <Link {...paths.storages(cluster)} className="link">
              {t('storage:toStorages')}
            </Link>
          }
        >
          {t('storage:missingWhy')}
        </Empty>
      </ClusterFrame>
    </>
  )
}

function OneStorage({ row, views }: { row: StorageRow; views: readonly StorageRow[] }) {
  const t = useT()
  const cluster = useClusterId()
  const tab = useTab(storageTabs)
  const { search } = useAddress()
  const fraction = usageRatio(row)
  const found = useOwnFindings().storage(row)
  const values = new Map([
    ['content', contentsOf(row, t)],
    ['options', kindWord(row.kind, t)],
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
          <OwnProblems rows={found} />
          <Fill row={row} fraction={fraction} />
          <TabRows tabs={tabs} />
          <StorageChart row={row} />
          <StorageViews row={row} views={views} />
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
  inContentOrder(content)
    .map((one) => contentWord(one, t))
    .join(t('comma'))

function Head({ row }: { row: StorageRow }) {
  const t = useT()
  const cluster = useClusterId()
  const kind = kindWord(row.kind, t)
  return (
    <>
      <Crumbs label={t('storage:title')}>
        <Link {...paths.storages(cluster)}>{t('storage:title')}</Link>
        <Icon name="right" size={12} />
        <Link {...paths.node(cluster, row.node)}>
          <Quote text={row.node} max={63} />
        </Link>
        <Icon name="right" size={12} />
        <Quote text={row.storage} max={63} />
      </Crumbs>
      <ObjectHead
        name={row.storage}
        state={
          row.unknown === null ? (
            <State mark="run">{t('storage:isAvailable')}</State>
          ) : (
            <Unknown why={`${t('facts:storageUnknown')}: ${whyUnknown(row.unknown, t)}`} />
          )
        }
        actions={<StorageActions storage={row} />}
        values={[
          {
            label: t('storage:kind'),
            value: row.shared
              ? t('storage:headShared', { kind })
              : t('storage:headLocal', { kind, node: inSentence(row.node) }),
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
  const { tone, mark } = useOwnFindings().meter('storage', fraction)
  const t = useT()
  const { used, free } = row
  const max = capacityOf(row)
  const reserved = (row.max ?? 0) - (max ?? 0)
  return (
    <Section label={t('storage:now')}>
      <div
        className={cx(
          'grid grid-cols-[auto_minmax(min(14rem,60vw),32rem)] items-center justify-start gap-6 max-sm:gap-4',
          row.unknown !== null && 'text-ink-3',
        )}
      >
        <p className={cx('text-3xl leading-[1.1] tracking-[-0.03em]', tone && toneText[tone])}>
          <FigureText quantity={fraction === null ? null : meterFigure(fraction, free === null)} />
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
            <Unknown why={whyUnknown(row.unknown ?? 'not-read-yet', t)} />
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
