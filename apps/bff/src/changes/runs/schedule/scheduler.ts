import type { ScheduleResult } from '@steward/contracts'
import type { RunRecord } from '@steward/runbooks'
import PQueue from 'p-queue'
import type { RunStore, Transaction } from '../../../data/store/tables/runs.ts'
import { isRecurring, type Schedule, type ScheduleStore } from '../../../data/store/tables/schedules.ts'
import type { RunCheckpoint, StoredRun } from '../../../data/store/tables/stored-run.ts'
import { unixSeconds, type Clock } from '../../../runtime/clock.ts'
import type { Log } from '../../../runtime/log.ts'
import type { RunExecutor } from '../execute/run-executor.ts'
import { createDueChecks } from './due-checks.ts'
import { afterResult, previewRunOf, skippedRun, startedRun, waitingForTime, type SkipReason } from './next-run.ts'
import type { ScheduleEdit, StartCheck, StartDecision } from './start-check.ts'

export type NewSchedule = Omit<Schedule, 'id' | 'run' | 'status'>

/**
 * Fires schedules. They are kept in memory, because they are checked every few seconds. `edit` and `skip` return false
 * if the schedule has fired or changed since the caller read it.
 */
export type Scheduler = {
  all(): Schedule[]
  /** The schedule that will create the run with this id. */
  ofRun(run: number): Schedule | null
  /** The id of the run, scheduled or started, that this user requested with this idempotency key. */
  runByKey(cluster: string, user: string, key: string): Promise<number | null>
  /** Returns the id of the first run; for a repeated request, the same id. `prepare` runs before the schedule can fire. */
  add(schedule: NewSchedule, prepare: (run: number) => Promise<void>): Promise<number>
  edit(schedule: Schedule, edit: ScheduleEdit, prepare: () => Promise<void>): Promise<boolean>
  /** Ends the next run without starting it. */
  skip(schedule: Schedule, skip: SkipReason): Promise<boolean>
  /** Removes a recurring schedule. The id of its next run is never used. */
  remove(schedule: Schedule): Promise<boolean>
  /** Gives the next run of each recurring schedule a new id, because lost data may have used the reserved one. */
  renumber(): Promise<void>
  /** Starts a check of every waiting schedule. */
  wake(): void
  forget(cluster: string): Promise<void>
  stop(): Promise<void>
}

type Deps = {
  clock: Clock
  log: Log
  store: ScheduleStore
  runs: Pick<RunStore, 'byKey' | 'create' | 'note' | 'reserveId'>
  executor: Pick<RunExecutor, 'go' | 'close'>
  check: StartCheck
  /** Called with the preview of a changed schedule, and with each run that a schedule has created. */
  onChange: (record: RunRecord) => void
}

