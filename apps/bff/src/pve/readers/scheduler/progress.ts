import type { ClusterStatus } from '@steward/contracts'
import type { Clock } from '../../../runtime/clock.ts'

/** Tracks the progress of a batch of readings, and estimates the remaining time. */
export function createScanProgress(clock: Pick<Clock, 'monotonic'>) {
  const fromMs = clock.monotonic()
  let left: readonly string[] = []
  let done = 0
  let doneBefore = 0
  return {
    /** Records the remaining readings, each by the name of its subject. */
    note(subjects: readonly string[]) {
      left = subjects
      doneBefore = done
    },
    done: () => void (done += 1),
    now(): Pick<ClusterStatus, 'firstLook'> {
      const count = left.length - (done - doneBefore)
      const [most] = [...Map.groupBy(left, (subject) => subject)].toSorted(([, a], [, b]) => b.length - a.length)
      if (!most || count <= 0 || done === 0) return {}
      return { firstLook: { part: most[0], seconds: roundUp(((clock.monotonic() - fromMs) / 1000 / done) * count) } }
    },
  }
}

/** Rounded coarsely: it is only an estimate, and each new value is sent to every open page. */
const roundUp = (seconds: number) => (seconds <= 5 ? 5 : Math.ceil(seconds / 10) * 10)
