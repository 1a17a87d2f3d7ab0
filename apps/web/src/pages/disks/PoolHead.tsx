import type { DiskPool, DiskRow } from '@steward/contracts'
import { useClusterId, useFindingsBySubject, worstFindingTone } from '../../cluster/index.ts'
import { formatDay, formatSize } from '../../format/index.ts'
import { type T, useLocale, useT } from '../../messages/index.ts'
import { confirmRun, startOrConfirm } from '../../runs/index.ts'
import { sanitizeInlineName, StatusLabel } from '../../ui/index.ts'
import { AddStorageForm } from './AddStorageForm.tsx'
import { Controls, OpenForm, type RowAction } from './Controls.tsx'
import type { TabContext } from './tab-context.ts'

function shapeOf(t: T, { vdevs }: DiskPool): string {
  const shapes = vdevs.map(({ kind, disks }) =>
    kind === 'single'
      ? t('disks:unmirrored')
      : t(kind === 'mirror' ? 'disks:mirrorOf' : 'disks:raidOf', { kind: kind.toUpperCase(), disks }),
  )
  return (vdevs.every(({ kind }) => kind === 'single') ? shapes.slice(0, 1) : shapes).join(' + ')
}

/** ZFS counts errors for each disk until a reboot or a reset. After that, only the amount is known. */
function resultOf(t: T, { scan, members }: DiskPool, disks: readonly DiskRow[]): string {
  if (scan?.errors !== 0) return t('disks:errors', { count: scan?.errors ?? 0 })
  if (!scan.repairedBytes) return t('disks:noErrors')
  const names = disks
    .filter(({ id }) => members.some(({ disk, hasErrors }) => disk === id && hasErrors))
    .map((disk) => sanitizeInlineName(disk.name))
    .join(t('disks:separator'))
  return t(names === '' ? 'disks:repaired' : 'disks:repairedOn', { size: formatSize(scan.repairedBytes), names })
}

function Scan({ pool, context: { node, survey } }: { pool: DiskPool; context: TabContext }) {
  const { name, scan } = pool
  const { t, locale } = useLocale()
  const problems = useFindingsBySubject()
    .node({ name: node })
    .filter(({ params }) => params['pool'] === name)
  if (!scan)
    return (
      <StatusLabel mark="unknown" tone="unknown">
        {t('disks:scanUnknown')}
      </StatusLabel>
    )
  const { kind, state, at, errors, repairedBytes, percent } = scan
  const day = at === null ? '?' : formatDay(at, locale)
  const result = resultOf(t, pool, survey.disks)
  const text = t(`disks:scan-${state}`, { kind: t(`disks:${kind}`), day, result, percent: percent ?? 0 })
  const overdue = state === 'running' ? undefined : worstFindingTone(problems, 'zfs-scrub-overdue')
  const tone = errors ? 'critical' : repairedBytes ? 'warn' : overdue
  if (!tone && state !== 'finished') return <span className="text-ink-2">{text}</span>
  return (
    <StatusLabel mark={tone ?? 'ok'} tone={tone ?? 'plain'} wrap>
      {text}
    </StatusLabel>
  )
}

/** A pool's shape, state, usage and last scrub, above its disks. */
export function PoolHead({ pool, context }: { pool: DiskPool; context: TabContext }) {
  const t = useT()
  const cluster = useClusterId()
  const { node, survey, editor } = context
  const { health, usedBytes, sizeBytes, scan, members } = pool
  const name = sanitizeInlineName(pool.name)
  const input = { node, pool: pool.name }
  const existing = survey.addable.find(({ type, source }) => type === 'zfspool' && source === pool.name)
  const actions: RowAction[] = []
  if (scan?.state !== 'running')
    actions.push({
      key: `${name} scrub`,
      runbook: 'zfs-scrub',
      label: t('disks:scrubNow'),
      emphasis: health === 'ONLINE' && 'link',
      onChoose: () => void startOrConfirm(cluster, { runbook: 'zfs-scrub', input }, t('disks:scrubNow')),
    })
  if (existing)
    actions.push({
      key: `${name} add`,
      runbook: 'storage-add-existing',
      label: t('disks:add'),
      form: <AddStorageForm {...context} existing={existing} />,
    })
  if (members.some(({ hasErrors }) => hasErrors))
    actions.push({
      key: `${name} clear`,
      runbook: 'zfs-clear-errors',
      label: t('disks:clearErrors'),
      onChoose: () => confirmRun(cluster, { runbook: 'zfs-clear-errors', input }, t('disks:clearErrors')),
    })
  const usage =
    usedBytes !== null &&
    sizeBytes !== null &&
    t('disks:used', { used: formatSize(usedBytes), size: formatSize(sizeBytes) })
  return (
    <>
      <div className="flex items-start justify-between gap-4 pb-2 *:last:shrink-0">
        <div className="flex min-h-6.5 flex-wrap items-center gap-x-3 gap-y-1 wrap-anywhere">
          <h2 className="font-semibold">{t('disks:pool', { name })}</h2>
          {health !== 'ONLINE' && (
            <StatusLabel mark="critical" tone="critical">
              {sanitizeInlineName(health)}
            </StatusLabel>
          )}
          <span className="pe-2 text-ink-3">
            {[shapeOf(t, pool), health === 'ONLINE' && t('disks:online'), usage].filter(Boolean).join(' · ')}
          </span>
          <Scan pool={pool} context={context} />
        </div>
        <Controls name={name} actions={actions} editor={editor} />
      </div>
      <OpenForm name={name} actions={actions} editor={editor} />
    </>
  )
}
