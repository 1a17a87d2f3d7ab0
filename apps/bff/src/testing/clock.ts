import { systemClock, type Clock } from '../runtime/clock.ts'

export type TestClock = Clock & {
  /** Lets this much time pass at once. */
  jump(seconds: number): void
  /** Sets the wall clock forward or back, as NTP does. No time passes. */
  setWallClock(bySeconds: number): void
}

/** Sleeps up to this length end after `turnMs`, so that loops run often. Longer ones wait for their time. */
const shortMs = 5000
const turnMs = 100

/** Real time with an offset that a test can move. */
export function testClock(): TestClock {
  let offset = 0
  let wallOffset = 0
  const sleepers = new Set<{ untilMs: number; wake: () => void }>()
  const monotonic = () => systemClock.monotonic() + offset
  return {
    now: () => Math.round(Date.now() + offset + wallOffset),
    monotonic,
    setWallClock: (bySeconds) => void (wallOffset += bySeconds * 1000),
    jump(seconds) {
      offset += seconds * 1000
      for (const { untilMs, wake } of sleepers) if (untilMs <= monotonic()) wake()
    },
    sleep: (ms, signal) =>
      new Promise((done) => {
        if (signal?.aborted) return done()
        const lengthMs = ms <= shortMs ? Math.min(ms, turnMs) : ms
        const sleeper = { untilMs: monotonic() + lengthMs, wake }
        const timer = setTimeout(wake, lengthMs)
        function wake() {
          clearTimeout(timer)
          sleepers.delete(sleeper)
          signal?.removeEventListener('abort', wake)
          done()
        }
        sleepers.add(sleeper)
        signal?.addEventListener('abort', wake, { once: true })
      }),
  }
}
