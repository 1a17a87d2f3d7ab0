import type { Simulator } from '@steward/testing/start-simulator'
import { acquireSimulatorWithSsh } from './acquire-simulator.ts'
import { clockChannelOf } from './clock-channel.ts'
import { startTimeMs } from './clock.ts'
import { heldSimulators } from './idle.ts'

/** An argument for tests of a scenario's own backups, restarts and downloads. */
export const withActivity = '--with-activity'

/** A quiet simulated world whose clock moves together with those of the test's servers. */
export async function openSimulator(args: readonly string[] = []): Promise<Simulator> {
  const own = args.includes(withActivity) ? args.filter((arg) => arg !== withActivity) : [...args, '--quiet']
  const startMs = startTimeMs()
  const simulator = await acquireSimulatorWithSsh([...own, '--held-at', String(startMs)])
  const channel = await clockChannelOf(simulator.control)
  heldSimulators.add(channel)
  // Time may have passed for other worlds while this one's process started.
  const behindMs = startTimeMs() - startMs
  if (behindMs > 0) await simulator.advance(behindMs / 1000)
  let isStopped = false
  return {
    ...simulator,
    async stop() {
      // By a second call, another test may be using the same process.
      if (!isStopped) heldSimulators.delete(channel)
      isStopped = true
      await simulator.stop()
    },
  }
}
