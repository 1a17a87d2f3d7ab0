import { setImmediate } from 'node:timers/promises'
import type { HistoryLimitDays } from '@steward/contracts'
import { findRunbook } from '@steward/runbooks'
import type { RunHistory } from '../../data/store/tables/run-history.ts'
import type { JsonSetting } from '../../data/store/tables/settings.ts'
import { descriptionOf } from '../../data/store/tables/stored-run.ts'
import { daySec } from '../../runtime/clock.ts'
import type { Log } from '../../runtime/log.ts'
import { summaryOf } from './rows.ts'

export type HistoryKeeper = {
  /** Stores what the runs that have ended show. After an update it works through the earlier ones, newest first. */
  summarize(): Promise<void>
  /** Removes the runs that are older than the user's limit, if there is one. */
  sweep(now: number): Promise<void>
  keptDays: JsonSetting<HistoryLimitDays>
}

type Deps = { log: Log; history: RunHistory; keptDays: JsonSetting<HistoryLimitDays> }

/** SQLite blocks the process, so the work is done in small parts, and a round leaves the rest to the next. */
const runsAtOnce = 25
const partsPerRound = 80

async function inParts(work: () => Promise<number>): Promise<void> {
  for (let part = 0; part < partsPerRound && (await work()) === runsAtOnce; part += 1) await setImmediate()
}

export function createHistoryKeeper({ log, history, keptDays }: Deps): HistoryKeeper {
  const failed: number[] = []
  const summarizeRun: Parameters<RunHistory['summarize']>[2] = (id, read) => {
    try {
      const { run, children } = read()
      const { runbook, input, facts } = run.record
      const description = { ...descriptionOf(run) }
      const cleanUp = findRunbook(runbook)?.cleanUp?.(input, facts, run.record)
      const summary = summaryOf({ ...run, description }, children)
      return { record: run.record, summary, description, cleanUpAt: cleanUp ? Math.ceil(cleanUp.at) : null }
    } catch (error) {
      // One run must not hold up the others. It is tried again after a restart.
      log.error({ err: error, run: id }, 'a finished run could not be summarised')
      failed.push(id)
      return null
    }
  }
  return {
    keptDays,
    summarize: () => inParts(() => history.summarize(runsAtOnce, failed, summarizeRun)),
    async sweep(now) {
      const days = await keptDays.read()
      if (days !== null) await inParts(() => history.removeOlderThan(now - days * daySec, runsAtOnce))
    },
  }
}
