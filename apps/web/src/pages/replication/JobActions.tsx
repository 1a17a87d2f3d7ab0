import type { RunRequest } from '@steward/contracts'
import { useNavigate } from '@tanstack/react-router'
import { useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { confirmRun, startOrConfirm, toPlanSearch } from '../../runs/index.ts'
import { Menu } from '../../ui/index.ts'
import type { ReplicationJob } from './use-replication-jobs.ts'

export function JobActions({
  job: { id, disable, remove_job: removing },
  name,
  onEdit,
}: {
  job: ReplicationJob
  name: string
  onEdit: () => void
}) {
  const t = useT()
  const cluster = useClusterId()
  const navigate = useNavigate()
  const isPaused = disable === 1
  const named = (verb: string) => t('guestSettings:verbOf', { verb, label: name })
  const start = (verb: string, request: RunRequest) => () => void startOrConfirm(cluster, request, named(verb))
  const toggle = t(isPaused ? 'replication:resume' : 'replication:pause')
  const removal = (keep: boolean): RunRequest => ({ runbook: 'replication-remove', input: { id, keep } })
  const link = 'tap cursor-pointer link-action'
  const removeKeeping = () => confirmRun(cluster, removal(true), named(t('replication:removeKeep')))
  // A removal waits for the target node. Keeping the replica ends it without that node.
  if (removing !== undefined)
    return (
      <button type="button" className={link} aria-label={named(t('replication:removeKeep'))} onClick={removeKeeping}>
        {t('replication:removeKeep')}
      </button>
    )
  return (
    <span className="flex items-center justify-end gap-3 whitespace-nowrap touch:gap-5">
      {!isPaused && (
        <button
          type="button"
          className={link}
          aria-label={named(t('replication:run'))}
          onClick={start(t('replication:run'), { runbook: 'replication-run', input: { id } })}
        >
          {t('replication:run')}
        </button>
      )}
      <button type="button" data-edit={id} className={link} aria-label={named(t('storage:edit'))} onClick={onEdit}>
        {t('storage:edit')}
      </button>
      <Menu
        size="small"
        label={named(t('more'))}
        groups={() => [
          {
            items: [
              {
                label: toggle,
                onChoose: start(toggle, { runbook: 'replication-edit', input: { id, enabled: isPaused } }),
              },
            ],
          },
          {
            items: [
              {
                label: t('replication:removeKeep'),
                onChoose: removeKeeping,
              },
              {
                label: t('replication:remove'),
                onChoose: () => void navigate(paths.planRun(cluster, toPlanSearch(removal(false)))),
              },
            ],
          },
        ]}
      />
    </span>
  )
}
