import type { ClusterStatus } from '@steward/contracts'
import type { Clock } from '../../../runtime/clock.ts'

/** How far many readings are, and how long the rest takes at the same speed. */
export function createProgress(clock: Pick<Clock, 'monotonic'>) {
  const fromMs = clock.monotonic()
  let left: readonly string[] = []
  let done = 0
  let doneBefore = 0
  return {
    /** The subject of each reading that is left. */
    note(parts: readonly string[]) {
      left = parts
      doneBefore = done
    },
    done: () => void (done += 1),
    now(): Pick<ClusterStatus, 'firstLook'> {
      const count = left.length - (done - doneBefore)
      const [most] = [...Map.groupBy(left, (part) => part)].toSorted(([, a], [, b]) => b.length - a.length)
      if (!most || count <= 0 || done === 0) return {}
      return { firstLook: { part: most[0], seconds: roundUp(((clock.monotonic() - fromMs) / 1000 / done) * count) } }
    },
  }
}

/** It is an estimate, and each new value is sent to all who watch. */
const roundUp = (seconds: number) => (seconds <= 5 ? 5 : Math.ceil(seconds / 10) * 10)
