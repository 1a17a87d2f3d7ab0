import type { StorageRow } from '@steward/contracts'
import { hasStorageFailed } from '@steward/verdicts'
import { Link } from '@tanstack/react-router'
import { useClusterId, useFindingsBySubject, useNodes } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { type PageTab, TabRows } from '../../ui/index.ts'
import { ObjectProblems } from '../findings/index.ts'
import { SpaceSummary } from '../space/index.ts'
import { StorageChart } from './StorageChart.tsx'
import { StorageStatusByNode } from './StorageStatusByNode.tsx'

type Props = { row: StorageRow; views: readonly StorageRow[]; tabs: readonly PageTab[] }

export function StorageSummary({ row, views, tabs }: Props) {
  const t = useT()
  const cluster = useClusterId()
  const { node, storage } = row
  const problems = useFindingsBySubject().storage(row)
  const rootSize = useNodes().rows.find(({ name }) => name === node)?.rootMax
  const rest = (
    <>
      <TabRows tabs={tabs} />
      <StorageChart row={row} />
      <StorageStatusByNode row={row} views={views} />
    </>
  )
  // Listing a share that does not respond would hold a worker of the node.
  if (row.unknown !== null || hasStorageFailed(row))
    return (
      <>
        <ObjectProblems rows={problems} />
        {rest}
      </>
    )
  // On ZFS, `local` has a size of its own, but shares the root disk's pool.
  const hint = (storage === 'local' || ((row.kind === 'dir' || row.kind === 'btrfs') && row.max === rootSize)) && (
    <Link {...paths.node(cluster, node)} search={{ show: 'space' }} className="link tap">
      {t('space:toRoot')}
    </Link>
  )
  return (
    <>
      {/* The head already says that it is full, and this page is the repair. */}
      <ObjectProblems rows={problems.filter(({ rule }) => rule !== 'storage-filling')} />
      <SpaceSummary place={{ node, storage }} hint={hint}>
        {rest}
      </SpaceSummary>
    </>
  )
}
