import { randomUUID } from 'node:crypto'
import type {
  KeptRunbookId,
  RunbookId,
  RunLock,
  RunLogEntry,
  RunSubject,
  TranslatableMessage,
} from '@steward/contracts'
import { tasksOf, type LogLine, type RunRecord } from '@steward/runbooks'
import { sql } from 'kysely'
import { z } from 'zod'
import { maskGuestSecrets } from '@steward/pve-format'
import type { Database } from '../database.ts'
import {
  assertNoInterveningRun,
  findInterveningRun,
  findLockingRun,
  insertLocks,
  InterveningRunError,
  lockKey,
  locksOf,
  lockState,
  lockStateOf,
} from './run-locks.ts'
import type { RunCheckpoint, StoredPlan, StoredRun } from './stored-run.ts'
import { parseRun, parseRunPlan, parseRunRecord, selectRuns } from './run-rows.ts'
import { toSealedJson } from '../sealed-json.ts'

export type NewRun = { record: Omit<RunRecord, 'id'>; plan: StoredPlan }

/**
 * Why a run could not be stored: the same request already exists (`same`), another run has locked the subject (`busy`),
 * or another run has changed it since planning began.
 */
export type RunConflict = { kind: 'same'; id: number } | { kind: 'busy'; id: number } | { kind: 'touched'; id: number }

export type Transaction = Pick<Database, 'updateTable' | 'deleteFrom'>

type CreateOptions = {
  /** An id from `reserveId`. */
  reserved?: number
  /** Refuse the run if another run has changed its objects after this checkpoint. */
  since?: RunCheckpoint
  /** The owner of the idempotency key, if that is not the run's user. */
  requester?: string
  /** Further writes that succeed or fail together with the insert. */
  also?: (transaction: Transaction) => Promise<void>
}

/** Runs with their logs, to which lines are only added. Each save is on disk before it resolves. */
export type RunStore = {
  create(run: NewRun, options?: CreateOptions): Promise<{ kind: 'created'; id: number } | RunConflict>
  moment(): Promise<RunCheckpoint>
  /** The id of a run that has changed one of these objects since the checkpoint, which makes earlier readings stale. */
  touchedBy(cluster: string, locks: readonly RunLock[], since: RunCheckpoint): Promise<number | null>
  save(record: RunRecord): Promise<void>
  /** Runs from one-time schedules that are unfinished or began after this time, and all failed ones of `lasting`. */
  fromSchedules(since: number, lasting: readonly KeptRunbookId[]): Promise<StoredRun[]>
  /** True if a later run of the same runbook has succeeded on the same subject. */
  hasSucceededAfter(run: StoredRun, options?: { sameInput: true }): Promise<boolean>
  /** True if this request has succeeded in a later run. */
  isFollowedBy(run: RunRecord, request: { runbook: RunbookId; input: unknown }): Promise<boolean>
  /** All stored runs of these runbooks, in all clusters. */
  ofRunbooks(runbooks: readonly KeptRunbookId[]): Promise<RunRecord[]>
  /** The unfinished runs, and the newest that are no child runs. */
  recent(cluster: string): Promise<StoredRun[]>
  /** The runbook's newest run in each cluster. */
  newestOf(runbook: RunbookId): Promise<RunRecord[]>
  /** Appends a line to the run's log. */
  note(run: number, at: number, user: string, line: LogLine): Promise<void>
  find(cluster: string, id: number): Promise<StoredRun | null>
  childrenOf(parent: number, options?: { except: readonly number[] }): Promise<StoredRun[]>
  /** The newest run that does the remainder of this one. */
  continuationOf(run: Pick<RunRecord, 'cluster' | 'id'>): Promise<StoredRun | null>
  log(run: number): Promise<RunLogEntry[]>
  /** The titles of stored runs, in all clusters. */
  titles(runs: readonly number[]): Promise<Map<number, TranslatableMessage>>
  /** Runs of all clusters that were active when the process ended. */
  unfinished(): Promise<StoredRun[]>
  /** The PVE tasks of all runs that have been active since this time. */
  tasksSince(at: number): Promise<string[]>
  /** The id of a run that has locked one of these objects. */
  busy(cluster: string, locks: readonly RunLock[]): Promise<number | null>
  /**
   * The VMIDs in the plans of unfinished runs and of schedules, including those of guests that they have yet to create.
   */
  heldGuests(cluster: string): Promise<ReadonlySet<string>>
  /** Runs on a subject that wait for a user. */
  waitingOn(cluster: string, subject: RunSubject): Promise<StoredRun[]>
  /** Removes the runs of a removed cluster, because another one may later get its id. The audit log keeps what was done. */
  forget(cluster: string): Promise<void>
  /** Reserves an id for a run that needs it before it is stored. */
  reserveId(): Promise<number>
  /** The id of the run that this user started with this idempotency key. */
  byKey(cluster: string, user: string, key: string): Promise<number | null>
}

const recentRuns = 300
const hasInput = (input: unknown) => sql<boolean>`record -> '$.input' = json(${JSON.stringify(input)})`

