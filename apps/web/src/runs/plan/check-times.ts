import { scheduleLimits } from '@steward/contracts'

export type ScheduleTimes = { from: number | null; until: number | null }
type Problem = 'laterEmpty' | 'laterPassed' | 'laterWrong' | 'laterTooFar' | 'laterTooLong'
type Checked = { planned: { from: number; until: number }; problem?: never } | { planned?: never; problem: Problem }

/** The same limits as on the server. A start in the past is allowed while the latest start is still ahead. */
export function validateScheduleTimes({ from, until }: ScheduleTimes, now: number): Checked {
  if (from === null || until === null) return { problem: 'laterEmpty' }
  if (Math.max(from, until) <= now) return { problem: 'laterPassed' }
  if (until <= from) return { problem: 'laterWrong' }
  if (from > now + scheduleLimits.farthestSec) return { problem: 'laterTooFar' }
  if (until - from > scheduleLimits.longestWindowSec) return { problem: 'laterTooLong' }
  return { planned: { from, until } }
}
