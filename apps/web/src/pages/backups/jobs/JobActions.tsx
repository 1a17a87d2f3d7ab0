import type { BackupJobRow } from '@steward/contracts'
import { useNavigate } from '@tanstack/react-router'
import { useSubmit } from '../../../api/index.ts'
import { useClusterId } from '../../../cluster/index.ts'
import { useT } from '../../../messages/index.ts'
import { paths } from '../../../routes/index.ts'
import { confirmRun, startOrConfirm, useOfferedRunbooks } from '../../../runs/index.ts'
import { Button, Menu, type MenuItem } from '../../../ui/index.ts'
import { jobNameOf, retentionSpans } from './job-text.ts'

export function RunJobButton({ job: { id } }: { job: BackupJobRow }) {
  const t = useT()
  const cluster = useClusterId()
  const label = t('backups:runNow')
  const start = useSubmit(() => startOrConfirm(cluster, { runbook: 'backup-job-run', input: { id } }, label))
  if (!useOfferedRunbooks().has('backup-job-run')) return null
  return (
    <Button size="small" busy={start.busy} onClick={() => start.run()}>
      {label}
    </Button>
  )
}

export function JobMenu({ job }: { job: BackupJobRow }) {
  const t = useT()
  const cluster = useClusterId()
  const navigate = useNavigate()
  const offered = useOfferedRunbooks()
  const { id, isEnabled, storage } = job
  if (!offered.has('backup-job-pause')) return null
  const pauseLabel = t(isEnabled ? 'backups:pause' : 'backups:resume')
  const pause: MenuItem = {
    icon: isEnabled ? 'stop' : 'play',
    label: pauseLabel,
    onChoose: () =>
      void startOrConfirm(cluster, { runbook: 'backup-job-pause', input: { id, paused: isEnabled } }, pauseLabel),
  }
  const prune: MenuItem = {
    icon: 'backup',
    label: t('backups:prune'),
    onChoose() {
      const rules = job.keep ?? job.storageKeep ?? {}
      const counts = retentionSpans.map((span) => [`keep-${span}`, String(rules[`keep-${span}`] ?? 0)])
      const given = {
        storage: storage ?? '',
        which: 'some',
        ...(Object.keys(rules).length > 0 && Object.fromEntries(counts)),
      }
      void navigate(paths.askRun(cluster, { runbook: 'backup-prune', vmid: job.guests.join(), given }))
    },
  }
  const remove: MenuItem = {
    icon: 'x',
    label: t('backups:removeJob'),
    onChoose: () => confirmRun(cluster, { runbook: 'backup-job-remove', input: { id } }, t('backups:removeJob')),
  }
  const mayPrune = storage !== null && job.guests.length > 0 && offered.has('backup-prune')
  return (
    <Menu
      size="small"
      label={t('actions:moreOf', { name: jobNameOf(job) })}
      groups={() => [{ items: mayPrune ? [pause, prune] : [pause] }, { items: [remove] }]}
    />
  )
}
