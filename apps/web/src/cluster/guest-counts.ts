import type { GuestRow } from '@steward/contracts'
import { guestVerdict } from '@steward/verdicts'
import { isInError } from './guest-state.ts'

export type GuestCounts = {
  running: number
  stopped: number
  off: number
  templates: number
  paused: number
  busy: number
  trouble: number
  unknown: number
  all: number
}

/** Each guest is counted once. Templates and what is off on purpose are not down; what is unknown is not running. */
export function countGuests(guests: readonly GuestRow[]): GuestCounts {
  const counts = { running: 0, stopped: 0, off: 0, templates: 0, paused: 0, busy: 0, trouble: 0, unknown: 0, all: 0 }
  for (const guest of guests) {
    counts.all += 1
    counts[guestCountBucketOf(guest)] += 1
  }
  return counts
}

/** null: PVE does not report the state of any guest, for example for some seconds after a node has joined. */
export const runningCountOf = ({ running, unknown }: GuestCounts): number | null =>
  running === 0 && unknown > 0 ? null : running

export function guestCountBucketOf(guest: GuestRow): Exclude<keyof GuestCounts, 'all'> {
  if (guest.template) return 'templates'
  const { state, reason } = guestVerdict(guest)
  if (guest.unknown !== null || state === 'unknown') return 'unknown'
  if (isInError(guest) || guest.state === 'shutdown' || reason === 'web-page') return 'trouble'
  if (state === 'off') return 'off'
  return guest.state === 'running' || guest.state === 'paused' || guest.state === 'stopped' ? guest.state : 'busy'
}
