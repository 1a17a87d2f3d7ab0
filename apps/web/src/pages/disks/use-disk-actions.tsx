import { useNavigate } from '@tanstack/react-router'
import { useClusterId, useStorages } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { confirmRun, toPlanSearch } from '../../runs/index.ts'
import { sanitizeInlineName } from '../../ui/index.ts'
import { AddStorageForm } from './AddStorageForm.tsx'
import type { RowAction } from './Controls.tsx'
import { needsReplacement, type DiskLine } from './groups.ts'
import { MoveForm } from './MoveForm.tsx'
import { ReplaceForm } from './ReplaceForm.tsx'
import type { TabContext } from './tab-context.ts'
import { UseDiskForm } from './UseDiskForm.tsx'

/** The editor that a problem's repair opens. */
export const replacementKey = ({ key }: DiskLine): string => `${key} replace`

/** What can be done with a disk, the most likely first. */
export function useDiskActions(line: DiskLine, context: TabContext): RowAction[] {
  const t = useT()
  const cluster = useClusterId()
  const navigate = useNavigate()
  const { key, disk, pool, member } = line
  const { node, survey } = context
  const storages = useStorages().rows.filter((row) => row.node === node && disk?.storages.includes(row.storage))
  const replacing = { key: replacementKey(line), emphasis: needsReplacement(line) && 'button' } as const
  const isResilvering = pool?.scan?.kind === 'resilver' && pool.scan.state === 'running'
  const actions: RowAction[] = []
  if (pool && !isResilvering && (member?.role === 'data' || member?.role === 'logs'))
    actions.push({
      ...replacing,
      runbook: 'zfs-disk-replace',
      label: t('disks:replace'),
      form: <ReplaceForm {...context} pool={pool} member={member} />,
    })
  if (!disk) return actions
  const input = { node, serial: disk.id }
  if (!pool && disk.storages.length > 0)
    actions.push({
      ...replacing,
      runbook: 'guest-disk-move',
      label: t('disks:moveAway'),
      form: <MoveForm key="away" {...context} disk={disk} direction="away" />,
    })
  if (disk.boot === 'unregistered')
    actions.push({
      key: `${key} boot`,
      runbook: 'disk-make-bootable',
      label: t('disks:makeBootable'),
      emphasis: 'button',
      onChoose: () => confirmRun(cluster, { runbook: 'disk-make-bootable', input }, t('disks:makeBootable')),
    })
  if (storages.some(({ content }) => content.includes('images') || content.includes('rootdir')))
    actions.push({
      key: `${key} move`,
      runbook: 'guest-disk-move',
      label: t('disks:moveHere'),
      emphasis:
        disk.guests.length === 0 &&
        !disk.holdsRoot &&
        disk.loss.backups.length === 0 &&
        member === pool?.members[0] &&
        'link',
      form: <MoveForm {...context} disk={disk} direction="here" />,
    })
  if (disk.holdsRoot)
    actions.push({
      key: `${key} recovery`,
      runbook: 'node-rebuild',
      label: t('actions:node-recovery'),
      emphasis: 'link',
      onChoose: () => void navigate(paths.nodeRecovery(cluster, node)),
    })
  if (disk.obstacle === null)
    actions.push({
      key: `${key} use`,
      runbook: 'disk-use',
      label: t('disks:use'),
      emphasis: !needsReplacement(line) && !disk.health.replaced && 'link',
      form: <UseDiskForm {...context} disk={disk} />,
    })
  // The pool's own line imports it.
  const isAwaited = survey.missingPools.some(
    ({ disks, storages: needing }) => disks.includes(disk.id) && needing.length > 0,
  )
  for (const existing of survey.addable.filter(({ disks }) => !pool && !isAwaited && disks.includes(disk.id)))
    actions.push({
      key: `${key} add ${existing.source}`,
      runbook: 'storage-add-existing',
      label:
        existing.source === null
          ? t('disks:import')
          : t('disks:addNamed', { source: sanitizeInlineName(existing.source) }),
      emphasis: existing.source !== null && !disk.holdsRoot && 'link',
      form: <AddStorageForm key={existing.source} {...context} existing={existing} />,
    })
  if (disk.obstacle === null && disk.partitions.length > 0)
    actions.push({
      key: `${key} wipe`,
      runbook: 'disk-wipe',
      label: t('disks:wipe'),
      onChoose: () => void navigate(paths.planRun(cluster, toPlanSearch({ runbook: 'disk-wipe', input }))),
    })
  return actions
}
