import { setImmediate as nextTurn, setTimeout as delay } from 'node:timers/promises'
import { simulatorsInUse, type Simulator } from '@steward/testing/start-simulator'
import type { TestClock } from './clock.ts'
import { ioCount, newestIoAt, nextIoEnd } from './io.ts'

// Tests do not wait for real seconds. Time moves in steps: wait until everything is idle, then advance the clocks of
// all servers and simulators together. A slow machine takes longer for a step, but gets as much done in it.

type Server = { clock: TestClock; isBusy(): boolean; onSkip(seconds: number): void }
type Check<T> = () => Promise<T | null | undefined | false> | T | null | undefined | false

/** The servers that run in this process. */
export const runningTestServers = new Set<Server>()

const stepMs = 50
/** A request that is pending this long is taken to hang, as at a frozen node. Its timeouts run in real time. */
const hangsAfterMs = 250

let busySince: number | null = null

/** Waits for all work that can end by itself. Returns false if some of it hangs. */
async function drain(): Promise<boolean> {
  const fromMs = performance.now()
  for (;;) {
    await nextTurn()
    const now = performance.now()
    busySince = [...runningTestServers].some((server) => server.isBusy()) ? (busySince ?? now) : null
    const ioAt = newestIoAt()
    if (ioAt === null && busySince === null) return true
    const leftMs = Math.min(Math.max(ioAt ?? 0, busySince ?? 0), fromMs + hangsAfterMs) + hangsAfterMs - now
    if (leftMs <= 0) return false
    await nextIoEnd(ioAt === null ? 1 : leftMs)
  }
}

/** Lets a twentieth of a second pass for all servers and simulators, after their work is done. */
export async function advanceOneTick(): Promise<void> {
  const fromMs = performance.now()
  const isIdle = await drain()
  const leftMs = Math.floor(stepMs - (performance.now() - fromMs))
  if (leftMs <= 0) return
  if (!isIdle || runningTestServers.size === 0) return delay(leftMs)
  await Promise.all([...simulatorsInUse.values()].map((simulator) => simulator.advance(leftMs / 1000)))
  for (const server of runningTestServers) {
    server.clock.jump(leftMs / 1000)
    server.onSkip(leftMs / 1000)
  }
}

/** Advances time until the callback returns a value. The limit is in simulated time. */
export async function eventually<T>(check: Check<T>, what: string, { withinSec = 20 } = {}): Promise<T> {
  for (let taken = 0; taken < (withinSec * 1000) / stepMs; taken += 1) {
    const found = await check()
    if (found) return found
    await advanceOneTick()
  }
  throw new Error(`timed out waiting for ${what}`)
}

/**
 * Resolves when every loop has run and a further turn of all of them has sent nothing. After it, "nothing was sent" means
 * that the code has decided so, not that it has yet to run.
 */
export async function waitUntilIdle(): Promise<void> {
  for (let turns = 0, quietTurns = 0; quietTurns < 2 && turns < 20; turns += 1) {
    await Promise.all([...simulatorsInUse.values()].map((simulator) => simulator.advance(0.1)))
    const before = ioCount()
    for (const server of runningTestServers) {
      server.clock.jump(0.1)
      server.onSkip(0.1)
    }
    await drain()
    quietTurns = ioCount() === before ? quietTurns + 1 : 0
  }
}

/** Advances PVE's and Steward's time together, and waits for what follows from it. */
export async function passTime(world: { simulator: Simulator; steward: { clock: TestClock } }, seconds: number) {
  await world.simulator.advance(seconds)
  world.steward.clock.jump(seconds)
  await waitUntilIdle()
}

/**
 * Polls in real time: for another program, whose clock cannot be advanced, or for a state that passes while the server
 * is busy, which `eventually` would miss.
 */
export async function pollInRealTime<T>(check: Check<T>, what: string): Promise<T> {
  for (const untilMs = performance.now() + 120_000; performance.now() < untilMs; await delay(stepMs)) {
    const found = await check()
    if (found) return found
  }
  throw new Error(`timed out waiting for ${what}`)
}
