import type { GuestBackup, RemovedGuestBackups } from '@steward/contracts'
import { isOnBackupServer, isRestorable } from '@steward/verdicts'
import { useState } from 'react'
import { ClusterFrame, useClusterId } from '../../cluster/index.ts'
import { formatClock, formatDay, sizeQuantity } from '../../format/index.ts'
import { useLocale } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { toPlanSearch, useOfferedRunbooks } from '../../runs/index.ts'
import {
  Button,
  ButtonLink,
  type Column,
  DataTable,
  EmptyState,
  QuantityText,
  sanitizeInlineName,
} from '../../ui/index.ts'
import { OpenBackups } from './OpenBackups.tsx'
import { UnlistedStorages } from './UnlistedStorages.tsx'
import { useBackupHistory } from './use-backup-history.ts'

/** Jobs write the guest's name into the notes, and nothing else in PVE's list has it. */
const nameOf = ({ vmid, backups }: RemovedGuestBackups): string =>
  sanitizeInlineName(backups.find(({ notes }) => notes.trim())?.notes.split('\n')[0] ?? String(vmid), 63)

const newestGood = ({ backups }: RemovedGuestBackups): GuestBackup | undefined =>
  backups.find((backup) => isRestorable(backup))

/** Backups on a Backup Server share their blocks, so their sizes do not add up. */
const totalSizeOf = (backups: readonly GuestBackup[]) =>
  backups.length > 1 && backups.some(({ volid }) => isOnBackupServer(volid))
    ? null
    : sizeQuantity(backups.reduce((sum, { bytes }) => sum + (bytes ?? 0), 0))

/** Guests of which only backups are left. */
export function RemovedGuests() {
  const { t } = useLocale()
  const source = useBackupHistory()
  const [open, setOpen] = useState<number | null>(null)
  const columns = useColumns(open, setOpen)
  const renderBackups = (row: RemovedGuestBackups) =>
    row.vmid === open ? (
      <OpenBackups
        name={nameOf(row)}
        guest={null}
        events={row.backups.map((backup) => ({ at: backup.takenAt, state: 'kept', backup }))}
      />
    ) : null
  const { removed = [], unlisted = [] } = source.history ?? {}
  return (
    <div className="pt-2.5">
      <ClusterFrame source={{ ...source, isLoading: source.isLoading || (removed.length === 0 && !source.isFresh) }}>
        {removed.length === 0 ? (
          <EmptyState title={t('backups:noRemoved')}>{t('backups:noRemovedWhy')}</EmptyState>
        ) : (
          <>
            <DataTable
              label={t('shell:tab-removed')}
              columns={columns}
              rows={removed}
              keyOf={({ vmid }) => String(vmid)}
              detailOf={renderBackups}
            />
            <p className="pt-3 text-xs text-ink-2">{t('backups:removedNote')}</p>
          </>
        )}
        <UnlistedStorages unlisted={unlisted} isFresh={source.isFresh} />
      </ClusterFrame>
    </div>
  )
}

function useColumns(open: number | null, onOpen: (vmid: number | null) => void): Column<RemovedGuestBackups>[] {
  const { t, locale } = useLocale()
  return [
    {
      id: 'guest',
      head: t('cluster:guest'),
      cell: (row) => (
        <>
          {nameOf(row) !== String(row.vmid) && `${nameOf(row)} `}
          <span className="text-xs font-normal text-ink-3">
            {row.isReused ? t('backups:reused', { vmid: String(row.vmid) }) : row.vmid}
          </span>
        </>
      ),
    },
    {
      id: 'newest',
      head: t('backups:lastGood'),
      onPhone: 'beside',
      cell(row) {
        const at = newestGood(row)?.takenAt
        return at === undefined ? t('backups:none') : `${formatDay(at, locale)} ${formatClock(at)}`
      },
    },
    {
      id: 'storage',
      head: t('backups:storage'),
      onPhone: 'never',
      cell: ({ backups }) =>
        sanitizeInlineName([...new Set(backups.map(({ storage }) => storage))].join(t('comma')), 120),
    },
    {
      id: 'size',
      head: t('backups:totalSize'),
      onPhone: 'never',
      align: 'end',
      cell: ({ backups }) => <QuantityText quantity={totalSizeOf(backups)} />,
    },
    {
      id: 'actions',
      head: t('actions:all'),
      headCell: <span className="sr-only">{t('actions:all')}</span>,
      onPhone: 'below',
      align: 'end',
      cell: (row) => (
        <span className="inline-flex gap-2 max-sm:py-2">
          <Button
            size="small"
            aria-expanded={row.vmid === open}
            onClick={() => onOpen(row.vmid === open ? null : row.vmid)}
          >
            {t('backups:count', { count: row.backups.length })}
          </Button>
          <RestoreLink removed={row} />
        </span>
      ),
    },
  ]
}

/** Goes straight to the plan for the newest backup, with the old VMID if that is free. */
function RestoreLink({ removed }: { removed: RemovedGuestBackups }) {
  const { t } = useLocale()
  const cluster = useClusterId()
  const backup = newestGood(removed)
  if (!useOfferedRunbooks().has('backup-restore') || !backup) return null
  const { node, volid: archive } = backup
  const input = { from: node, target: node, archive, ...(!removed.isReused && { vmid: removed.vmid }) }
  return (
    <ButtonLink
      size="small"
      aria-label={t('backups:restoreOf', { name: nameOf(removed) })}
      {...paths.planRun(cluster, toPlanSearch({ runbook: 'backup-restore', input }))}
    >
      {t('actions:restore')}
    </ButtonLink>
  )
}
