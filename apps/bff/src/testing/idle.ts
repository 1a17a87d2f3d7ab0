import { setImmediate as nextTurn } from 'node:timers/promises'
import type { ClockChannel } from './clock-channel.ts'
import { allIoEnded, hasPendingIo, ioProgress } from './io.ts'

/** The servers that run in this process. */
export const runningTestServers = new Set<{ isBusy(): boolean; scan(): void }>()
/** The simulators whose clock is held. */
export const heldSimulators = new Set<ClockChannel>()

export const isAnythingRunning = (): boolean => runningTestServers.size + heldSimulators.size > 0

export const askSimulators = (seconds: number | 'busy'): Promise<boolean[]> =>
  Promise.all([...heldSimulators].map((channel) => channel(seconds)))

/** More than a TLS handshake takes, during which no progress shows. */
const roundTripsUntilBlocked = 5
/** Most work ends within the first pause, and then costs no request to the simulators. */
const firstPauseMs = 20
const pauseMs = 4

const usesFiles = (): boolean => process.getActiveResourcesInfo().some((name) => /^FSReq|CloseReq/.test(name))

/**
 * Waits for all work that can end without time passing. Work is blocked, as at a frozen node, if it makes no progress
 * while the simulators answer other requests. Unlike a time limit, that means the same on a busy machine.
 */
export async function finishWork(): Promise<'idle' | 'blocked'> {
  for (let stalled = 0; stalled < roundTripsUntilBlocked;) {
    await nextTurn()
    const isServerBusy = [...runningTestServers].some((server) => server.isBusy())
    if (!hasPendingIo() && !isServerBusy) return 'idle'
    const before = ioProgress()
    await allIoEnded(stalled === 0 && hasPendingIo() ? firstPauseMs : pauseMs)
    const isWorking =
      ioProgress() !== before || usesFiles() || (await askSimulators('busy')).includes(true) || ioProgress() !== before
    stalled = isWorking ? 0 : stalled + 1
  }
  return 'blocked'
}
