import type { StorageRow } from '@steward/contracts'
import { usableCapacityOf, usageRatio } from '@steward/pve-format'
import { Link } from '@tanstack/react-router'
import { useMemo } from 'react'
import { type FindingsBySubject, useClusterId, useFindingsBySubject } from '../../cluster/index.ts'
import { formatSize } from '../../format/index.ts'
import { type T, useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import {
  type Column,
  DataTable,
  sanitizeInlineName,
  MeterWithPercent,
  UntrustedText,
  Section,
  sortRows,
} from '../../ui/index.ts'
import { StorageState } from './StorageState.tsx'

/** Which nodes see a storage of this name, and how each sees it. */
export function StorageStatusByNode({ row, views }: { row: StorageRow; views: readonly StorageRow[] }) {
  const t = useT()
  const cluster = useClusterId()
  const findings = useFindingsBySubject()
  const columns = useMemo(() => toColumns({ t, cluster, here: row.id, findings }), [t, cluster, row.id, findings])
  const sorted = useMemo(() => sortRows(views, ({ node }) => node, false), [views])
  if (views.length < 2) return null
  return (
    <Section label={t('storage:nodes')} small={t('storage:nodesSmall')}>
      <DataTable
        label={t('storage:nodes')}
        columns={columns}
        rows={sorted}
        keyOf={({ id }) => id}
        isOld={({ unknown }) => unknown !== null}
      />
    </Section>
  )
}

type Around = { t: T; cluster: string; here: string; findings: FindingsBySubject }

const toColumns = ({ t, cluster, here, findings }: Around): Column<StorageRow>[] => [
  {
    id: 'node',
    head: t('storage:node'),
    width: '12rem',
    cell: ({ id, node, storage }) =>
      id === here ? (
        <>
          <UntrustedText text={node} max={63} />{' '}
          <span className="text-ink-3 font-normal text-xs">{t('storage:thisView')}</span>
        </>
      ) : (
        <Link {...paths.storage(cluster, node, storage)}>
          <UntrustedText text={node} max={63} />
        </Link>
      ),
  },
  {
    id: 'view',
    head: t('storage:view'),
    onPhone: 'beside',
    width: '17rem',
    cell: (row) => <StorageState row={row} />,
  },
  {
    id: 'filled',
    head: t('storage:filled'),
    onPhone: 'below',
    cell: (row) => {
      const { storage } = row
      return (
        <MeterWithPercent
          {...findings.meter('storage', usageRatio(row))}
          isMinimum={row.free === null}
          label={t('overview:filledOf', { storage: sanitizeInlineName(storage) })}
        />
      )
    },
  },
  {
    id: 'used',
    head: t('storage:used'),
    onPhone: 'never',
    align: 'end',
    width: '13rem',
    cell: (row) => {
      const max = usableCapacityOf(row)
      if (row.used === null || max === null) return <span className="text-ink-3">?</span>
      return t(row.free === null ? 'storage:usedOfAtMost' : 'storage:usedOf', {
        used: formatSize(row.used),
        max: formatSize(max),
      })
    },
  },
]
