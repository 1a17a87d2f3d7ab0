import type { BackupHistory, GuestRow } from '@steward/contracts'
import { useGuests } from '../../cluster/index.ts'
import { groupBackupRows, type BackupGroup } from './backup-rows.ts'

/** The headline and the table need the same groups, which take long for hundreds of guests. */
const cache = new WeakMap<BackupHistory, { guests: readonly GuestRow[]; groups: BackupGroup[] }>()

function groupsOf(history: BackupHistory, guests: readonly GuestRow[]): BackupGroup[] {
  const known = cache.get(history)
  const groups = known?.guests === guests ? known.groups : groupBackupRows(history, guests)
  cache.set(history, { guests, groups })
  return groups
}

/** null until both the history and the guests have been read. */
export function useBackupGroups(history: BackupHistory | undefined): readonly BackupGroup[] | null {
  const { rows, isLoading } = useGuests()
  return history && !isLoading ? groupsOf(history, rows) : null
}
