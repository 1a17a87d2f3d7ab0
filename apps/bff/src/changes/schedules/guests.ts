import type { GuestRow, GuestSelector, ScheduleAction, TranslatableMessage } from '@steward/contracts'
import { say, testPool } from '@steward/runbooks'
import type { Recurring } from '../../data/store/tables/schedules.ts'
import { canSeeGuest, type Viewer } from '../../users/access/actor.ts'

export function isSelected({ vmid, tags, pool, template }: GuestRow, selector: GuestSelector): boolean {
  if (template || pool === testPool) return false
  if ('vmids' in selector) return selector.vmids.includes(vmid)
  if ('tag' in selector) return tags.some((tag) => tag.toLowerCase() === selector.tag.toLowerCase())
  return 'all' in selector || pool === selector.pool
}

/** The guests that a selector means now. A guest that was listed by its VMID does not pass that on to a successor. */
export function selectedGuests(viewer: Viewer, selector: GuestSelector, savedAt: number): GuestRow[] {
  const { cluster, clusterView } = viewer
  const isSuccessor = ({ id }: GuestRow) => 'vmids' in selector && cluster.identities.originOf(id).since > savedAt
  return [...clusterView.poller.clusterState().guests.values()]
    .filter((guest) => isSelected(guest, selector) && !isSuccessor(guest) && canSeeGuest(viewer, guest.id))
    .toSorted((a, b) => a.vmid - b.vmid)
}

/** Whether another guest has taken a listed VMID since. The schedule must not be named after that one. */
export const isListedVmidReused = (
  { definition: { action }, savedAt }: Recurring,
  { identities }: Viewer['cluster'],
  vmid: string,
): boolean => 'guests' in action && 'vmids' in action.guests && identities.originOf(vmid).since > savedAt

/** Steward could not start its own guest again, nor see the result of a reboot. */
export const stopsSteward = ({ kind }: ScheduleAction, { runsSteward }: GuestRow): boolean =>
  runsSteward === true && (kind === 'shutdown' || kind === 'reboot')

export function joinNames(guests: readonly Pick<GuestRow, 'name' | 'id'>[], maxNames = 8): string {
  const names = guests.slice(0, maxNames).map(({ name, id }) => name ?? id)
  return guests.length > maxNames ? `${names.join(', ')} +${guests.length - maxNames}` : names.join(', ')
}

/** The nodes, guests, tag or pool of an action; empty for all guests. */
export function targetOf(action: ScheduleAction, nameOf: (vmid: string) => string | null): string {
  if ('nodes' in action) return action.nodes.join(', ')
  const { guests } = action
  if ('vmids' in guests)
    return joinNames(
      guests.vmids.map(String).map((id) => ({ id, name: nameOf(id) })),
      3,
    )
  return 'tag' in guests ? guests.tag : 'pool' in guests ? guests.pool : ''
}

export function titleOf(action: ScheduleAction, viewer: Viewer, saved?: Recurring): TranslatableMessage {
  const { guests } = viewer.clusterView.poller.clusterState()
  const isNamed = (vmid: string) =>
    canSeeGuest(viewer, vmid) && !(saved && isListedVmidReused(saved, viewer.cluster, vmid))
  const target = targetOf(action, (vmid) => (isNamed(vmid) ? (guests.get(vmid)?.name ?? null) : null))
  const [context] = 'guests' in action && !('vmids' in action.guests) ? Object.keys(action.guests) : []
  return say(`schedule.title-${action.kind}`, { target, ...(context !== undefined && { context }) })
}
