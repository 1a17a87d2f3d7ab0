import { isDeepStrictEqual } from 'node:util'
import type { PageCheck } from '@steward/contracts'
import { isAnswer, type PageResponse } from './request.ts'

/** Fewer failures in a row may be a lost packet or a restart of the service. */
const failuresUntilDown = 3

/** The outcome of a page's checks so far. `check` keeps its identity while it says the same. */
export type PageHistory = {
  check: PageCheck
  /** Whether the page has ever sent a response. If not, the fault may lie in Steward's own network. */
  wasReached: boolean
  failures: number
  failingSince: number | null
}

export const emptyPageHistory: PageHistory = {
  check: { state: 'pending', status: null, since: null },
  wasReached: false,
  failures: 0,
  failingSince: null,
}

/** `isExcused`: the guest is booting or being changed, so that a failure does not count. */
export function recordResponse(
  history: PageHistory,
  { status, isRefused, failure }: Omit<PageResponse, 'message'>,
  { now, isExcused }: { now: number; isExcused: boolean },
): PageHistory {
  const { check } = history
  const wasReached = history.wasReached || status !== null
  const checkFor = (state: PageCheck['state'], since: number): PageCheck => {
    const next = {
      state,
      status,
      since: check.state === state ? check.since : since,
      ...(state === 'down' && failure && { failure }),
    }
    return isDeepStrictEqual(next, check) ? check : next
  }
  const become = (state: PageCheck['state'], since = now): PageHistory => ({
    check: checkFor(state, since),
    wasReached,
    failures: 0,
    failingSince: null,
  })
  if (isRefused) return become('needs-approval')
  if (isAnswer(status)) return become('up')
  // Only a good response ends an outage.
  if (check.state === 'down') return isExcused ? history : become('down')
  if (!wasReached) return become('never-reached')
  if (isExcused) return become('starting')
  const failures = history.failures + 1
  const failingSince = history.failingSince ?? now
  if (failures >= failuresUntilDown) return become('down', failingSince)
  const isOutdated = check.state === 'needs-approval' || check.state === 'never-reached'
  return { check: isOutdated ? emptyPageHistory.check : check, wasReached, failures, failingSince }
}

/** After its guest has stopped, a page is neither up nor down until it has had time to start. */
export const recordStop = (history: PageHistory): PageHistory =>
  history.check.state === 'up' || history.check.state === 'down'
    ? { ...emptyPageHistory, wasReached: true, check: { state: 'starting', status: null, since: null } }
    : history
