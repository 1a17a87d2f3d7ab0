import type { GuestRow } from '@steward/contracts'
import type { PassThroughReplies } from '@steward/pve-format'
import { useQuery } from '@tanstack/react-query'
import { pveQuery, useNow } from '../../api/index.ts'
import {
  GuestLinks,
  PveQueryBoundary,
  clusterAuditPermission,
  findingDisplayState,
  useClusterId,
  useFindings,
  useGuests,
} from '../../cluster/index.ts'
import { type T, useT } from '../../messages/index.ts'
import { type Column, DataTable, EmptyState, UntrustedText, StatusLabel } from '../../ui/index.ts'
import { ObjectProblems } from '../findings/index.ts'

type Job = PassThroughReplies['replicationJobs'][number]

/** PVE's schedule for a job that has none. */
const defaultSchedule = '*/15'

export function ReplicationList() {
  const t = useT()
  const jobs = useQuery({ ...pveQuery(useClusterId(), 'replicationJobs', {}), staleTime: 60_000 })
  const guests = useGuests().rows
  const now = useNow()
  const problems = useFindings().rows.filter(
    (row) => row.rule.startsWith('replication-') && findingDisplayState(row, now) === 'open',
  )
  return (
    <div className="pt-3">
      <PveQueryBoundary query={jobs} right={clusterAuditPermission}>
        {(rows) =>
          rows.length === 0 ? (
            <EmptyState title={t('cluster:replicationNone')}>{t('cluster:replicationNoneWhy')}</EmptyState>
          ) : (
            <>
              <ObjectProblems rows={problems} />
              <DataTable
                label={t('shell:tab-replication')}
                columns={columnsOf(t, guests)}
                rows={rows}
                keyOf={({ id }) => id}
              />
            </>
          )
        }
      </PveQueryBoundary>
    </div>
  )
}

function columnsOf(t: T, guests: readonly GuestRow[]): Column<Job>[] {
  const guestOf = ({ guest }: Job) => guests.find(({ vmid }) => vmid === guest) ?? { id: String(guest), name: null }
  return [
    { id: 'guest', head: t('cluster:guest'), width: '16rem', cell: (job) => <GuestLinks guests={[guestOf(job)]} /> },
    {
      id: 'target',
      head: t('cluster:replicationTarget'),
      onPhone: 'beside',
      cell: ({ target }) => <UntrustedText text={target} max={63} />,
    },
    {
      id: 'schedule',
      head: t('cluster:schedule'),
      onPhone: 'below',
      cell: ({ schedule = defaultSchedule, disable }) =>
        disable === 1 ? (
          <StatusLabel mark="off">{t('cluster:jobOff')}</StatusLabel>
        ) : (
          <UntrustedText text={schedule} max={60} mono />
        ),
    },
  ]
}
