import type { NodeDisk } from '@steward/pve-format'
import { useMemo } from 'react'
import { NodeQueryBoundary, clusterAuditPermission } from '../../cluster/index.ts'
import { formatPercent, sizeQuantity } from '../../format/index.ts'
import { type T, useT } from '../../messages/index.ts'
import { Button, type Column, DataTable, QuantityText, UntrustedText, Section, StatusLabel } from '../../ui/index.ts'
import { isDiskFailing } from './disk-health.ts'
import type { NodeQueries } from './use-node-queries.ts'

export function DisksSection({ queries, node }: { queries: NodeQueries; node: string }) {
  const t = useT()
  const columns = useMemo(() => toColumns(t), [t])
  return (
    <Section label={t('node:disks')}>
      <NodeQueryBoundary query={queries.disks} right={clusterAuditPermission} node={node}>
        {(disks) =>
          disks.length === 0 ? (
            <p className="text-sm text-ink-2">{t('node:disksNone')}</p>
          ) : (
            <>
              <DataTable label={t('node:disks')} columns={columns} rows={disks} keyOf={({ devpath }) => devpath} />
              {queries.readSmart && (
                <div className="flex flex-wrap items-center gap-3 pt-2.5">
                  <Button busy={queries.isReadingSmart} onClick={queries.readSmart}>
                    {t('nodes:readSmart')}
                  </Button>
                  <p className="text-xs text-ink-3">{t('node:healthUnreadWhy')}</p>
                </div>
              )}
            </>
          )
        }
      </NodeQueryBoundary>
    </Section>
  )
}

const isUnread = ({ health }: NodeDisk) => health === undefined || /^unknown$/i.test(health)

function Health({ disk, t }: { disk: NodeDisk; t: T }) {
  if (isUnread(disk))
    return (
      <StatusLabel mark="unknown" tone="unknown">
        {t('node:healthUnread')}
      </StatusLabel>
    )
  const isFine = !isDiskFailing(disk.health)
  return (
    <StatusLabel mark={isFine ? 'ok' : 'critical'} tone={isFine ? 'plain' : 'critical'}>
      {t(isFine ? 'node:healthOk' : 'node:healthBad')}{' '}
      <span className="font-mono text-xs wrap-anywhere text-ink-3">
        <UntrustedText text={disk.health ?? ''} max={24} />
      </span>
    </StatusLabel>
  )
}

/** Shows an SSD's wear. PVE reports the remaining life, not the wear. */
function Wear({ disk, t }: { disk: NodeDisk; t: T }) {
  const left = typeof disk.wearout === 'number' ? disk.wearout : Number.NaN
  if (!Number.isFinite(left)) return <span className="text-ink-3">{isUnread(disk) ? '?' : t('node:wearNone')}</span>
  const said = t('node:wearLeft', { percent: formatPercent(Math.max(0, left) / 100) })
  if (left > 10) return said
  return (
    <StatusLabel mark={left <= 3 ? 'critical' : 'warn'} tone={left <= 3 ? 'critical' : 'warn'}>
      {said}
    </StatusLabel>
  )
}

const toColumns = (t: T): Column<NodeDisk>[] => [
  {
    id: 'disk',
    head: t('node:disk'),
    width: '18rem',
    cell: ({ devpath, model }) => (
      <>
        <UntrustedText text={devpath} max={40} mono />{' '}
        <span className="font-normal text-ink-2">
          {model !== undefined && model !== 'unknown' && <UntrustedText text={model} max={50} />}
        </span>
      </>
    ),
  },
  {
    id: 'health',
    head: t('node:health'),
    onPhone: 'beside',
    width: '12rem',
    cell: (disk) => <Health disk={disk} t={t} />,
  },
  { id: 'wear', head: t('node:wear'), onPhone: 'below', cell: (disk) => <Wear disk={disk} t={t} /> },
  {
    id: 'kind',
    head: t('node:kind'),
    onPhone: 'never',
    cell: ({ type }) =>
      type === undefined || type === 'unknown' ? '?' : <UntrustedText text={type.toUpperCase()} max={12} />,
  },
  {
    id: 'used',
    head: t('node:usedAs'),
    onPhone: 'never',
    cell: ({ used }) =>
      used === undefined ? <span className="text-ink-3">–</span> : <UntrustedText text={used} max={30} />,
  },
  {
    id: 'serial',
    head: t('node:serial'),
    from: 'lg',
    onPhone: 'never',
    cell: ({ serial }) =>
      serial === undefined || serial === 'unknown' ? (
        <span className="text-ink-3">?</span>
      ) : (
        <span className="font-mono text-xs wrap-anywhere text-ink-2">
          <UntrustedText text={serial} max={40} />
        </span>
      ),
  },
  {
    id: 'size',
    head: t('node:size'),
    onPhone: 'never',
    align: 'end',
    cell: ({ size }) => <QuantityText quantity={size === undefined ? null : sizeQuantity(size)} />,
  },
]
