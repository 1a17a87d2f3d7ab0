import { useQuery } from '@tanstack/react-query'
import { apiQuery, useSession } from '../../api/index.ts'
import { useClusterId, useGuests } from '../../cluster/index.ts'
import { dailyCheckGuests, dailyCheckOf, removeFromDailyCheck } from './daily-check.ts'

/** The user's daily check for updates, and those of its guests that still exist. */
export function useDailyCheck() {
  const cluster = useClusterId()
  const schedules = useQuery(apiQuery('listSchedules', { params: { cluster } }))
  const guests = useGuests().rows
  const schedule = dailyCheckOf(schedules.data ?? [], useSession()?.session?.user)
  const vmids = dailyCheckGuests(schedule).filter((vmid) => guests.some((guest) => guest.vmid === vmid))
  return {
    schedule,
    vmids,
    async remove(vmid: number) {
      const others = vmids.filter((other) => other !== vmid)
      if (vmids.includes(vmid)) await removeFromDailyCheck(cluster, schedule, others)
    },
    isLoading: schedules.isPending,
    all: schedules.data ?? [],
  }
}
