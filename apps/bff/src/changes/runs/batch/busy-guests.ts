import type { RunCheck, RunPlan } from '@steward/contracts'
import type { Clock } from '../../../runtime/clock.ts'

/** A hibernated guest keeps its lock until it is started. */
const isPassing = ({ id, passes, says }: RunCheck): boolean =>
  passes === true || (id === 'lock' && says.params?.['lock'] !== 'suspended')

/** Whether a plan cannot start now, but probably can soon. */
export function isHeldUp({ plan }: { plan: RunPlan }): boolean {
  if (plan.missing.length > 0) return false
  const blocks = plan.checks.filter(({ level }) => level === 'block')
  // What blocks a guest in the middle of another change may be gone at its end.
  return plan.busyWith !== null || (blocks.length > 0 && blocks.every(isPassing))
}

/** The child runs of one batch that wait for their guest, while the others go ahead. */
export type BusyChildren = {
  isWaiting(child: number): boolean
  /** Returns false once the child run has waited long enough. */
  postpone(child: number): boolean
}

const longestWaitMs = 3600_000
/** Each attempt is a plan of several requests, so the pause grows with the wait. */
const pauseMs = { min: 5000, max: 60_000 }

export function createBusyChildren(clock: Pick<Clock, 'monotonic'>): BusyChildren {
  const waits = new Map<number, { sinceMs: number; retryAtMs: number }>()
  return {
    isWaiting(child) {
      const wait = waits.get(child)
      return wait !== undefined && clock.monotonic() < wait.retryAtMs
    },
    postpone(child) {
      const nowMs = clock.monotonic()
      const sinceMs = waits.get(child)?.sinceMs ?? nowMs
      waits.set(child, { sinceMs, retryAtMs: nowMs + Math.min(pauseMs.min + (nowMs - sinceMs) / 4, pauseMs.max) })
      return nowMs - sinceMs < longestWaitMs
    },
  }
}
