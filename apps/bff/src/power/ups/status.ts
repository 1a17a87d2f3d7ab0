import type { UpsFailure, UpsReading, UpsStatus } from '@steward/contracts'
import { isRehearsing } from '@steward/verdicts'
import type { UpsFacts } from '@steward/diagnostics'
import type { StoredUps } from '../../data/store/tables/ups.ts'
import { canWaitLonger, shutdownTimeOf, type PowerFacts } from './power-policy.ts'

/** A UPS with what is only kept in memory. */
export type WatchedUps = {
  stored: StoredUps
  reading: UpsReading | null
  failure: UpsFailure | null
  gap: UpsFacts['gap']
  /** When `reading` was asked for (Unix seconds). */
  readAt: number
  charges: { at: number; percent: number }[]
}

export const factsOf = ({
  stored: { automatic, history, rehearsal },
  reading,
  readAt,
}: WatchedUps): PowerFacts | null =>
  automatic && { history, reading, automatic, isRehearsal: isRehearsing(rehearsal), now: readAt }

/** `run`: the automatic shutdown that has not ended yet. */
export function statusOf(ups: WatchedUps, run: number | null): UpsStatus {
  const { stored, reading, failure, gap, readAt, charges } = ups
  const { automatic, history, rehearsal } = stored
  const facts = factsOf(ups)
  const untilLowSec = reading?.untilLowSec ?? null
  return {
    reading,
    failure: failure && { reason: failure, since: history.silentSince ?? readAt },
    outage: history.outage?.isOnBattery
      ? {
          since: history.outage.since,
          shutdownAt: facts && shutdownTimeOf(facts),
          lowAt: untilLowSec === null ? null : readAt + untilLowSec,
          canWait: facts !== null && run === null && canWaitLonger(facts),
          charges,
        }
      : null,
    automatic: automatic && {
      ...automatic.estimate,
      waitSec: automatic.waitSec,
      isReady: automatic.obstacle === null && gap === null,
      canRun: automatic.obstacle === null,
      run,
    },
    rehearsal,
  }
}

const toMinutes = (seconds: number): number => Math.round(seconds / 60)

/** What the rules need. Times are in minutes, so that the rules do not run again for every reading. */
export function ruleFactsOf(ups: WatchedUps, shuttingDownBy: number | null): UpsFacts {
  const { stored, reading, readAt } = ups
  const { outage, wornSince } = stored.history
  const status = statusOf(ups, null)
  const shutdownAt = status.outage?.shutdownAt ?? null
  const untilLowSec = reading?.untilLowSec ?? null
  const worstSec = stored.automatic?.estimate.worstSec ?? 0
  // While it charges, the runtime says nothing about the battery.
  const isCharged = reading?.source === 'mains' && (reading.chargePercent ?? 100) >= 95
  return {
    name: stored.name,
    host: stored.host,
    failure: status.failure,
    wornSince,
    gap: ups.gap,
    isAutomatic: stored.automatic !== null,
    obstacle: stored.automatic?.obstacle ?? null,
    outage: outage && {
      since: outage.since,
      isOnBattery: outage.isOnBattery,
      isRehearsal: isRehearsing(stored.rehearsal),
      shutdownInMin: shutdownAt === null ? null : Math.max(1, toMinutes(shutdownAt - readAt)),
      runtimeMin: typeof reading?.runtimeSec === 'number' ? toMinutes(reading.runtimeSec) : null,
    },
    shortfall: !isCharged
      ? 'unknown'
      : untilLowSec !== null && untilLowSec < worstSec
        ? { batteryMin: Math.floor(untilLowSec / 60), shutdownMin: Math.ceil(worstSec / 60) }
        : null,
    shuttingDownBy,
  }
}
