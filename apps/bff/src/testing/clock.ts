import type { Clock } from '../runtime/clock.ts'
import { isAnythingRunning } from './idle.ts'

export type TestClock = Clock & {
  /** Lets this much time pass at once, for this clock alone. */
  jump(seconds: number): void
  /** Sets the wall clock forward or back, as NTP does. No time passes. */
  setWallClock(bySeconds: number): void
}

/** Sleeps up to this length end after `turnMs`, so that loops run often. Longer ones wait for their time. */
const shortMs = 5000
const turnMs = 100
/** As in the system's clock, far from both 0 and the wall clock. */
const monotonicOriginMs = 1e11

/** The time by which all clocks of this process have been advanced together. */
let elapsedMs = 0
let originMs = 0
const sleepers = new Set<{ isDue(): boolean; wake(): void }>()

function wakeSleepers(): void {
  for (const sleeper of sleepers) if (sleeper.isDue()) sleeper.wake()
}

/** Advances all clocks. Sleeps only end once the simulators have followed, so that nobody reads them halfway. */
export async function advanceClocks(ms: number, simulatorsAdvanced: Promise<unknown>): Promise<void> {
  elapsedMs += ms
  await simulatorsAdvanced
  wakeSleepers()
}

/**
 * A fixed hour, so that no test depends on whether a nightly job falls into it. It is yesterday's, so that a test which
 * mixes it with the real time fails at any time of day.
 */
const yesterdayMorningMs = new Date(Date.now() - 86_400_000).setHours(9, 10, 0, 0)

/** The time at which a new clock or simulator begins: that of the running ones, if there are any. */
export function startTimeMs(): number {
  if (!isAnythingRunning()) originMs = yesterdayMorningMs - elapsedMs
  return originMs + elapsedMs
}

/** A clock that stands still until a test or the helpers in `time.ts` advance it. */
export function testClock(): TestClock {
  let jumpedMs = -elapsedMs
  let wallOriginMs = startTimeMs()
  const monotonic = () => monotonicOriginMs + elapsedMs + jumpedMs
  return {
    now: () => Math.round(wallOriginMs + elapsedMs + jumpedMs),
    monotonic,
    setWallClock: (bySeconds) => void (wallOriginMs += bySeconds * 1000),
    jump(seconds) {
      jumpedMs += seconds * 1000
      wakeSleepers()
    },
    sleep: (ms, signal) =>
      new Promise((done) => {
        if (signal?.aborted) return done()
        const untilMs = monotonic() + (ms <= shortMs ? Math.min(ms, turnMs) : ms)
        const sleeper = { isDue: () => untilMs <= monotonic(), wake }
        function wake() {
          sleepers.delete(sleeper)
          signal?.removeEventListener('abort', wake)
          done()
        }
        sleepers.add(sleeper)
        signal?.addEventListener('abort', wake, { once: true })
      }),
  }
}
