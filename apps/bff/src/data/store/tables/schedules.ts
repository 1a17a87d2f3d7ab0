import type {
  PausedFor,
  RunbookId,
  ScheduleDefinition,
  SchedulePause,
  ScheduleResult,
  TranslatableMessage,
  StartWindow,
} from '@steward/contracts'
import {
  findRunbook,
  newStepRecord,
  readingsVersionOf,
  upgradeReadings,
  type Json,
  type RunActor,
  type RunRecord,
} from '@steward/runbooks'
import type { Selectable } from 'kysely'
import type { Database } from '../database.ts'
import type { Tables } from '../schema.ts'
import type { Transaction } from './runs.ts'
import type { StoredPlan } from './stored-run.ts'
import { parseSealedJson, toSealedJson } from '../sealed-json.ts'

/** The settings and recent history of a schedule that repeats. It plans its run from them each time. */
export type Recurring = Readonly<{
  definition: ScheduleDefinition
  /** The user who has saved it last, and whose permissions it depends on. */
  owner: string
  savedAt: number
  /** The idempotency key of the request that saved it. */
  savedKey: string
  /** Marks the schedule's snapshots. Unlike its id, it is not reused after Steward's data was restored. */
  series: string
  /** For node updates: the guests that root@pam has agreed to migrate or shut down. */
  confirmedGuests: readonly number[]
  /** The ACL entries of the schedule's own token. */
  grants: readonly { path: string; role: string; propagate: boolean }[]
  /** The paths of optional entries that its owner could not grant. Absent before 0.16. */
  ungrantedPaths?: readonly string[]
  paused: SchedulePause | null
  /** When the next time was calculated. It lies in the future if the clock was set back. */
  calculatedAt: number
  /** Newest first. */
  results: readonly ScheduleResult[]
}>

/** The fields of a run's record that come from its plan. */
export type RecordFromPlan = Pick<
  RunRecord,
  'runbook' | 'input' | 'facts' | 'readingsVersion' | 'elsewhere' | 'viaSsh' | 'overrides' | 'steps'
>

type StoredReadings = Pick<RunRecord, 'runbook' | 'input' | 'facts' | 'readingsVersion'>

/** The plan that was shown when the schedule was created. */
export type ConfirmedPlan = {
  /** The user or token that confirmed it. The idempotency key stays theirs when another one takes the schedule over. */
  by: string
  hash: string
  plan: StoredPlan
  record: RecordFromPlan
  /** The child runs of an ad-hoc batch. null for other runbooks, and for batches that were scheduled before 0.4. */
  children: readonly StoredReadings[] | null
  /** Obstacles that the user has seen and chosen to start despite. */
  accepted: readonly TranslatableMessage[]
}

/** A stopped schedule does not fire until its user decides. */
export type ScheduleStatus = { kind: 'waiting'; reason: PausedFor } | { kind: 'stopped'; problem: TranslatableMessage }

/** Creates an ordinary run each time it fires. It holds no locks before that. */
export type Schedule = Readonly<{
  id: number
  cluster: string
  runbook: RunbookId
  input: Json
  /** null: the schedule fires once and is then removed. */
  recurring: Recurring | null
  /** When the next run may start. */
  window: StartWindow
  /** The run only starts if its plan equals `confirmed` and nothing new warns against it. Otherwise only blocks count. */
  mustMatch: boolean
  user: string
  actor: RunActor
  /** The IP address from which the schedule was created. */
  address: string
  createdAt: number
  /** For a clean-up: the run whose result it removes. */
  follows: number | null
  /** The id and idempotency key of the next run. The id is reserved, so it is valid in URLs before the run exists. */
  run: number
  key: string
  confirmed: ConfirmedPlan
  status: ScheduleStatus
}>

export type RecurringSchedule = Schedule & { recurring: Recurring }
export const isRecurring = (schedule: Schedule): schedule is RecurringSchedule => schedule.recurring !== null

export type ScheduleStore = {
  list(): Promise<Schedule[]>
  create(schedule: Omit<Schedule, 'id'>): Promise<Schedule>
  save(schedule: Schedule, transaction?: Transaction): Promise<void>
  remove(id: number, transaction?: Transaction): Promise<void>
  /** Removes a cluster's schedules, with the log lines of their next runs. */
  forget(cluster: string): Promise<void>
}

export const scheduleStore = (database: Database): ScheduleStore => ({
  list: async () =>
    (await database.selectFrom('schedules').selectAll().orderBy('id').execute()).map((row) => fromRow(database, row)),
  async create(schedule) {
    const insert = database.insertInto('schedules').values(toRow(database, schedule))
    return { ...schedule, ...(await insert.returning('id').executeTakeFirstOrThrow()) }
  },
  async save(schedule, transaction = database) {
    await transaction.updateTable('schedules').set(toRow(database, schedule)).where('id', '=', schedule.id).execute()
  },
  async remove(id, transaction = database) {
    await transaction.deleteFrom('schedules').where('id', '=', id).execute()
  },
  async forget(cluster) {
    const runs = database.selectFrom('schedules').select('run').where('cluster', '=', cluster)
    await database.deleteFrom('run_log').where('run', 'in', runs).execute()
    await database.deleteFrom('schedules').where('cluster', '=', cluster).execute()
  },
})

type Row = Selectable<Tables['schedules']>

const toRow = (database: Database, schedule: Omit<Schedule, 'id'>): Omit<Row, 'id'> => ({
  cluster: schedule.cluster,
  runbook: schedule.runbook,
  input: toSealedJson(database, schedule.input),
  recurring: schedule.recurring && JSON.stringify(schedule.recurring),
  window_from: schedule.window.from,
  window_until: schedule.window.until,
  must_match: Number(schedule.mustMatch),
  user: schedule.user,
  actor: JSON.stringify(schedule.actor),
  address: schedule.address,
  created_at: schedule.createdAt,
  follows: schedule.follows,
  run: schedule.run,
  key: schedule.key,
  confirmed: toSealedJson(database, schedule.confirmed),
  status: toSealedJson(database, schedule.status),
})

function fromRow(database: Database, row: Row): Schedule {
  const confirmed: Schedule['confirmed'] = parseSealedJson(database, row.confirmed)
  return {
    id: row.id,
    cluster: row.cluster,
    runbook: row.runbook,
    input: parseSealedJson(database, row.input),
    recurring: JSON.parse(row.recurring ?? 'null'),
    window: { from: row.window_from, until: row.window_until },
    mustMatch: row.must_match === 1,
    user: row.user,
    actor: JSON.parse(row.actor),
    address: row.address,
    createdAt: row.created_at,
    follows: row.follows,
    run: row.run,
    key: row.key,
    confirmed: {
      ...confirmed,
      record: { ...upgrade(confirmed.record), steps: confirmed.record.steps.map(({ id }) => newStepRecord(id)) },
      children: confirmed.children?.map(upgrade) ?? null,
    },
    status: parseSealedJson(database, row.status),
  }
}

function upgrade<Stored extends StoredReadings>(record: Stored): Stored {
  const book = findRunbook(record.runbook)
  const from = { version: record.readingsVersion, input: record.input }
  return {
    ...record,
    facts: book ? upgradeReadings(book, record.facts, from) : record.facts,
    readingsVersion: Math.max(from.version, readingsVersionOf(book)),
  }
}
