import type { StorageRow } from '@steward/contracts'
import type { StorageVolume } from '@steward/pve-format'
import { useQuery } from '@tanstack/react-query'
import { useMemo, useState } from 'react'
import { pveQuery } from '../../api/index.ts'
import { NodeQueryBoundary, useClusterId, useGuests, storageAuditPermission } from '../../cluster/index.ts'
import { formatClock } from '../../format/index.ts'
import { useT } from '../../messages/index.ts'
import { Button, sanitizeInlineName, Notice, Section } from '../../ui/index.ts'
import { volumeOwnerOf } from './content.ts'
import { ContentTable } from './ContentTable.tsx'
import { GuestTotals } from './GuestTotals.tsx'
import { storageStateLabel } from './labels.ts'

/**
 * On a share that does not respond, the call hangs and holds a worker of the node. So such a storage is read on
 * request.
 */
export function ContentSection({ row }: { row: StorageRow }) {
  const t = useT()
  const cluster = useClusterId()
  const [isRequested, setIsRequested] = useState(row.unknown === null)
  const query = useQuery({
    ...pveQuery(cluster, 'storageContent', { node: row.node, storage: row.storage }),
    enabled: isRequested,
    staleTime: Infinity,
    retry: false,
  })
  const node = sanitizeInlineName(row.node)
  if (!isRequested && !query.data)
    return (
      <Section label={t('storage:contents')} small={t('storage:contentsSmall', { node })}>
        <div className="grid content-start gap-4">
          <p className="text-sm text-ink-2 max-w-[68ch]">{t('storage:askWhy')}</p>
          {row.unknown !== null && (
            <Notice tone="warn">{t('storage:askUnknown', { why: storageStateLabel(row, t) })}</Notice>
          )}
          <div className="flex flex-wrap items-center gap-2">
            <Button onClick={() => setIsRequested(true)}>{t('storage:ask')}</Button>
          </div>
        </div>
      </Section>
    )
  return (
    <>
      <Section label={t('storage:contents')} small={t('storage:contentsSmall', { node })}>
        <NodeQueryBoundary
          query={query}
          right={storageAuditPermission(row.storage)}
          node={node}
          what={t('storage:reading')}
        >
          {(volumes, { readAt }) => (
            <>
              <p className="text-sm text-ink-2 flex flex-wrap items-center gap-2 mb-3">
                <span>{t('storage:readAt', { time: formatClock(readAt, true) })}</span>
                <Button
                  size="small"
                  variant="quiet"
                  icon="restart"
                  busy={query.isFetching}
                  onClick={() => void query.refetch()}
                >
                  {t('storage:readAgain')}
                </Button>
              </p>
              <Volumes row={row} volumes={volumes} />
            </>
          )}
        </NodeQueryBoundary>
      </Section>
      {query.data && <GuestTotals volumes={query.data.data} />}
    </>
  )
}

function Volumes({ row, volumes }: { row: StorageRow; volumes: readonly StorageVolume[] }) {
  const t = useT()
  const guests = useGuests()
  // Only a complete list of guests shows that one is missing.
  const known = guests.isLoading || guests.error || guests.readAt === null ? null : guests.rows
  const place = useMemo(() => ({ node: row.node, shared: row.shared, guests: known }), [row.node, row.shared, known])
  const orphans = useMemo(
    () =>
      volumes.filter((volume) => volume.content !== 'backup' && volumeOwnerOf(volume, place).kind === 'orphan').length,
    [volumes, place],
  )
  if (volumes.length === 0) return <p className="text-sm text-ink-2">{t('storage:empty')}</p>
  return (
    <div className="grid content-start gap-4">
      {orphans > 0 && <Notice>{t('storage:orphansNote', { count: orphans })}</Notice>}
      <ContentTable volumes={volumes} place={place} />
    </div>
  )
}
