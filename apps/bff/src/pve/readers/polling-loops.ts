import type { Clock } from '../../runtime/clock.ts'
import type { Log } from '../../runtime/log.ts'

/** Loops that run until `signal` aborts, and whose pauses can all be ended at once. */
export function createPollingLoops(
  { cluster, clock, log }: { cluster: { id: string }; clock: Clock; log: Log },
  signal: AbortSignal,
) {
  let wakeUp = new AbortController()
  const endOfPause = () => AbortSignal.any([signal, wakeUp.signal])
  let pauseEnds = endOfPause()
  const pause = (ms: number) => clock.sleep(ms, pauseEnds)

  /** Repeats a step until the poller stops. An unexpected reply must not stop polling or crash the process. */
  async function repeat(step: () => Promise<void>, onDefect: () => void = () => {}) {
    while (!signal.aborted) {
      try {
        await step()
      } catch (error) {
        log.error({ err: error, cluster: cluster.id }, 'a round of reading failed unexpectedly')
        onDefect()
        await pause(1000)
      }
    }
  }

  function endPauses() {
    wakeUp.abort()
    wakeUp = new AbortController()
    pauseEnds = endOfPause()
  }

  return { repeat, pause, endPauses }
}
