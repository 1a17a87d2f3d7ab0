import { type Clock, systemClock } from '../runtime/clock.ts'
import { serve } from '../serve.ts'

/** Runs Steward for several browser tests in one process, because loading it takes longer than most tests. */
export type HostMessage =
  /** Answered with the address and the set-up code. */
  { type: 'start'; env: Record<string, string | undefined> } | { type: 'skip'; seconds: number } | { type: 'stop' }

let close: (() => Promise<void>) | null = null
let clock = skippingClock()

process.on('message', (message: HostMessage) => {
  // An error ends the process, and the test with it.
  void answer(message).then((reply) => process.send?.(reply))
})

async function answer(message: HostMessage): Promise<object> {
  if (message.type === 'skip') {
    clock.skip(message.seconds * 1000)
    return {}
  }
  await close?.()
  close = null
  if (message.type === 'stop') return {}
  clock = skippingClock()
  const served = await serve(message.env, () => {}, clock)
  close = () => served.steward.close()
  return { url: served.url, setupCode: served.steward.door.code() }
}

/** The system's clock, on which time can also pass at once. */
function skippingClock(): Clock & { skip(ms: number): void } {
  let skippedMs = 0
  const sleeps = new Set<AbortController>()
  const monotonic = () => systemClock.monotonic() + skippedMs
  async function sleep(ms: number, signal?: AbortSignal): Promise<void> {
    const untilMs = monotonic() + ms
    const skipped = new AbortController()
    sleeps.add(skipped)
    await systemClock.sleep(ms, AbortSignal.any(signal ? [signal, skipped.signal] : [skipped.signal]))
    sleeps.delete(skipped)
    if (skipped.signal.aborted && monotonic() < untilMs) await sleep(untilMs - monotonic(), signal)
  }
  return {
    now: () => systemClock.now() + skippedMs,
    monotonic,
    sleep,
    skip(ms) {
      skippedMs += ms
      for (const running of sleeps) running.abort()
    },
  }
}