export async function createScheduler(deps: Deps): Promise<Scheduler> {
  const { clock, store, runs, executor, onChange } = deps
  const schedules = new Map((await store.list()).map((schedule) => [schedule.id, schedule]))
  /** Writes are made one at a time, so that a cancel and a start cannot both succeed. */
  const writes = new PQueue({ concurrency: 1 })
  const checks = createDueChecks(deps, schedules, (schedule, decision) =>
    ifUnchanged(schedule, () => apply(schedule, decision)),
  )

  const ifUnchanged = (schedule: Schedule, write: () => Promise<void>) =>
    writes.add(async () => {
      if (schedules.get(schedule.id) !== schedule) return false
      await write()
      return true
    })

  const logState = ({ id, user, state, pausedFor }: RunRecord) =>
    runs.note(id, unixSeconds(clock), user, {
      step: null,
      kind: 'state',
      text: pausedFor ? `paused-${pausedFor}` : state,
    })

  async function update(schedule: Schedule, edit: ScheduleEdit) {
    const next = { ...schedule, ...edit }
    await store.save(next)
    schedules.set(next.id, next)
    const { record } = previewRunOf(next)
    if (edit.status && !next.recurring) await logState(record)
    onChange(record)
  }

  /** Stores the run and, in the same transaction, removes the schedule or moves it to its next time. */
  async function createRun(
    schedule: Schedule,
    run: StoredRun,
    { since, result }: { since?: RunCheckpoint; result: ScheduleResult | undefined },
  ): Promise<boolean> {
    const { id } = schedule
    const next = result && (await moveOn(deps, schedule, { ...result, run: schedule.run }))
    const also = (transaction: Transaction) => (next ? store.save(next, transaction) : store.remove(id, transaction))
    const { kind } = await runs.create(run, {
      reserved: schedule.run,
      requester: schedule.confirmed.by,
      also,
      ...(since && { since }),
    })
    if (kind !== 'created') return false
    if (next) schedules.set(id, next)
    else schedules.delete(id)
    return true
  }

  async function skip(schedule: Schedule, why: SkipReason, result: ScheduleResult = skippedByUser(schedule)) {
    const run = skippedRun(schedule, why, unixSeconds(clock))
    if (!(await createRun(schedule, run, { result }))) throw new Error(`run ${schedule.run} could not be stored`)
    await logState(run.record)
    await executor.close(run.record, run.plan)
    onChange(run.record)
  }

  async function apply(schedule: Schedule, decision: StartDecision): Promise<void> {
    switch (decision.kind) {
      case 'wait':
        if (schedule.status.kind === 'waiting' && schedule.status.reason === decision.reason) return
        return update(schedule, { status: { kind: 'waiting', reason: decision.reason } })
      case 'skip':
        return skip(schedule, { state: 'cancelled', problem: decision.problem })
      case 'stop':
        return update(schedule, { status: { kind: 'stopped', problem: decision.problem } })
      case 'fail':
        return skip(schedule, { state: 'failed', problem: decision.result.says }, decision.result)
      case 'edit':
        return update(schedule, decision.edit)
      case 'start': {
        const run = startedRun(schedule, decision.made, unixSeconds(clock))
        if (!(await createRun(schedule, run, { since: decision.made.since, result: decision.result })))
          return apply(schedule, { kind: 'wait', reason: 'busy' })
        executor.go(run.record, run.plan)
        onChange(run.record)
      }
    }
  }

  const scheduler: Scheduler = {
    all: () => [...schedules.values()],
    ofRun: (run) => scheduler.all().find((schedule) => schedule.run === run) ?? null,
    async runByKey(cluster, user, key) {
      const same = scheduler
        .all()
        .find((schedule) => schedule.cluster === cluster && schedule.confirmed.by === user && schedule.key === key)
      return same?.run ?? runs.byKey(cluster, user, key)
    },
    async add(wanted, prepare) {
      const { cluster, user, key } = wanted
      const run = await writes.add(async () => {
        const known = await scheduler.runByKey(cluster, user, key)
        if (known !== null) return known
        const reserved = await runs.reserveId()
        await prepare(reserved)
        const schedule = await store.create({ ...wanted, run: reserved, status: waitingForTime })
        schedules.set(schedule.id, schedule)
        const { record } = previewRunOf(schedule)
        if (!schedule.recurring) await logState(record)
        onChange(record)
        return reserved
      })
      scheduler.wake()
      return run
    },
    edit: (schedule, edit, prepare) =>
      ifUnchanged(schedule, async () => {
        await prepare()
        await update(schedule, edit)
      }),
    skip: (schedule, why) => ifUnchanged(schedule, () => skip(schedule, why)),
    remove: (schedule) =>
      ifUnchanged(schedule, async () => {
        await store.remove(schedule.id)
        schedules.delete(schedule.id)
        onChange(previewRunOf(schedule).record)
      }),
    renumber: () =>
      writes.add(async () => {
        for (const schedule of scheduler.all().filter(isRecurring))
          await update({ ...schedule, run: await runs.reserveId() }, {})
      }),
    wake: checks.wake,
    forget: (cluster) =>
      writes.add(async () => {
        for (const schedule of scheduler.all().filter((other) => other.cluster === cluster)) {
          schedules.delete(schedule.id)
          if (schedule.recurring) continue
          const { record, plan } = skippedRun(schedule, { state: 'given-up', problem: null }, unixSeconds(clock))
          await executor.close(record, plan)
        }
        await store.forget(cluster)
      }),
    async stop() {
      await checks.stop()
      await writes.onIdle()
    },
  }
  return scheduler
}

const skippedByUser = ({ window }: Schedule): ScheduleResult => ({
  dueAt: window.from,
  run: null,
  state: 'skipped',
  says: null,
  lateSec: 0,
  missedBefore: 0,
})

async function moveOn({ runs, clock }: Deps, schedule: Schedule, result: ScheduleResult): Promise<Schedule | null> {
  if (!isRecurring(schedule)) return null
  const run = await runs.reserveId()
  return { ...schedule, ...afterResult(schedule, result, unixSeconds(clock)), run, key: `schedule:${run}` }
}
