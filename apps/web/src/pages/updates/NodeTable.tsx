import type { NodeRow } from '@steward/contracts'
import { useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { cx, DataTable, StatusLabel } from '../../ui/index.ts'
import { totalMinutesOf } from './estimate.ts'
import { ManualInstallNote } from './ManualInstallNote.tsx'
import { nodeColumns, phaseClasses } from './node-columns.tsx'
import { type GuestChoice, useNodeLines } from './use-node-lines.ts'
import type { Updates } from './use-updates.ts'

const phases = ['migrate', 'install', 'reboot'] as const

type Props = { nodes: readonly NodeRow[]; found: Updates; choice: GuestChoice }

/** The nodes in the order of their update, with the downtime to expect. */
export function NodeTable({ nodes, found, choice }: Props) {
  const t = useT()
  const cluster = useClusterId()
  const lines = useNodeLines(nodes, found, choice)
  const total = lines.reduce((sum, { estimate }) => sum + (estimate ? totalMinutesOf(estimate) : 0), 0)
  // The plans arrive one after another, and the sum of the first is not the total.
  const isEstimating = lines.some(({ hasWork, estimate, hasNoPlan }) => hasWork && !estimate && !hasNoPlan)
  const versions = new Set(lines.flatMap(({ after }) => after ?? []))
  return (
    <div className="grid grid-cols-1 gap-3">
      <DataTable
        label={t('updates:nodes')}
        rows={lines}
        keyOf={({ node }) => node.id}
        columns={nodeColumns(t, cluster, isEstimating ? 0 : total)}
      />
      {found.missed.map(({ node, repository }) => (
        <StatusLabel key={node} mark="warn" tone="warn" wrap>
          {t('updates:notFetched', { node, repository })}
        </StatusLabel>
      ))}
      {versions.size > 1 && (
        <StatusLabel mark="warn" tone="warn" wrap>
          {t('updates:differ')}
        </StatusLabel>
      )}
      {(total > 0 || isEstimating) && (
        <p className="flex flex-wrap items-center gap-x-4.5 border-t border-line pt-3 text-xs text-ink-3">
          <span className="me-auto">{t('updates:estimated')}</span>
          {phases.map((kind) => (
            <span key={kind} className="flex items-center gap-2 max-lg:hidden">
              <i className={cx('h-2.5 w-4.5 rounded-[1px]', phaseClasses[kind])} />
              {t(`updates:phase-${kind}`)}
            </span>
          ))}
        </p>
      )}
      <ManualInstallNote nodes={lines.flatMap(({ node, count }) => (count ? node.name : []))} />
    </div>
  )
}
