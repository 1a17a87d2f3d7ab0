import type { UpsReading } from '@steward/contracts'
import type { AutomaticShutdown, PowerHistory } from '../../data/store/tables/ups.ts'

// When a power cut shuts everything down, and when the guests start again. Pure; times are in Unix seconds.

/** Some models report a low battery for a few seconds. */
const steadySec = 8
/** A shorter outage is a flicker, however weak the battery. */
const flickerSec = 30
/** A shorter return of the mains does not restart the countdown. */
const mainsBackSec = 15
/** As in NUT's own monitor. */
const silenceSec = 15
const mainsHeldSec = 120
/** For a UPS that reports neither its runtime nor its charge. */
const rechargeSec = 1800
export const waitLongerSec = 300

export const emptyHistory: PowerHistory = {
  outage: null,
  mainsSince: null,
  lowSince: null,
  wornSince: null,
  silentSince: null,
  forced: null,
}

/** After a long break, the power may have returned, and a NUT server that is still booting must not count as silent. */
export function historyAfterRestart({ outage, forced }: PowerHistory, now: number): PowerHistory {
  return { ...emptyHistory, forced, outage: outage && Math.abs(now - outage.seenAt) <= mainsHeldSec ? outage : null }
}

/** `reading` is null without a usable answer, which neither begins nor ends an outage. */
export function advanceHistory(before: PowerHistory, reading: UpsReading | null, now: number): PowerHistory {
  if (!reading) return { ...before, mainsSince: null, silentSince: before.silentSince ?? now }
  const isOnBattery = reading.source === 'battery'
  const mainsSince = isOnBattery ? null : (before.mainsSince ?? now)
  const isOver = mainsSince !== null && now - mainsSince >= mainsBackSec
  const outage = before.outage ?? { since: now, extraSec: 0, isCancelled: false, isRequested: false }
  return {
    outage: isOnBattery || (before.outage && !isOver) ? { ...outage, seenAt: now, isOnBattery } : null,
    mainsSince,
    lowSince: isOnBattery && reading.isLow ? (before.lowSince ?? now) : null,
    wornSince: reading.isWorn ? (before.wornSince ?? now) : null,
    silentSince: null,
    forced: reading.isForced ? (before.forced ?? { since: now, isHandled: false }) : null,
  }
}

export type PowerFacts = {
  history: PowerHistory
  reading: UpsReading | null
  automatic: Pick<AutomaticShutdown, 'waitSec' | 'estimate'>
  /** Only a low battery starts the shutdown then. */
  isRehearsal: boolean
  now: number
}

/** The last moment at which the slowest shutdown still ends before the battery is low. */
const latestStartOf = ({ reading, automatic, now }: PowerFacts): number =>
  now + (reading?.untilLowSec ?? Infinity) - automatic.estimate.worstSec

/** When the shutdown begins unless the power returns; null if only a low battery would start it. */
export function shutdownTimeOf(facts: PowerFacts): number | null {
  const { outage } = facts.history
  if (!outage || outage.isCancelled || facts.isRehearsal) return null
  const byTimer = outage.since + facts.automatic.waitSec + outage.extraSec
  return Math.max(outage.since + flickerSec, Math.min(byTimer, latestStartOf(facts)))
}

/** Without a runtime, nothing says that waiting is safe. */
export const canWaitLonger = (facts: PowerFacts): boolean =>
  typeof facts.reading?.untilLowSec === 'number' &&
  (shutdownTimeOf(facts) ?? Infinity) + waitLongerSec <= latestStartOf(facts)

export type ShutdownReason = 'forced' | 'low' | 'silent' | 'time' | 'requested'

export function shutdownReasonOf(facts: PowerFacts): ShutdownReason | null {
  const { history, isRehearsal, now } = facts
  const { forced, lowSince, silentSince } = history
  const hasLasted = (since: number | null, seconds: number) => since !== null && now - since >= seconds
  if (forced && !forced.isHandled) return 'forced'
  if (!history.outage?.isOnBattery) return null
  if (history.outage.isRequested) return 'requested'
  if (hasLasted(lowSince, steadySec)) return 'low'
  if (hasLasted(silentSince, silenceSec) && !isRehearsal) return 'silent'
  return now >= (shutdownTimeOf(facts) ?? Infinity) ? 'time' : null
}

/** Whether a shutdown that has not reached the nodes is turned back. */
export function mayStartAgain({ history: { mainsSince }, reading, automatic, now }: PowerFacts): boolean {
  if (!reading || reading.isForced || mainsSince === null || now - mainsSince < mainsHeldSec) return false
  const { untilLowSec, chargePercent } = reading
  // A full battery does not get any better.
  if (untilLowSec !== null) return untilLowSec >= automatic.estimate.worstSec || (chargePercent ?? 0) >= 100
  return chargePercent === null ? now - mainsSince >= rechargeSec : chargePercent >= 80
}
