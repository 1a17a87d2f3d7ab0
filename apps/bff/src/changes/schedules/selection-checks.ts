import type { GuestRow, RunCheck, ScheduleAction } from '@steward/contracts'
import { block, listChecks, ok, say, warn } from '@steward/runbooks'
import { canSeeGuest, type Actor } from '../../users/access/actor.ts'
import { joinNames, selectedGuests, stopsSteward } from './guests.ts'

/** Checks which guests an action selects. If they exist, `checksOf` adds the action's own checks of them. */
export async function selectionChecks(
  actor: Actor,
  action: Extract<ScheduleAction, { guests: unknown }>,
  checksOf: (guests: readonly GuestRow[]) => Promise<RunCheck[]>,
): Promise<RunCheck[]> {
  const { guests: selector } = action
  const unknown = 'vmids' in selector ? selector.vmids.find((vmid) => !canSeeGuest(actor, String(vmid))) : undefined
  if (unknown !== undefined) return [block('guests', say('schedule.guest-unknown', { vmid: unknown }))]
  const selected = selectedGuests(actor, selector, Infinity)
  if ('pool' in selector && selected.length === 0) {
    const pools = (await actor.cluster.api(actor.auth).call('pools', {})).data
    if (!pools.some(({ poolid }) => poolid === selector.pool))
      return [block('guests', say('schedule.pool-unknown', { pool: selector.pool }))]
  }
  const own = selected.find((guest) => stopsSteward(action, guest))
  const guests = selected.filter((guest) => guest !== own)
  return listChecks(
    guests.length > 0
      ? ok('guests', say('schedule.matches', { count: guests.length, names: joinNames(guests) }))
      : ('vmids' in selector ? block : warn)('guests', say('schedule.no-guests')),
    own && warn('own-guest', say('schedule.own-guest', { name: own.name ?? own.id })),
    'tag' in selector && ok('tag', say('schedule.by-tag')),
    await checksOf(guests),
  )
}
