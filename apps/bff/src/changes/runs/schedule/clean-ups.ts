import { findRunbook, isOver, isScheduled, runbooks, TicketGone, type RunRecord } from '@steward/runbooks'
import type { RunStore } from '../../../data/store/tables/runs.ts'
import { seconds, type Clock } from '../../../runtime/clock.ts'
import type { Log } from '../../../runtime/log.ts'
import type { RunExecutor } from '../execute/run-executor.ts'
import type { Person } from '../person.ts'
import type { Planner } from '../plan/plans.ts'
import type { RunService } from '../service.ts'

type Deps = {
  clock: Clock
  log: Log
  store: Pick<RunStore, 'ofRunbooks' | 'find'>
  service: Pick<RunService, 'schedule'>
  executor: Pick<RunExecutor, 'overtake'>
  makePlan: Planner
  /** Throws TicketGone unless the person who started the run is signed in. */
  starterOf: (record: RunRecord) => Person
}

/** Schedules the runs that remove what others have made, such as the snapshots of a save point when it expires. */
export type CleanUps = {
  /** A run has ended, or a person has signed in: there may be something to schedule. */
  note(ended?: RunRecord): void
  look(): Promise<void>
  stop(): Promise<void>
}

const leaving = runbooks.filter((book) => 'cleanUp' in book).map(({ id }) => id)
const cleaning = runbooks.filter((book) => 'isNeedless' in book).map(({ id }) => id)
/** Later, a change that was confirmed so long ago would be a surprise. */
const lateSec = 30 * 86_400
const againMs = 60_000

/**
 * Nothing is stored for it: the runs themselves show which clean-up is missing. So one is also scheduled if Steward
 * ended right after the run, as soon as its user is signed in again (docs/decisions/0022-clean-ups-are-planned-changes.md).
 */
export function createCleanUps({ clock, log, store, service, executor, makePlan, starterOf }: Deps): CleanUps {
  let dueAtMs = 0
  let isStopped = false
  let atWork: Promise<void> = Promise.resolve()
  /** Runs that have left nothing to remove. */
  const tidy = new Set<number>()
  const doneByHand: RunRecord[] = []

  async function scheduleAfter(record: RunRecord) {
    const later = findRunbook(record.runbook)?.cleanUp?.(record.input, record.facts)
    const isLeft = later && later.at + lateSec > seconds(clock)
    if (!isLeft || (await service.schedule(starterOf(record), { ...later, follows: record.id })) === null)
      tidy.add(record.id)
  }

  /** A person has removed it early, so no sign-in needs to be kept for it. */
  async function endNeedless(done: RunRecord, scheduled: readonly RunRecord[]) {
    const book = findRunbook(done.runbook)
    const subjectOf = ({ input }: RunRecord) => book?.subject(input).id
    for (const record of scheduled) {
      if (record.cluster !== done.cluster || record.runbook !== done.runbook || subjectOf(record) !== subjectOf(done))
        continue
      const { input, facts } = await makePlan(starterOf(record), record)
      const stored = await store.find(record.cluster, record.id)
      if (stored && isScheduled(stored.record) && book?.isNeedless?.(input, facts))
        await executor.overtake(stored, done.id)
    }
  }

  async function work() {
    if (isStopped || clock.monotonic() < dueAtMs) return
    dueAtMs = Infinity
    const own = (await store.ofRunbooks(cleaning)).filter(({ planned }) => planned?.follows !== undefined)
    const followed = new Set(own.map(({ planned }) => planned?.follows))
    const scheduled = own.filter((record) => isScheduled(record) && !isOver(record))
    const ended = (await store.ofRunbooks(leaving)).filter(
      (one) => isOver(one) && !followed.has(one.id) && !tidy.has(one.id),
    )
    for (const record of ended) await scheduleAfter(record).catch(tryAgain)
    // Otherwise it ends at its time.
    for (const done of doneByHand.splice(0)) await endNeedless(done, scheduled).catch(() => undefined)
  }

  function tryAgain(error: unknown) {
    if (error instanceof TicketGone) return
    log.warn({ err: error }, 'a clean-up could not be scheduled yet')
    dueAtMs = Math.min(dueAtMs, clock.monotonic() + againMs)
  }

  const look = () => (atWork = atWork.then(work).catch(tryAgain))
  return {
    look,
    stop() {
      isStopped = true
      return atWork
    },
    note(ended) {
      if (ended && !(isOver(ended) && [...leaving, ...cleaning].includes(ended.runbook))) return
      if (ended && cleaning.includes(ended.runbook) && ended.planned?.follows === undefined) doneByHand.push(ended)
      dueAtMs = 0
      void look()
    },
  }
}
