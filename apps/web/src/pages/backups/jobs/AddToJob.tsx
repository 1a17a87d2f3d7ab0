import type { BackupJobRow, GuestRow } from '@steward/contracts'
import { useClusterId } from '../../../cluster/index.ts'
import { useT } from '../../../messages/index.ts'
import { startOrConfirm, useOfferedRunbooks } from '../../../runs/index.ts'
import { Menu, sanitizeInlineName } from '../../../ui/index.ts'
import { guestNameOf } from '../headline.ts'
import { jobNameOf, scheduleText } from './job-text.ts'

export function AddToJob({ guest, jobs }: { guest: GuestRow; jobs: readonly BackupJobRow[] }) {
  const t = useT()
  const cluster = useClusterId()
  const text = t('backups:addToJob')
  if (!useOfferedRunbooks().has('backup-job-add-guest') || jobs.length === 0) return null
  const whyNot = ({ pool, node }: BackupJobRow) => {
    if (pool !== null) return t('backups:onlyPool', { pool: sanitizeInlineName(pool) })
    return node !== null && node !== guest.node ? t('backups:onlyOn', { node: sanitizeInlineName(node) }) : null
  }
  const items = () =>
    jobs.map((job) => ({
      label: jobNameOf(job),
      hint: scheduleText(t, job),
      off: whyNot(job),
      onChoose: () =>
        void startOrConfirm(
          cluster,
          { runbook: 'backup-job-add-guest', input: { id: job.id, vmid: guest.vmid } },
          text,
        ),
    }))
  return (
    <Menu
      size="small"
      text={text}
      label={t('backups:addToJobOf', { name: guestNameOf({ guest }) })}
      groups={() => [{ items: items() }]}
    />
  )
}
