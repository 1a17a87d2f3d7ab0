import type { GuestRow } from '@steward/contracts'
import type { BackupJob } from '@steward/pve-format'
import { useQuery } from '@tanstack/react-query'
import { pveQuery, useNow } from '../../api/index.ts'
import { PveQueryBoundary, clusterAuditPermission, useClusterId, useGuests } from '../../cluster/index.ts'
import { formatDateTime } from '../../format/index.ts'
import { type T, useLocale, useT } from '../../messages/index.ts'
import { DotSeparated, EmptyState, sanitizeInlineName, UntrustedText, Section, StatusLabel } from '../../ui/index.ts'
import { guestsOfJob } from './job-guests.ts'
import { JobGuests } from './JobGuests.tsx'

export function JobList() {
  const t = useT()
  const jobs = useQuery({ ...pveQuery(useClusterId(), 'backupJobs', {}), staleTime: 60_000 })
  const guests = useGuests().rows
  return (
    <PveQueryBoundary query={jobs} right={clusterAuditPermission}>
      {(rows) => {
        if (rows.length === 0)
          return (
            <div className="pt-4">
              <EmptyState title={t('cluster:backupsNone')}>{t('cluster:backupsNoneWhy')}</EmptyState>
            </div>
          )
        const covered = new Set(rows.flatMap((job) => guestsOfJob(job, guests)))
        const others = guests.filter((guest) => !guest.template && !covered.has(guest))
        return (
          <>
            {others.length > 0 && (
              <Section label={t('cluster:noJob')}>
                <JobGuests label={t('cluster:noJob')} guests={others} />
              </Section>
            )}
            {rows.map((job) => (
              <Job key={job.id} job={job} guests={guestsOfJob(job, guests)} />
            ))}
          </>
        )
      }}
    </PveQueryBoundary>
  )
}

function Job({ job, guests }: { job: BackupJob; guests: readonly GuestRow[] }) {
  const { t, locale } = useLocale()
  const now = useNow()
  const name = sanitizeInlineName(job.comment?.trim() || job.id, 60)
  const next = job['next-run']
  return (
    <Section label={name}>
      <p className="pb-1.5 text-sm text-ink-2">
        <DotSeparated>
          {[
            job.enabled === 0 && <StatusLabel mark="off">{t('cluster:jobOff')}</StatusLabel>,
            <UntrustedText key="schedule" text={job.schedule ?? '?'} max={60} />,
            t('cluster:jobTarget', { storage: sanitizeInlineName(job.storage ?? '?', 63) }),
            selectionOf(job, t),
            job.node !== undefined && t('cluster:jobNode', { node: sanitizeInlineName(job.node) }),
            job.enabled !== 0 &&
              next !== undefined &&
              t('cluster:jobNext', { time: formatDateTime(next, locale, now) }),
          ]}
        </DotSeparated>
      </p>
      <JobGuests label={name} guests={guests} />
    </Section>
  )
}

/** Describes which guests a job selects; null for a list of VMIDs, because the names are shown below. */
function selectionOf({ all, exclude, pool }: BackupJob, t: T): string | null {
  if (exclude) return t('cluster:allBut', { ids: sanitizeInlineName(exclude.replaceAll(/,\s*/g, ', '), 120) })
  if (all === 1) return t('cluster:allGuests')
  return pool === undefined ? null : t('cluster:poolGuests', { pool: sanitizeInlineName(pool) })
}
