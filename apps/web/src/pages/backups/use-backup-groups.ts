import type { BackupHistory } from '@steward/contracts'
import { useMemo } from 'react'
import { useGuests } from '../../cluster/index.ts'
import { groupBackupRows, type BackupGroup } from './backup-rows.ts'

/** null until both the history and the guests have been read. */
export function useBackupGroups(history: BackupHistory | undefined): readonly BackupGroup[] | null {
  const { rows, isLoading } = useGuests()
  return useMemo(() => (history && !isLoading ? groupBackupRows(history, rows) : null), [history, rows, isLoading])
}
