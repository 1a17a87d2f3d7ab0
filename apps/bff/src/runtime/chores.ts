import type { Clock } from './clock.ts'
import type { Log } from './log.ts'

/** `quietMs`: how often while no page is open; without it, as often as otherwise. */
export type Chore = { everyMs: number; quietMs?: number; work: () => unknown }

/** Repeats each chore at its own interval. `stop` resolves when the last one has ended. */
export function startChores(
  { clock, log, isQuiet }: { clock: Clock; log: Log; isQuiet: () => boolean },
  chores: readonly Chore[],
) {
  const stop = new AbortController()
  let active = 0
  const running = chores.map(async ({ everyMs, quietMs = everyMs, work }) => {
    while (!stop.signal.aborted) {
      await clock.sleep(isQuiet() ? quietMs : everyMs, stop.signal)
      if (stop.signal.aborted) return
      active += 1
      try {
        await work()
      } catch (error) {
        // An error, such as a full disk, must not end the process: the chore is tried again next time.
        log.error({ err: error }, 'a regular chore failed')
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
