import type { StorageRow } from '@steward/contracts'
import { usageRatio } from '@steward/pve-format'
import { hasStorageFailed, reportsNoSize } from '@steward/verdicts'
import { Link } from '@tanstack/react-router'
import { useClusterId, useFindings, useFindingsBySubject, useNodes } from '../../cluster/index.ts'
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
  const findings = useFindingsBySubject()
  const problems = findings.storage(row)
  // A pool that fills up is a problem of its node.
  const hasPoolProblem = useFindings().rows.some(
    ({ area, severity, subject, resolvedAt }) =>
      area === 'storage' &&
      severity !== 'notice' &&
      resolvedAt === null &&
      subject.kind === 'node' &&
      subject.id.startsWith(`${node}/`),
  )
  const isHealthy =
    !findings.meter('storage', usageRatio(row)).tone &&
    !problems.some(({ area }) => area === 'storage') &&
    (row.shared || !hasPoolProblem)
  const rootSize = useNodes().rows.find(({ name }) => name === node)?.rootMax
  const rest = (
    <>
      <TabRows tabs={tabs} />
      {!reportsNoSize(row) && <StorageChart row={row} />}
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
  if (reportsNoSize(row))
    return (
      <>
        <ObjectProblems rows={problems} />
        <p className="py-4 text-sm text-ink-2">{t(row.kind === 'pbs' ? 'storage:noSizeServer' : 'storage:noSize')}</p>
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
      <SpaceSummary place={{ node, storage }} isHealthy={isHealthy} hint={hint}>
        {rest}
      </SpaceSummary>
    </>
  )
}
