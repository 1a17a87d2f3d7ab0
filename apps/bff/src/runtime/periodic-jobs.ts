import type { Clock } from './clock.ts'
import type { Log } from './log.ts'

/** A periodic job. `quietMs` is its interval while no page is open, and defaults to `everyMs`. */
export type PeriodicJob = { everyMs: number; quietMs?: number; work: () => unknown }

/** Repeats each job at its own interval. `stop` resolves when the last one has ended. */
export function startPeriodicJobs(
  { clock, log, isQuiet }: { clock: Clock; log: Log; isQuiet: () => boolean },
  jobs: readonly PeriodicJob[],
) {
  const stop = new AbortController()
  let active = 0
  const running = jobs.map(async ({ everyMs, quietMs = everyMs, work }) => {
    while (!stop.signal.aborted) {
      await clock.sleep(isQuiet() ? quietMs : everyMs, stop.signal)
      if (stop.signal.aborted) return
      active += 1
      try {
        await work()
      } catch (error) {
        // An error, such as a full disk, must not end the process: the job runs again at its next interval.
        log.error({ err: error }, 'a periodic job failed')
      } finally {
        active -= 1
      }
    }
  })
  return {
    stop: () => stop.abort(),
    isBusy: () => active > 0,
    ended: () => Promise.all(running),
  }
}
