import { useQuery } from '@tanstack/react-query'
import { apiQuery, useSession } from '../../api/index.ts'
import { useClusterId, useGuests } from '../../cluster/index.ts'
import { dailyCheckGuests, dailyCheckOf } from './daily-check.ts'

/** The user's daily check for updates, and those of its guests that still exist. */
export function useDailyCheck() {
  const schedules = useQuery(apiQuery('listSchedules', { params: { cluster: useClusterId() } }))
  const guests = useGuests().rows
  const schedule = dailyCheckOf(schedules.data ?? [], useSession()?.session?.user)
  return {
    schedule,
    vmids: dailyCheckGuests(schedule).filter((vmid) => guests.some((guest) => guest.vmid === vmid)),
    isLoading: schedules.isPending,
    all: schedules.data ?? [],
  }
}
