import type { BackupJobRow } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { sizeQuantity } from '../../format/index.ts'
import type { T } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { type Column, QuantityText, UntrustedText } from '../../ui/index.ts'
import { TestedCell } from '../restore-tests/index.ts'
import { LastGood, RowActions, Verified } from './backup-cells.tsx'
import type { BackupRow } from './backup-rows.ts'
import { NightCells, NightNumbers } from './NightCells.tsx'
import type { Night } from './nights.ts'

/** The night whose backups are shown below a row. */
export type OpenCell = { row: string; night: Night }

type Context = {
  t: T
  cluster: string
  nights: readonly Night[]
  jobs: readonly BackupJobRow[]
  open: OpenCell | null
  onOpen: (cell: OpenCell | null) => void
}

export function backupColumns({ t, cluster, nights, jobs, open, onOpen }: Context): Column<BackupRow>[] {
  const opening = ({ key }: BackupRow) => {
    const openDay = open?.row === key ? open.night.day : null
    return { openDay, onToggle: (night: Night) => onOpen(night.day === openDay ? null : { row: key, night }) }
  }
  return [
    {
      id: 'guest',
      head: t('cluster:guest'),
      width: '18%',
      cell: ({ guest: { id, name } }) => (
        <Link {...paths.guest(cluster, id, 'backups')} data-apart className="tap">
          <UntrustedText text={name ?? id} max={63} />{' '}
          <span className="text-xs font-normal text-ink-3">{name !== null && id}</span>
        </Link>
      ),
    },
    {
      id: 'nights',
      head: t('backups:nights'),
      headCell: <NightNumbers nights={nights} />,
      onPhone: 'below',
      width: '22.5rem',
      cell: (row) => <NightCells row={row} nights={nights} {...opening(row)} />,
    },
    {
      id: 'good',
      head: t('backups:lastGood'),
      onPhone: 'beside',
      cell: (row) => (
        <span className="inline-flex items-center gap-3 align-middle">
          <LastGood row={row} />
          {/* A card has room for only one cell beside its name. */}
          <span className="empty:hidden sm:hidden">
            <RowActions row={row} jobs={jobs} {...opening(row)} />
          </span>
        </span>
      ),
    },
    {
      id: 'size',
      head: t('backups:size'),
      from: 'md',
      onPhone: 'never',
      align: 'end',
      cell: ({ newest }) =>
        newest && <QuantityText quantity={newest.bytes === null ? null : sizeQuantity(newest.bytes)} />,
    },
    {
      id: 'verified',
      head: t('backups:verified'),
      from: 'lg',
      onPhone: 'never',
      cell: ({ newest }) => newest && <Verified backup={newest} />,
    },
    {
      id: 'tested',
      head: t('restoreTests:tested'),
      from: 'md',
      onPhone: 'never',
      cell: ({ guest }) => <TestedCell vmid={guest.vmid} />,
    },
    {
      id: 'actions',
      head: t('actions:all'),
      headCell: <span className="sr-only">{t('actions:all')}</span>,
      onPhone: 'never',
      align: 'end',
      cell: (row) => <RowActions row={row} jobs={jobs} {...opening(row)} />,
    },
  ]
}
