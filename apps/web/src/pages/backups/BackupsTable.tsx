import type { BackupHistory } from '@steward/contracts'
import { useSearch } from '@tanstack/react-router'
import { useEffect, useMemo, useState } from 'react'
import { useTimeDerivedValue } from '../../api/index.ts'
import { ClusterFrame, useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { DataTable, EmptyState, loadVirtualBody } from '../../ui/index.ts'
import { canBeVerified } from './backup-cells.tsx'
import { backupColumns, type OpenCell } from './backup-columns.tsx'
import type { BackupGroup, BackupRow } from './backup-rows.ts'
import { GroupHead } from './jobs/GroupHead.tsx'
import { NightLegend } from './NightCells.tsx'
import { lastNightShown, nightsUntil } from './nights.ts'
import { hasDetail, RowDetail } from './RowDetail.tsx'
import { UnlistedStorages } from './UnlistedStorages.tsx'
import { useBackupGroups } from './use-backup-groups.ts'
import { useBackupHistory } from './use-backup-history.ts'

export function BackupsTable() {
  const source = useBackupHistory()
  const { history } = source
  const groups = useBackupGroups(history)
  // The table reports a failure, if it needs the module.
  useEffect(() => void loadVirtualBody().catch(() => null), [])
  return (
    <div className="pt-2.5">
      <ClusterFrame source={{ ...source, isLoading: groups === null }}>
        {history && <UnlistedStorages unlisted={history.unlisted} isFresh={source.isFresh} />}
        {history && groups && <Table history={history} groups={groups} />}
      </ClusterFrame>
    </div>
  )
}

function Table({ history, groups }: { history: BackupHistory; groups: readonly BackupGroup[] }) {
  const t = useT()
  const cluster = useClusterId()
  const [open, setOpen] = useState<OpenCell | null>(null)
  const { edit } = useSearch({ strict: false })
  const [edited, setEdited] = useState(groups.find(({ job }) => job && job.id === edit)?.key ?? null)
  const rows = useMemo(() => groups.flatMap((group) => group.rows), [groups])
  const newestAt = rows.reduce((newest, { events }) => Math.max(newest, events[0]?.at ?? 0), 0)
  const lastNight = useTimeDerivedValue((now) => lastNightShown(now, newestAt))
  const nights = useMemo(() => nightsUntil(lastNight), [lastNight])
  const renderHead = (key: string) => (
    <GroupHead
      job={groups.find((group) => group.key === key)?.job ?? null}
      history={history}
      isEdited={edited === key}
      onEdit={(isEdited) => setEdited(isEdited ? key : null)}
    />
  )
  const renderDetail = (row: BackupRow) => {
    const night = open?.row === row.key ? open.night : null
    return night || hasDetail(row) ? <RowDetail row={row} night={night} /> : null
  }
  if (groups.length === 0) return <EmptyState title={t('cluster:noGuests')} />
  return (
    <>
      <DataTable
        label={t('shell:tab-jobs')}
        columns={backupColumns({ t, cluster, nights, jobs: history.jobs ?? [], open, onOpen: setOpen }).filter(
          ({ id }) => id !== 'verified' || rows.some(({ newest }) => newest && canBeVerified(newest)),
        )}
        rows={rows}
        keyOf={({ key }) => key}
        groups={groups.map(({ key }) => key)}
        groupOf={({ group }) => group}
        groupHead={renderHead}
        detailOf={renderDetail}
      />
      <NightLegend nights={nights} rows={rows} />
    </>
  )
}
