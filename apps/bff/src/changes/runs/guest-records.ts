import { isRecurring, type Recurring } from '../../data/store/tables/schedules.ts'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import type { BoardTokens } from '../../boards/tokens.ts'
import type { UpdateRecords } from '../../updates/guests/records.ts'
import type { PortDeps } from './execute/ports.ts'
import type { Scheduler } from './schedule/scheduler.ts'

type Deps = { clock: Clock; scheduler: () => Scheduler; boardTokens: () => BoardTokens; updateRecords: UpdateRecords }
type Move = { from: number; to: number; now: number; sinceOf: (vmid: number) => number }

/** A schedule ignores a VMID that has passed to another guest since it was saved, so `savedAt` has to follow. */
export function withMovedGuest(recurring: Recurring, { from, to, now, sinceOf }: Move): Recurring {
  const { definition, savedAt, confirmedGuests, grants, ungrantedPaths } = recurring
  const { action } = definition
  const moved = (vmids: readonly number[]) => [...new Set(vmids.map((vmid) => (vmid === from ? to : vmid)))]
  const movedPath = (path: string) => (path === `/vms/${from}` ? `/vms/${to}` : path)
  const listed = 'guests' in action && 'vmids' in action.guests ? action.guests.vmids : []
  if (sinceOf(from) > savedAt || ![...listed, ...confirmedGuests].includes(from)) return recurring
  const vmids = moved(listed.filter((vmid) => sinceOf(vmid) <= savedAt))
  return {
    ...recurring,
    ...('guests' in action && { definition: { ...definition, action: { ...action, guests: { vmids } } } }),
    savedAt: sinceOf(to) > savedAt ? now : savedAt,
    confirmedGuests: moved(confirmedGuests),
    grants: grants.map((grant) => ({ ...grant, path: movedPath(grant.path) })),
    ...(ungrantedPaths && { ungrantedPaths: ungrantedPaths.map(movedPath) }),
  }
}

export const createMoveGuestRecords =
  ({ clock, scheduler, boardTokens, updateRecords }: Deps): PortDeps['moveRecords'] =>
  async (cluster, from, to) => {
    const { identities, webPages, record } = cluster
    const poller = cluster.anyPoller()
    const sinceOf = (vmid: number) => identities.originOf(String(vmid)).since
    // Until its configuration is read, it is not known whether the VMID had another guest before.
    if (poller?.clusterState().guests.get(String(to))?.lock !== null || identities.unconfirmed(poller).has(String(to)))
      return false
    const page = webPages.find(String(from))
    if (page) await webPages.confirm(String(to), page.url, page.trust)
    const updates = updateRecords.guest(cluster, from)
    if (updates) await updateRecords.saveSettings(cluster, to, updates.settings)
    await updateRecords.saveSettings(cluster, from, null)
    const host = updateRecords.host(cluster, from)
    if (host) await updateRecords.saveHost(cluster, to, { choices: host.choices })
    await updateRecords.saveHost(cluster, from, null)
    const saved = [await boardTokens().moveTiles(record.id, from, to)]
    for (const schedule of scheduler().all().filter(isRecurring)) {
      const recurring = withMovedGuest(schedule.recurring, { from, to, sinceOf, now: unixSeconds(clock) })
      if (schedule.cluster === record.id && recurring !== schedule.recurring)
        saved.push(await scheduler().edit(schedule, { recurring }, () => Promise.resolve()))
    }
    return saved.every(Boolean)
  }
