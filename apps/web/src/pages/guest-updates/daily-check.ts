import type { ScheduleDefinition, ScheduleRow } from '@steward/contracts'
import { api, invalidate } from '../../api/index.ts'
import { browserTimeZone } from '../../format/index.ts'
import { paths } from '../../routes/index.ts'
import { newIdempotencyKey } from '../../runs/index.ts'

/** What the daily check counts in a guest. Each is turned on by itself, and has its own switch for containers. */
export type Checked = 'guestUpdates' | 'applications'

export const sshAccessLinks = {
  guestUpdates: paths.containerUpdateAccess,
  applications: paths.containerApplicationAccess,
} satisfies Record<Checked, unknown>

const listedIn = ({ definition: { action } }: ScheduleRow): readonly number[] | null =>
  action.kind === 'guest-update-check' && 'vmids' in action.guests ? action.guests.vmids : null

/** The user's own schedule that checks a list of guests. Each user has one, because its token has their permissions. */
export const dailyCheckOf = (schedules: readonly ScheduleRow[], user: string | undefined): ScheduleRow | undefined =>
  schedules.find((schedule) => schedule.owner === user && listedIn(schedule) !== null)

export const dailyCheckGuests = (schedule: ScheduleRow | undefined): readonly number[] =>
  (schedule && listedIn(schedule)) ?? []

/** The request that makes the daily check cover exactly these guests. */
export function dailyCheckRequest(
  existing: ScheduleRow | undefined,
  vmids: readonly number[],
): ScheduleDefinition & { id?: number } {
  return {
    action: { kind: 'guest-update-check', guests: { vmids: [...new Set(vmids)].toSorted((a, b) => a - b) } },
    recurrence: existing?.definition.recurrence ?? { cron: '0 6 * * *', timeZone: browserTimeZone() },
    ...(existing && { id: existing.id }),
  }
}

/** Takes a guest out of the daily check, so that its token can no longer run commands there. */
export async function removeFromDailyCheck(
  cluster: string,
  existing: ScheduleRow | undefined,
  vmids: readonly number[],
) {
  if (!existing || vmids.length === dailyCheckGuests(existing).length) return
  if (vmids.length === 0) await api.removeSchedule({ params: { cluster, schedule: String(existing.id) } })
  else {
    const body = { ...dailyCheckRequest(existing, vmids), key: newIdempotencyKey() }
    const { hash } = await api.planSchedule({ params: { cluster }, body })
    await api.saveSchedule({ params: { cluster }, body: { ...body, hash } })
  }
  await invalidate('listSchedules')
}