// oxlint-disable-next-line max-lines-per-function -- a flat list of queries
export function runStore(database: Database): RunStore {
  const readPlan = (text: string): StoredPlan => parseRunPlan(database, text)
  const read = (row: Parameters<typeof parseRun>[1]): StoredRun => parseRun(database, row)
  /** The confirmed plans of runs that schedules have yet to create. */
  async function scheduledPlans() {
    const plans = sql<string>`confirmed -> '$.plan'`.as('plan')
    const rows = await database.selectFrom('schedules').select(['run as id', 'cluster', plans]).execute()
    return rows.map((row) => ({ ...row, plan: readPlan(row.plan) }))
  }
  const select = () => selectRuns(database)
  const unfinishedIds = database.selectFrom('runs').select('id').where('active', '>', lockState.ended)
  const idOf = async (query: Promise<{ id: number } | undefined>) => (await query)?.id ?? null
  const successesAfter = ({ cluster, id }: RunRecord, runbook: RunbookId) =>
    database
      .selectFrom('runs')
      .select('id')
      .where('cluster', '=', cluster)
      .where('id', '>', id)
      .where('runbook', '=', runbook)
      .where('state', '=', 'succeeded')
  const byKey = (cluster: string, user: string, key: string) =>
    idOf(
      database
        .selectFrom('runs')
        .select('id')
        .where('cluster', '=', cluster)
        .where('user', '=', user)
        .where('key', '=', key)
        .executeTakeFirst(),
    )
  return {
    busy: (cluster, locks) => findLockingRun(database, cluster, locks),
    byKey,
    async moment() {
      // Schedules are read first: one that fires in between is then found as a run.
      const scheduled = await database.selectFrom('schedules').select('run').execute()
      const [newest, active] = await Promise.all([
        database
          .selectFrom('runs')
          .select(({ fn }) => fn.max('id').as('id'))
          .executeTakeFirst(),
        database.selectFrom('runs').select(['id', 'active']).where('active', '>', lockState.ended).execute(),
      ])
      const waiting = scheduled.map(({ run }) => ({ id: run, active: lockState.waiting }))
      return { last: newest?.id ?? 0, active: new Map([...waiting, ...active].map((run) => [run.id, run.active])) }
    },
    touchedBy: (cluster, requested, since) => findInterveningRun(database, { cluster, locks: requested, since }),
    async heldGuests(cluster) {
      const rows = await database
        .selectFrom('run_holds')
        .select(['cluster', 'subject'])
        .where('run', 'in', unfinishedIds)
        .where('subject', 'like', 'guest/%')
        .execute()
      const scheduled = (await scheduledPlans()).flatMap((schedule) =>
        locksOf(schedule.plan).filter(
          (lock) => lock.kind === 'guest' && (lock.cluster ?? schedule.cluster) === cluster,
        ),
      )
      const held = rows.flatMap((row) => (row.cluster === cluster ? row.subject.slice('guest/'.length) : []))
      return new Set([...held, ...scheduled.map(({ id }) => id)])
    },
    reserveId: () =>
      database.transaction().execute(async (transaction) => {
        // Ids are never reused, so inserting and deleting a row reserves its id.
        const empty = { cluster: '', user: '', parent: null, subject: '', active: 0, started_at: 0 }
        const { id } = await transaction
          .insertInto('runs')
          .values({ ...empty, key: randomUUID(), record: '{}', plan: '{}' })
          .returning('id')
          .executeTakeFirstOrThrow()
        await transaction.deleteFrom('runs').where('id', '=', id).execute()
        return id
      }),
    async create({ record, plan }, { reserved, since, also, requester: user = record.user } = {}) {
      const { cluster, key, parent } = record
      const values = {
        ...(reserved === undefined ? {} : { id: reserved }),
        cluster,
        user,
        key,
        parent,
        subject: lockKey(plan.subject),
        active: lockStateOf(record),
        started_at: record.startedAt,
        record: toSealedJson(database, record),
        plan: toSealedJson(database, plan, record),
      }
      try {
        // The database decides, because two requests may arrive at the same time.
        return await database.transaction().execute(async (transaction) => {
          const { id } = await transaction.insertInto('runs').values(values).returning('id').executeTakeFirstOrThrow()
          await insertLocks(transaction, { id, cluster, plan })
          if (since) await assertNoInterveningRun(transaction, { cluster, locks: locksOf(plan), since, own: id })
          await also?.(transaction)
          return { kind: 'created', id }
        })
      } catch (error) {
        if (error instanceof InterveningRunError) return { kind: 'touched', id: error.by }
        const same = await byKey(cluster, user, key)
        if (same !== null) return { kind: 'same', id: same }
        const other = await findLockingRun(database, cluster, locksOf(plan))
        if (other !== null) return { kind: 'busy', id: other }
        throw error
      }
    },
    async save(record) {
      const write = (active: number) =>
        database
          .updateTable('runs')
          .set({ record: toSealedJson(database, record), active })
          .where('id', '=', record.id)
          .execute()
      const lock = lockStateOf(record)
      try {
        await write(lock)
      } catch (error) {
        // While another run has locked the subject, this run only follows its own task. The lock is checked again
        // before each write.
        if (lock !== lockState.locked) throw error
        await write(lockState.waiting)
      }
    },
    async fromSchedules(since, lasting) {
      const isScheduledOnce = sql<boolean>`record ->> '$.planned.from' is not null and record ->> '$.planned.schedule' is null`
      const ids = () => database.selectFrom('runs').select('id')
      const candidates = unfinishedIds
        .unionAll(ids().where(isScheduledOnce).where('started_at', '>', since))
        .unionAll(ids().where('runbook', 'in', lasting).where('state', '=', 'failed'))
      return (await select().where('id', 'in', candidates).where(isScheduledOnce).execute()).map(read)
    },
    async hasSucceededAfter({ record, plan }, options) {
      const later = successesAfter(record, record.runbook)
        .where('subject', '=', lockKey(plan.subject))
        .$if(options !== undefined, (query) => query.where(hasInput(record.input)))
      return (await later.executeTakeFirst()) !== undefined
    },
    isFollowedBy: async (run, { runbook, input }) =>
      (await successesAfter(run, runbook).where(hasInput(input)).executeTakeFirst()) !== undefined,
    async ofRunbooks(runbooks) {
      const rows = await database.selectFrom('runs').select(['id', 'record']).where('runbook', 'in', runbooks).execute()
      return rows.toSorted((a, b) => a.id - b.id).map((row) => parseRunRecord(database, row))
    },
    async recent(cluster) {
      const parents = database
        .selectFrom('runs')
        .select('id')
        .where('cluster', '=', cluster)
        .where('parent', 'is', null)
      const ids = await parents.orderBy('id', 'desc').limit(recentRuns).execute()
      const wanted = [...ids, ...(await unfinishedIds.execute())].map(({ id }) => id)
      const runs = (await select().where('id', 'in', wanted).orderBy('id', 'desc').execute()).map(read)
      return runs.filter(({ record }) => record.cluster === cluster)
    },
    async newestOf(runbook) {
      const newest = database
        .selectFrom('runs')
        .select(({ fn }) => fn.max('id').as('id'))
        .where('runbook', '=', runbook)
        .groupBy('cluster')
      return (await select().where('id', 'in', newest).execute()).map((row) => parseRunRecord(database, row))
    },
    async note(run, at, user, { step, kind, text }) {
      // In one statement: the engine and a user may add a line at the same moment.
      await sql`insert into run_log (run, seq, at, step, kind, text, user)
        select ${run}, coalesce(max(seq), 0) + 1, ${at}, ${step}, ${kind}, ${maskGuestSecrets(text).slice(0, 4000)}, ${user}
        from run_log where run = ${run}`.execute(database)
    },
    async find(cluster, id) {
      const row = await select().where('cluster', '=', cluster).where('id', '=', id).executeTakeFirst()
      return row ? read(row) : null
    },
    async waitingOn(cluster, subject) {
      const rows = await select()
        .where('cluster', '=', cluster)
        .where('subject', '=', lockKey(subject))
        .where('active', '=', lockState.waiting)
        .execute()
      return rows.map(read)
    },
    async childrenOf(parent, { except } = { except: [] }) {
      const children = select().where('parent', '=', parent).where('id', 'not in', except)
      return (await children.orderBy('id').execute()).map(read)
    },
    async continuationOf({ cluster, id }) {
      const rows = await select().where('continues', '=', id).orderBy('id', 'desc').execute()
      return rows.map(read).find(({ record }) => record.cluster === cluster && record.parent === null) ?? null
    },
    async log(run) {
      const rows = await database.selectFrom('run_log').selectAll().where('run', '=', run).orderBy('seq').execute()
      return rows.map(({ at, step, kind, text, user }) => ({ at, step, kind: Kind.parse(kind), text, user }))
    },
    async titles(runs) {
      const rows = await database.selectFrom('runs').select(['id', 'plan']).where('id', 'in', runs).execute()
      const all = [...(await scheduledPlans()), ...rows.map(({ id, plan }) => ({ id, plan: readPlan(plan) }))]
      return new Map(all.filter(({ id }) => runs.includes(id)).map(({ id, plan }) => [id, plan.title]))
    },
    async forget(cluster) {
      await database.deleteFrom('runs').where('cluster', '=', cluster).execute()
    },
    async tasksSince(at) {
      const logged = sql<{ id: number }>`select run from run_log where kind in ('state', 'person') and at >= ${at}`
      const rows = await select().where('id', 'in', unfinishedIds.unionAll(logged)).execute()
      return rows.flatMap((row) => tasksOf(parseRunRecord(database, row)))
    },
    async unfinished() {
      return (await select().where('id', 'in', unfinishedIds).orderBy('id').execute()).map(read)
    },
  }
}

const Kind = z.enum(['state', 'call', 'answer', 'task', 'person'])
