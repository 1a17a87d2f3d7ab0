import type { NodeDisks } from '@steward/contracts'
import { useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { confirmRun } from '../../runs/index.ts'
import { sanitizeInlineName, StatusLabel } from '../../ui/index.ts'
import { Controls, type RowAction } from './Controls.tsx'
import type { TabContext } from './tab-context.ts'

/** A pool that is not imported, above those of its disks that are there. */
export function MissingPoolHead({ pool, context }: { pool: NodeDisks['missingPools'][number]; context: TabContext }) {
  const t = useT()
  const cluster = useClusterId()
  const { node, editor } = context
  const name = sanitizeInlineName(pool.name)
  const list = (names: readonly string[]) => ({
    names: names.map((one) => sanitizeInlineName(one)).join(t('disks:separator')),
  })
  const tone = pool.storages.length > 0 ? 'critical' : 'unknown'
  const action: RowAction = {
    key: `${name} import`,
    runbook: 'zfs-pool-import',
    label: t('disks:importPool'),
    emphasis: 'button',
    onChoose: () =>
      confirmRun(cluster, { runbook: 'zfs-pool-import', input: { node, pool: pool.name } }, t('disks:importPool')),
  }
  const facts = [
    pool.storages.length > 0 && t('disks:poolStorages', list(pool.storages)),
    pool.disks.length > 0 && t('disks:lastDisks', list(pool.disks)),
  ]
  return (
    <div className="flex items-start justify-between gap-4 pb-2 *:last:shrink-0">
      <div className="flex min-h-6.5 flex-wrap items-center gap-x-3 gap-y-1 wrap-anywhere">
        <h2 className="font-semibold">{t('disks:pool', { name })}</h2>
        <StatusLabel mark={tone} tone={tone}>
          {t('disks:notImported')}
        </StatusLabel>
        <span className="text-ink-3">{facts.filter(Boolean).join(' · ')}</span>
      </div>
      <Controls name={name} actions={[action]} editor={editor} />
    </div>
  )
}
