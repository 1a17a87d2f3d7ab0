import { storableSettingsOf } from '@steward/pve-format'
import { useNow } from '../../api/index.ts'
import {
  canReplicate,
  clusterAuditPermission,
  findingDisplayState,
  GuestLinks,
  PveQueryBoundary,
  useFindings,
  useNodes,
  useStorages,
} from '../../cluster/index.ts'
import { InlineRun, useOpenEditor } from '../../inline-run/index.ts'
import { useT } from '../../messages/index.ts'
import { useOfferedRunbooks } from '../../runs/index.ts'
import { Button, EmptyState, sanitizeInlineName, UntrustedText } from '../../ui/index.ts'
import { ObjectProblems } from '../findings/index.ts'
import { JobActions } from './JobActions.tsx'
import { JobStatus } from './JobStatus.tsx'
import { type ReplicationJob, useReplicationJobs } from './use-replication-jobs.ts'

/** PVE's schedule for a job that has none. */
const defaultSchedule = '*/15'

export function ReplicationList() {
  const t = useT()
  const { jobs, guestOf, statusOf } = useReplicationJobs()
  const mayChange = useOfferedRunbooks().has('replication-edit')
  const isCluster = useNodes().rows.length > 1
  const hasZfs = canReplicate(useStorages().rows)
  const { open, setOpen, close } = useOpenEditor()
  const now = useNow()
  const problems = useFindings().rows.filter(
    (row) => row.rule.startsWith('replication-') && findingDisplayState(row, now) === 'open',
  )

  function toRow(job: ReplicationJob) {
    const guest = guestOf(job) ?? { id: String(job.guest), name: null }
    const name = `${sanitizeInlineName(guest.name ?? guest.id, 63)} → ${sanitizeInlineName(job.target, 63)}`
    if (open === job.id)
      return (
        <li key={job.id}>
          <InlineRun
            title={name}
            runbook="replication-edit"
            names={['schedule', 'rate', 'comment']}
            config={storableSettingsOf(job, /^id$/)}
            given={{ id: job.id }}
            label={t('guestSettings:apply')}
            onClose={close}
          />
        </li>
      )
    const isOverdue = problems.some(({ subject }) => subject.id.split('/').includes(job.id))
    return (
      <li
        key={job.id}
        className="grid min-h-10 grid-cols-1 items-center gap-x-4 gap-y-1.5 border-t border-line py-2 first:border-t-0 md:grid-cols-[minmax(0,1fr)_10rem_minmax(0,1fr)_10rem]"
      >
        <div className="min-w-0">
          <div className="flex flex-wrap items-baseline gap-x-1.5">
            <GuestLinks guests={[guest]} /> → <UntrustedText text={job.target} max={63} />
          </div>
          {job.comment !== undefined && (
            <p className="text-xs text-ink-3">
              <UntrustedText text={job.comment} max={120} />
            </p>
          )}
        </div>
        <p className="text-ink-2">
          <Schedule schedule={job.schedule ?? defaultSchedule} />
          {job.rate !== undefined && ` · ${job.rate} MB/s`}
        </p>
        <div className="min-w-0">
          <JobStatus job={job} status={statusOf(job)} isOverdue={isOverdue} />
        </div>
        {mayChange && job.remove_job !== 'local' && <JobActions job={job} name={name} onEdit={() => setOpen(job.id)} />}
      </li>
    )
  }

  return (
    <div className="grid grid-cols-1 gap-3 pt-3">
      <PveQueryBoundary query={jobs} right={clusterAuditPermission}>
        {(rows) => (
          <>
            <ObjectProblems rows={problems} />
            {rows.length === 0 ? (
              <EmptyState title={t('cluster:replicationNone')}>
                {t(!isCluster ? 'replication:oneNode' : hasZfs ? 'cluster:replicationNoneWhy' : 'replication:noZfs')}
              </EmptyState>
            ) : (
              <ul aria-label={t('shell:tab-replication')} className="text-sm">
                {rows.map(toRow)}
              </ul>
            )}
            {open === 'new' ? (
              <InlineRun
                title={t('actions:replication-create')}
                runbook="replication-create"
                label={t('replication:add')}
                onClose={close}
              />
            ) : (
              mayChange &&
              isCluster &&
              hasZfs && (
                <p>
                  <Button icon="plus" data-edit="new" onClick={() => setOpen('new')}>
                    {t('actions:replication-create')}
                  </Button>
                </p>
              )
            )}
          </>
        )}
      </PveQueryBoundary>
    </div>
  )
}

function Schedule({ schedule }: { schedule: string }) {
  const t = useT()
  const minutes = /^\*\/(\d{1,2})$/.exec(schedule)?.[1]
  return minutes ? t('replication:every', { count: Number(minutes) }) : <UntrustedText text={schedule} max={60} mono />
}
