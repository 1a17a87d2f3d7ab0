import type { BackupJobRow } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { api } from '../../../api/index.ts'
import { useClusterId } from '../../../cluster/index.ts'
import { checkedGuestsOf, type ResultGuest } from './result-guests.ts'

/** A job only lists a new guest once Steward has seen it, so the list is not shared with the Backups page. */
export function useBackupJobs(guests: readonly ResultGuest[]): readonly BackupJobRow[] | undefined {
  const cluster = useClusterId()
  const { data } = useQuery({
    queryKey: ['jobsAfterRun', cluster, guests.map(({ vmid }) => vmid)],
    queryFn: async ({ signal }) => (await api.readBackupHistory({ params: { cluster }, query: {} }, signal)).jobs,
    enabled: guests.length > 0 && checkedGuestsOf(guests).length === guests.length && guests.every(({ row }) => row),
    gcTime: 0,
  })
  return data ?? undefined
}
