import type { GuestRow } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { apiQuery } from '../../../api/index.ts'
import { useClusterId, useStorages } from '../../../cluster/index.ts'
import { recentBackupsOf, type RecentBackups } from './recent-backups.ts'

export function useRecentBackups(guest: GuestRow): RecentBackups {
  const params = { cluster: useClusterId() }
  const history = useQuery({
    ...apiQuery('readBackupHistory', { params, query: { vmid: guest.id, fresh: '1' } }),
    staleTime: 60_000,
  })
  return recentBackupsOf(guest, history.data, useStorages().rows)
}
