import { propertiesOf } from '@steward/contracts'
import {
  findRunbook,
  hasRunEnded,
  runbooks,
  say,
  TicketExpired,
  type RunRecord,
  serverTraitsOf,
} from '@steward/runbooks'
import type { RunHistory } from '../../../data/store/tables/run-history.ts'
import type { RunStore } from '../../../data/store/tables/runs.ts'
import { unixSeconds, type Clock } from '../../../runtime/clock.ts'
import type { Log } from '../../../runtime/log.ts'
import type { Credentials } from '../credentials.ts'
import { toEngineError } from '../execute/errors.ts'
import { readingsOutdatedBy } from '../execute/outdated-readings.ts'
import type { Planner } from '../plan/plans.ts'
import type { RunService } from '../service.ts'
import { previewRunOf } from './next-run.ts'
import type { Scheduler } from './scheduler.ts'

type Deps = {
  clock: Clock
  log: Log
  store: Pick<RunStore, 'find'>
  history: Pick<RunHistory, 'awaitingCleanUp'>
  service: Pick<RunService, 'scheduleCleanUp'>
  scheduler: Pick<Scheduler, 'all' | 'skip'>
  makePlan: Planner
  credentials: Pick<Credentials, 'currentActorOf'>
}

/** Schedules the runs that remove what other runs have created, such as the snapshots of an expired save point. */
export type CleanUps = {
  /** Call when a run has ended or a user has signed in: there may be something to schedule. */
  note(ended?: RunRecord): void
  check(): Promise<void>
  /** Ended runs whose clean-up could not be scheduled yet. Their credentials are still needed. */
  pending(): readonly RunRecord[]
  stop(): Promise<void>
}

const leaving = runbooks.filter((book) => 'cleanUp' in book).map(({ id }) => id)
const cleaning = runbooks.filter((book) => 'isNeedless' in book || book.traits?.cancelsCleanUp).map(({ id }) => id)
/**
 * How long after its time a clean-up is still scheduled. Any later, a change that was confirmed so long ago would be a
 * surprise.
 */
const lateSec = 30 * 86_400
const againMs = 60_000

/** The guests of which a run may have removed a snapshot, as a restore does. One with a clean-up looks after its own. */
const changedSnapshotsOf = (run: RunRecord): string[] =>
  leaving.includes(run.runbook)
    ? []
    : readingsOutdatedBy([run]).flatMap(({ round, target }) => (round === 'snapshots' ? (target ?? []) : []))

/** Whether a run was about what a clean-up would remove. The subject of that is a guest, or a save point's name. */
function concerns(done: RunRecord, cleanUp: Pick<RunRecord, 'runbook' | 'input'>): boolean {
  const subjectOf = ({ runbook, input }: typeof cleanUp) => findRunbook(runbook)?.subject(input).id
  if (changedSnapshotsOf(done).includes(subjectOf(cleanUp) ?? '')) return true
  if (serverTraitsOf(done.runbook).cancelsCleanUp)
    return [subjectOf(done), propertiesOf(done.input).name].includes(subjectOf(cleanUp))
  return done.runbook === cleanUp.runbook && subjectOf(done) === subjectOf(cleanUp)
}

/**
 * Missing clean-ups are found by comparing ended runs with the schedules, so none is lost if Steward stops right after
 * a run. A clean-up is scheduled once the run's user is signed in again
 * (docs/dev/decisions/0022-clean-ups-are-schedules.md).
 */
export function createCleanUps(deps: Deps): CleanUps {
  const { clock, log, store, history, service, scheduler, makePlan, credentials } = deps
  let dueAtMs = 0
  let isStopped = false
  let running: Promise<void> = Promise.resolve()
  let pending: readonly RunRecord[] = []
  /** Runs that have left nothing to remove, or whose clean-up is scheduled. */
  const handled = new Set<number>()
  const doneByHand: RunRecord[] = []

  function cleanUpOf(record: RunRecord) {
    const cleanUp = findRunbook(record.runbook)?.cleanUp?.(record.input, record.facts, record)
    return cleanUp && cleanUp.at + lateSec > unixSeconds(clock) ? cleanUp : null
  }

  async function scheduleAfter(record: RunRecord) {
    const cleanUp = cleanUpOf(record)
    if (cleanUp)
      await service.scheduleCleanUp(await credentials.currentActorOf(record), { ...cleanUp, follows: record.id })
    handled.add(record.id)
  }

  /** Ends the schedules that a manual clean-up, a Keep or a restore has made unnecessary, so that no sign-in is kept for them. */
  async function skipNeedless(done: RunRecord) {
    for (const schedule of scheduler.all()) {
      if (schedule.follows === null || schedule.cluster !== done.cluster) continue
      const book = findRunbook(schedule.runbook)
      if (!concerns(done, schedule)) continue
      const { input, readings } = await makePlan(
        await credentials.currentActorOf(previewRunOf(schedule).record),
        schedule,
      )
      if (book?.isNeedless?.(input, readings))
        await scheduler.skip(schedule, { state: 'cancelled', problem: say('engine.overtaken', { id: done.id }) })
    }
  }

  async function work() {
    if (isStopped || clock.monotonic() < dueAtMs) return
    dueAtMs = Infinity
    const scheduled = new Set(scheduler.all().map(({ follows }) => follows))
    const due: RunRecord[] = []
    for (const { id, cluster } of await history.awaitingCleanUp(leaving, unixSeconds(clock) - lateSec)) {
      const record = scheduled.has(id) || handled.has(id) ? undefined : (await store.find(cluster, id))?.record
      if (record && hasRunEnded(record) && cleanUpOf(record)) due.push(record)
    }
    pending = due
    for (const record of pending) await scheduleAfter(record).catch(tryAgain)
    // If this fails, the schedule finds nothing to do at its time.
    for (const done of doneByHand.splice(0)) await skipNeedless(done).catch(() => undefined)
  }

  function tryAgain(error: unknown) {
    if (toEngineError(error) instanceof TicketExpired) return
    log.warn({ err: error }, 'a clean-up could not be scheduled yet')
    dueAtMs = Math.min(dueAtMs, clock.monotonic() + againMs)
  }

  const check = () => (running = running.then(work).catch(tryAgain))
  return {
    check,
    pending: () => pending.filter(({ id }) => !handled.has(id)),
    stop() {
      isStopped = true
      return running
    },
    note(ended) {
      // A retried child run can turn its batch into a success.
      if (ended && ended.parent !== null && handled.delete(ended.parent)) dueAtMs = 0
      if (ended && !hasRunEnded(ended)) return
      const mayHaveCleaned = ended && (cleaning.includes(ended.runbook) || changedSnapshotsOf(ended).length > 0)
      if (ended && !mayHaveCleaned && !leaving.includes(ended.runbook)) return
      if (mayHaveCleaned && ended.planned?.follows === undefined) doneByHand.push(ended)
      dueAtMs = 0
      void check()
    },
  }
}
