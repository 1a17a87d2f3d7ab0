import type { StorageRow } from '@steward/contracts'
import { storageVerdict } from '@steward/verdicts'
import { Link } from '@tanstack/react-router'
import { type FindingsBySubject, unknownReasonLabel, useSummary } from '../../cluster/index.ts'
import { formatSize } from '../../format/index.ts'
import { type T, useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { type Column, sanitizeInlineName, MeterWithPercent, UntrustedText, UnknownValue } from '../../ui/index.ts'
import { FindingMark } from '../findings/index.ts'
import { contentTypeLabel, isOnDegradedPool, sortContentTypes, storageStateLabel, storageTypeLabel } from './labels.ts'
import { failedViewOf, lacksOnlySize, isSortable, type StorageLine } from './lines.ts'
import { StorageState } from './StorageState.tsx'

const sorted = () => null

export function storageColumns(t: T, cluster: string, findings: FindingsBySubject): Column<StorageLine>[] {
  const columns: Column<StorageLine>[] = [
    {
      id: 'storage',
      head: t('storage:storage'),
      width: '9rem',
      cell: ({ storage, node, shared }) => (
        <>
          <Link {...paths.storage(cluster, node, storage)}>
            <UntrustedText text={storage} max={63} />
          </Link>
          <FindingMark rows={findings.storage({ storage, node, shared })} />
          {!shared && (
            <small className="block text-xs leading-[1.35] text-ink-3 font-normal">
              {t('storage:onNode', { node: sanitizeInlineName(node) })}
            </small>
          )}
        </>
      ),
    },
    {
      id: 'kind',
      head: t('storage:kind'),
      onPhone: 'beside',
      width: '7rem',
      cell: ({ kind }) => <span className="text-ink-2">{storageTypeLabel(kind, t)}</span>,
    },
    {
      id: 'filled',
      head: t('storage:filled'),
      onPhone: 'below',
      width: '13rem',
      cell: ({ fraction, isExact, storage }) => (
        <MeterWithPercent
          {...findings.meter('storage', fraction)}
          isMinimum={!isExact}
          label={t('overview:filledOf', { storage: sanitizeInlineName(storage) })}
        />
      ),
    },
    {
      id: 'used',
      head: t('storage:used'),
      onPhone: 'below',
      width: '9.5rem',
      cell: (line) => <Used line={line} />,
    },
    {
      id: 'left',
      width: '10rem',
      head: t('storage:timeLeft'),
      onPhone: 'below',
      cell: (line) => <TimeLeft line={line} />,
    },
    {
      id: 'content',
      from: 'lg',
      head: t('storage:content'),
      onPhone: 'never',
      cell: ({ content }) =>
        content.length === 0 ? (
          <span className="text-ink-3">{t('storage:holdsNothing')}</span>
        ) : (
          <span className="text-ink-2">
            {sortContentTypes(content)
              .map((type) => contentTypeLabel(type, t))
              .join(', ')}
          </span>
        ),
    },
    {
      id: 'seen',
      width: '9rem',
      head: t('storage:seenBy'),
      onPhone: 'never',
      cell: ({ views, shared }) => (shared ? <SeenBy views={views} /> : <span className="text-ink-3">–</span>),
    },
  ]
  return columns.map((column) => (isSortable(column.id) ? { ...column, sortBy: sorted } : column))
}

function Used({ line: { used, max, reserved, isExact, unknown, views } }: { line: StorageLine }) {
  const t = useT()
  const failed = failedViewOf(views)
  if (failed) return <StorageState row={failed} />
  const degraded = views.find(isOnDegradedPool)
  if (lacksOnlySize(views)) return <UnknownValue why={t('storage:noSize')} />
  if (unknown !== null && (used === null || max === null)) return <UnknownValue why={unknownReasonLabel(unknown, t)} />
  return (
    <>
      {used === null ? '?' : formatSize(used)}{' '}
      <span className="text-ink-3">
        {t(isExact ? 'of' : 'ofAtMost')} {max === null ? '?' : formatSize(max)}
      </span>
      {degraded && (
        <div>
          <StorageState row={degraded} />
        </div>
      )}
      {/* More than the usual 5 % for root: without a word, the size would seem to contradict PVE's. */}
      {max !== null && reserved > max / 10 && (
        <small className="block text-xs leading-[1.35] text-ink-3">
          {t('storage:reserved', { size: formatSize(reserved) })}
        </small>
      )}
      {unknown !== null && (
        <small className="block text-xs leading-[1.35]">
          {t('storage:lastKnown', { why: unknownReasonLabel(unknown, t) })}
        </small>
      )}
    </>
  )
}

function TimeLeft({ line: { views } }: { line: StorageLine }) {
  const t = useT()
  const days = useSummary().summary?.forecasts.find(({ id }) => views.some((view) => view.id === id))?.days
  // The trend of a month does not know yet what has filled it today.
  const isNearlyFull = views.some(({ used, max }) => used !== null && max !== null && used > max * 0.9)
  if (days === undefined || (days > 365 && isNearlyFull))
    return <span className="text-ink-3 max-sm:hidden">{t('storage:noForecast')}</span>
  return (
    <span className="whitespace-nowrap">
      {days > 365 ? t('storage:lastsAYear') : t('guestSettings:fullIn', { count: Math.max(1, Math.round(days)) })}
    </span>
  )
}

/** Which nodes do not see a shared storage, and why. */
function SeenBy({ views }: { views: readonly StorageRow[] }) {
  const t = useT()
  const lost = views.filter((view) => storageVerdict(view).state !== 'usable')
  if (lost.length === 0)
    return <span className="whitespace-nowrap text-ink-2">{t('storage:seenAll', { count: views.length })}</span>
  return (
    <span>
      {t('storage:seenSome', { seen: views.length - lost.length, all: views.length })}
      {lost.slice(0, 3).map((view) => (
        <small key={view.node} className="block text-xs leading-[1.35] text-ink-3">
          {sanitizeInlineName(view.node)}: {storageStateLabel(view, t)}
        </small>
      ))}
    </span>
  )
}
