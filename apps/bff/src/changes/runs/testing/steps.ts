import { finishWork } from '../../../testing/idle.ts'
import { advanceAll, advanceOneTick } from '../../../testing/time.ts'
import type { RunWorld } from './world.ts'

/**
 * Advances PVE's and Steward's time, and lets each loop that is due run once. A run that polls never becomes idle, so
 * `passTime` would let it poll twenty times.
 */
export async function stepTime({ simulator, steward }: RunWorld, seconds: number): Promise<void> {
  await simulator.advance(seconds)
  steward.clock.jump(seconds)
  await finishWork()
}

const tickMs = 50
const singleTicks = 20
const longStepTicks = 5

/**
 * Lets ticks pass until `look` returns a value; null if it has not by then. A tick takes `tickSec` on Steward's clock,
 * which should be as long as at PVE's speed. Most waits end soon, and the others go on in longer steps.
 */
export async function tickUntil<T>(
  { steward }: Pick<RunWorld, 'steward'>,
  { ticks, tickSec }: { ticks: number; tickSec: number },
  look: () => Promise<T | null | undefined | false>,
): Promise<T | null> {
  for (let passed = 0; passed <= ticks;) {
    const found = await look()
    if (found) return found
    const step = passed < singleTicks ? 1 : Math.max(1, Math.min(longStepTicks, ticks - passed))
    if (step > 1) await advanceAll((step - 1) * tickMs)
    steward.clock.jump(step * tickSec)
    await advanceOneTick()
    passed += step
  }
  return null
}
