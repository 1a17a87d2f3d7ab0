import type { GuestRow } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { useClusterId } from '../../cluster/index.ts'
import { type T, useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { type Column, DataTable, UntrustedText, sortRows } from '../../ui/index.ts'
import { LastBackup } from '../guests/index.ts'

/** The guests of a job with their last backup, failed ones first. */
export function JobGuests({ label, guests }: { label: string; guests: readonly GuestRow[] }) {
  const t = useT()
  const cluster = useClusterId()
  if (guests.length === 0) return <p className="text-sm text-ink-3">{t('cluster:noGuests')}</p>
  const hasFailed = ({ lastBackup }: GuestRow) => Number(lastBackup?.failed === true)
  const rows = sortRows(guests, ({ name, id }) => name ?? id, false).toSorted((a, b) => hasFailed(b) - hasFailed(a))
  return <DataTable label={label} columns={columnsOf(t, cluster)} rows={rows} keyOf={({ id }) => id} />
}

function columnsOf(t: T, cluster: string): Column<GuestRow>[] {
  return [
    {
      id: 'guest',
      head: t('cluster:guest'),
      width: '22rem',
      cell: ({ id, name }) => (
        <Link {...paths.guest(cluster, id, 'backups')}>
          <UntrustedText text={name ?? id} max={63} /> <span className="text-xs font-normal text-ink-3">{id}</span>
        </Link>
      ),
    },
    { id: 'last', head: t('cluster:lastBackup'), onPhone: 'beside', cell: (guest) => <LastBackup guest={guest} /> },
    {
      id: 'restore',
      head: t('actions:all'),
      headCell: <span className="sr-only">{t('actions:all')}</span>,
      onPhone: 'never',
      align: 'end',
      cell: ({ id, lastBackup }) =>
        lastBackup?.at !== null && (
          <Link {...paths.guest(cluster, id, 'backups')} className="link-action">
            {t('actions:restore')}
          </Link>
        ),
    },
  ]
}
