import type { UpsReading, UpsRehearsal } from '@steward/contracts'
import type { PowerHistory } from '../../data/store/tables/ups.ts'

/** A user who has not pulled the plug by then is not going to. */
const pullWithinSec = 900
/** A user who has not put the plug back by then has left, or the power has really failed. */
const onBatterySec = 600
/** A device without a UPS is gone at once, but one that is asked too early may answer from its capacitors. */
export const checkAfterSec = 10

export const beginRehearsal = (now: number): UpsRehearsal => ({
  state: 'waiting',
  startedAt: now,
  noticedAt: null,
  endedAt: null,
  unreachable: null,
  isNotified: false,
  runtimeSec: null,
  failure: null,
})

type Facts = { history: PowerHistory; reading: UpsReading | null; now: number }

function failureOf(
  { startedAt, noticedAt, unreachable }: UpsRehearsal,
  { history, reading, now }: Facts,
): UpsRehearsal['failure'] {
  if (now - (history.silentSince ?? now) >= 30) return 'silent'
  if (noticedAt === null) {
    if (reading?.source === 'mains' && reading.isDischarging) return 'reported-as-mains'
    return now - startedAt >= pullWithinSec ? 'not-noticed' : null
  }
  if (reading?.source !== 'mains') return now - noticedAt >= onBatterySec ? 'too-long' : null
  return unreachable === null ? 'too-short' : unreachable.length > 0 ? 'unreachable' : null
}

export const failRehearsal = (
  rehearsal: UpsRehearsal,
  failure: UpsRehearsal['failure'],
  now: number,
): UpsRehearsal => ({
  ...rehearsal,
  state: 'failed',
  failure,
  endedAt: now,
})

/** Follows the plug. The monitor adds what was reachable, and whether a notification was sent. */
export function advanceRehearsal(rehearsal: UpsRehearsal, facts: Facts): UpsRehearsal {
  const { reading, now } = facts
  const failure = failureOf(rehearsal, facts)
  if (failure) return failRehearsal(rehearsal, failure, now)
  if (reading?.source === 'battery') {
    const state = rehearsal.unreachable === null ? 'checking' : 'on-battery'
    return { ...rehearsal, state, noticedAt: rehearsal.noticedAt ?? now, runtimeSec: reading.runtimeSec }
  }
  return rehearsal.noticedAt !== null && reading?.source === 'mains'
    ? { ...rehearsal, state: 'passed', endedAt: now }
    : rehearsal
}
