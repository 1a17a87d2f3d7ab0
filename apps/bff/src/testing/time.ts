import { setTimeout as delay } from 'node:timers/promises'
import type { Simulator } from '@steward/testing/start-simulator'
import { advanceClocks, type TestClock } from './clock.ts'
import { askSimulators, finishWork, isAnythingRunning, runningTestServers } from './idle.ts'
import { ioCount, ioProgress } from './io.ts'

// The clocks of servers and simulators stand still. Time moves in steps: finish all work, then advance the clocks
// together. A slow machine takes longer for a step, but gets as much done in it.

type Check<T> = () => Promise<T | null | undefined | false> | T | null | undefined | false

const stepMs = 50
let steps = 0
let stepsInProgress = 0

/** Advances all clocks at once, so that a call at which PVE waits takes as long on Steward's clock. */
export async function advanceAll(ms: number): Promise<void> {
  steps += 1
  await advanceClocks(ms, askSimulators(ms / 1000))
}

async function asStep(work: () => Promise<void>): Promise<void> {
  stepsInProgress += 1
  await work().finally(() => (stepsInProgress -= 1))
}

/** Lets a twentieth of a second pass for all servers and simulators, after their work is done. */
export const advanceOneTick = (): Promise<void> =>
  asStep(async () => {
    const fromMs = performance.now()
    // Blocked work may be waiting for another program or a connection's timeout, which both run in real time.
    if ((await finishWork()) === 'blocked' || !isAnythingRunning())
      await delay(Math.max(0, fromMs + stepMs - performance.now()))
    await advanceAll(stepMs)
  })

const shortWaitSteps = 5
/** Steps that are further apart belong to different waits. */
const maxGapMs = 1000

/**
 * A test may await something that needs time, such as a call that PVE answers after a lock's timeout. So time also
 * passes while this process has nothing to do, and no simulator works for it.
 */
async function advanceWhileWaiting(): Promise<never> {
  const activity = () => `${steps} ${ioProgress()}`
  let last = { steps, atMs: 0, inARow: 0 }
  for (;;) {
    const before = { activity: activity(), usage: performance.eventLoopUtilization() }
    await delay(stepMs / 2, undefined, { ref: false })
    const isUnchanged = () => isAnythingRunning() && stepsInProgress === 0 && activity() === before.activity
    if (!isUnchanged() || performance.eventLoopUtilization(before.usage).utilization > 0.5) continue
    await Promise.all([finishWork(), delay(stepMs / 2, undefined, { ref: false })])
    if (!isUnchanged()) continue
    const sinceMs = Math.round(performance.now() - last.atMs)
    const inARow = last.steps === steps && sinceMs < maxGapMs ? last.inARow + 1 : 1
    last = { steps: steps + 1, atMs: performance.now(), inARow }
    // In a long wait, PVE's delays must not fall behind the timeouts of connections.
    await advanceAll(inARow > shortWaitSteps ? sinceMs : stepMs)
    await finishWork()
  }
}
void advanceWhileWaiting()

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
 * Like `eventually`, but checks while all work waits for the clock. So it does not miss a task that lasts a single tick,
 * and the test can interfere before the run continues.
 */
export const pauseWhen = <T>(check: Check<T>, what: string): Promise<T> =>
  eventually(async () => {
    await finishWork()
    return check()
  }, what)

/**
 * Resolves when every loop has run and a further turn of all of them has sent nothing. After it, "nothing was sent" means
 * that the code has decided so, not that it has yet to run.
 */
export async function waitUntilIdle(): Promise<void> {
  for (const server of runningTestServers) server.scan()
  for (let turns = 0, quietTurns = 0; quietTurns < 2 && turns < 20; turns += 1) {
    const before = ioCount()
    await asStep(async () => {
      await advanceAll(100)
      await finishWork()
    })
    quietTurns = ioCount() === before ? quietTurns + 1 : 0
  }
}

/** Advances PVE's and Steward's time together, and waits for what follows from it. */
export async function passTime(world: { simulator: Simulator; steward: { clock: TestClock } }, seconds: number) {
  await world.simulator.advance(seconds)
  world.steward.clock.jump(seconds)
  await waitUntilIdle()
}

/** Polls in real time, for another program, whose clock cannot be advanced, or a server that is never idle. */
export async function pollInRealTime<T>(check: Check<T>, what: string): Promise<T> {
  for (const untilMs = performance.now() + 120_000; performance.now() < untilMs; await delay(stepMs)) {
    const found = await check()
    if (found) return found
    await advanceAll(stepMs)
  }
  throw new Error(`timed out waiting for ${what}`)
}
