import type { FindingSeverity, HistoryKind, HistoryProblem, HistoryState } from '@steward/contracts'
import { sql } from 'kysely'
import { z } from 'zod'
import { seriesBlockIndexOf, withBlockValue, type SeriesBlock } from './history-blocks.ts'
import type { Database } from '../database.ts'

/** An object's last known state, and since when it has had it (Unix seconds). */
export type TrackedObject = {
  kind: HistoryKind
  id: string
  name: string
  state: string
  node: string | null
  startedAt: number | null
  since: number
  /** Since when PVE's list has not contained it. */
  missingSince: number | null
  /** When a backup last locked it while it was stopped. */
  backedUpAt?: number
}

/** A recorded change. A state with the same time replaces the earlier one. */
export type ObjectChange = { key: string; at: number } & (
  | { what: 'gone' | 'named' }
  /** `notBefore`: history that began earlier belongs to a former guest with this VMID, whatever its name. */
  | { what: 'new'; notBefore?: number }
  | { what: 'state'; state: string; node: string | null }
)

export const historyKeyOf = (kind: HistoryKind, id: string) => `${kind}/${id}`

/** A period during which Steward could read the cluster. */
export type PollingPeriod = { at: number; until: number }

/** A problem with its subject. `finding` is the same each time the problem returns. */
export type OpenedProblem = {
  finding: string
  kind: string
  subject: string
  rule: string
  severity: FindingSeverity
  params: Record<string, string | number>
  at: number
}
export type HistoryUpdate = {
  cluster: string
  watch: PollingPeriod
  notes: readonly ObjectChange[]
  /** All present objects, by `keyOf`. */
  now: ReadonlyMap<string, TrackedObject>
  begun: readonly OpenedProblem[]
  /** When each problem ended, by `finding`. */
  ended: ReadonlyMap<string, number>
}
export type HistoryMeasurement = {
  key: string
  unit: 'used' | 'celsius'
  name: string
  step: number
  at: number
  value: number
  max: number | null
}
export type StoredHistorySubject = {
  id: number
  kind: HistoryKind
  subject: string
  name: string
  since: number
  goneAt: number | null
}
export type StoredSeries = {
  unit: 'used' | 'celsius'
  name: string
  step: number
  max: number | null
  blocks: SeriesBlock[]
}
export type StateChange = HistoryState & {
  subject: number
  /** The previous state, if it is still stored. */ before: string | null
  beforeNode: string | null
}

export type HistoryStore = {
  followed(
    cluster: string,
  ): Promise<{ subjects: Map<string, TrackedObject>; problems: Set<string>; watch: PollingPeriod | null }>
  write(written: HistoryUpdate): Promise<void>
  measure(cluster: string, measured: readonly HistoryMeasurement[]): Promise<void>
  watched(cluster: string, since: number): Promise<PollingPeriod[]>
  /** The most recent object with this id. */
  subject(cluster: string, kind: HistoryKind, id: string): Promise<StoredHistorySubject | null>
  subjects(cluster: string, ids: readonly number[]): Promise<StoredHistorySubject[]>
  ofKind(cluster: string, kind: HistoryKind): Promise<StoredHistorySubject[]>
  /** Objects that were added or removed after `since`. */
  comeAndGone(cluster: string, since: number): Promise<StoredHistorySubject[]>
  /** An object's states, oldest first, starting with its state at `since`. */
  states(subject: number, since: number): Promise<HistoryState[]>
  /** The state changes after `since`. Unknown states are omitted: a missing reading is not a change of the object. */
  stateChanges(cluster: string, since: number): Promise<StateChange[]>
  series(subject: number, since: number): Promise<StoredSeries[]>
  /** All problems that existed at any time after `since`, newest first. */
  problems(cluster: string, since: number, about?: { kind: string; subject: string }): Promise<HistoryProblem[]>
  removeOlderThan(at: number): Promise<void>
  forget(cluster: string): Promise<void>
}

const Kind = z.enum(['guest', 'node', 'storage'])
const Unit = z.enum(['used', 'celsius'])
const Severity = z.enum(['critical', 'warning', 'notice'])
const Params = z.record(z.string(), z.union([z.string(), z.number()]))
const maxProblems = 500

// oxlint-disable-next-line max-lines-per-function -- a flat list of queries
export function historyStore(database: Database): HistoryStore {
  const toSubject = (row: {
    id: number
    kind: string
    subject: string
    name: string
    since: number
    gone_at: number | null
  }) => ({
    id: row.id,
    kind: Kind.parse(row.kind),
    subject: row.subject,
    name: row.name,
    since: row.since,
    goneAt: row.gone_at,
  })
  const subjectRows = () =>
    database.selectFrom('history_subjects').select(['id', 'kind', 'subject', 'name', 'since', 'gone_at'])

  return {
    async followed(cluster) {
      const there = await database
        .selectFrom('history_subjects')
        .selectAll()
        .where('cluster', '=', cluster)
        .where('gone_at', 'is', null)
        .execute()
      const problems = await database
        .selectFrom('history_problems')
        .select('finding')
        .where('cluster', '=', cluster)
        .where('ended_at', 'is', null)
        .execute()
      const watch = await database
        .selectFrom('history_watch')
        .select(['at', 'until'])
        .where('cluster', '=', cluster)
        .orderBy('at', 'desc')
        .executeTakeFirst()
      const subjects = there.map((row): [string, TrackedObject] => {
        const kind = Kind.parse(row.kind)
        const { subject: id, name, state, node } = row
        const followed = {
          kind,
          id,
          name,
          state,
          node,
          startedAt: row.started_at,
          since: row.state_at,
          missingSince: null,
        }
        return [historyKeyOf(kind, id), followed]
      })
      return {
        subjects: new Map(subjects),
        problems: new Set(problems.map(({ finding }) => finding)),
        watch: watch ?? null,
      }
    },
    write: ({ cluster, watch, notes, now, begun, ended }) =>
      database.transaction().execute(async (transaction) => {
        await transaction
          .insertInto('history_watch')
          .values({ cluster, ...watch })
          .onConflict((conflict) => conflict.columns(['cluster', 'at']).doUpdateSet({ until: watch.until }))
          .execute()
        for (const note of notes) await take(transaction, { cluster, note, now: now.get(note.key) })
        for (const { params, ...problem } of begun)
          await transaction
            .insertInto('history_problems')
            .values({ cluster, ...problem, params: JSON.stringify(params), ended_at: null })
            .execute()
        for (const [finding, at] of ended)
          await transaction
            .updateTable('history_problems')
            .set({ ended_at: at })
            .where('cluster', '=', cluster)
            .where('finding', '=', finding)
            .where('ended_at', 'is', null)
            .execute()
      }),
    measure: (cluster, measured) =>
      database.transaction().execute(async (transaction) => {
        for (const reading of measured) await keep(transaction, cluster, reading)
      }),
    watched: (cluster, since) =>
      database
        .selectFrom('history_watch')
        .select(['at', 'until'])
        .where('cluster', '=', cluster)
        .where('until', '>=', since)
        .orderBy('at')
        .execute(),
    async subject(cluster, kind, id) {
      const row = await subjectRows()
        .where('cluster', '=', cluster)
        .where('kind', '=', kind)
        .where('subject', '=', id)
        .orderBy(sql`gone_at is null`, 'desc')
        .orderBy('gone_at', 'desc')
        .executeTakeFirst()
      return row ? toSubject(row) : null
    },
    subjects: async (cluster, ids) =>
      (
        await subjectRows()
          .where('cluster', '=', cluster)
          .where('id', 'in', sql<number>`(select value from json_each(${JSON.stringify(ids)}))`)
          .execute()
      ).map(toSubject),
    ofKind: async (cluster, kind) =>
      (
        await subjectRows()
          .where('cluster', '=', cluster)
          .where('kind', '=', kind)
          .where('gone_at', 'is', null)
          .execute()
      ).map(toSubject),
    comeAndGone: async (cluster, since) =>
      (
        await subjectRows()
          .where('cluster', '=', cluster)
          .where((where) => where.or([where('since', '>=', since), where('gone_at', '>=', since)]))
          .execute()
      ).map(toSubject),
    async states(subject, since) {
      const { rows } = await sql<HistoryState>`
        select at, state, node from history_states where subject = ${subject} and at >= coalesce(
          (select max(at) from history_states where subject = ${subject} and at <= ${since}), ${since}) order by at`.execute(
        database,
      )
      return rows
    },
    async stateChanges(cluster, since) {
      const { rows } = await sql<StateChange>`
        select changed.subject, changed.at, changed.state, changed.node, before.state as before, before.node as beforeNode
        from history_states changed
        join history_subjects own on own.id = changed.subject and own.cluster = ${cluster}
        left join history_states before on before.subject = changed.subject and before.at = (
          select max(at) from history_states where subject = changed.subject and at < changed.at and state not in ('unknown', 'node-offline'))
        where changed.at >= ${since} and changed.state not in ('unknown', 'node-offline') order by changed.at`.execute(
        database,
      )
      return rows
    },
    async series(subject, since) {
      const rows = await database
        .selectFrom('history_series')
        .selectAll()
        .where('subject', '=', subject)
        .orderBy('name')
        .execute()
      return Promise.all(
        rows.map(async ({ id, unit, name, step, max }) => ({
          unit: Unit.parse(unit),
          name,
          step,
          max,
          blocks: await database
            .selectFrom('history_values')
            .select(['block', 'points'])
            .where('series', '=', id)
            .where('block', '>=', seriesBlockIndexOf(since))
            .execute(),
        })),
      )
    },
    async problems(cluster, since, about) {
      const rows = await database
        .selectFrom('history_problems')
        .selectAll()
        .where('cluster', '=', cluster)
        .$if(about !== undefined, (query) =>
          query.where('kind', '=', about?.kind ?? '').where('subject', '=', about?.subject ?? ''),
        )
        .where((where) =>
          where.or([where('at', '>=', since), where('ended_at', 'is', null), where('ended_at', '>=', since)]),
        )
        .orderBy('at', 'desc')
        .limit(maxProblems)
        .execute()
      return rows.map(({ finding, rule, severity, params, at, ended_at: endedAt }) => ({
        id: finding,
        rule,
        severity: Severity.parse(severity),
        params: Params.parse(JSON.parse(params)),
        at,
        endedAt,
      }))
    },
    removeOlderThan: (at) =>
      database.transaction().execute(async (transaction) => {
        const old = [
          // Keep each object's last state before the cut-off: it still applies at that time.
          sql`delete from history_states where at < ${at} and exists (select 1 from history_states later where later.subject = history_states.subject and later.at > history_states.at and later.at <= ${at})`,
          sql`delete from history_values where block < ${seriesBlockIndexOf(at)}`,
          sql`delete from history_problems where ended_at < ${at}`,
          sql`delete from history_watch where until < ${at}`,
          sql`delete from history_subjects where gone_at < ${at}`,
        ]
        for (const removal of old) await removal.execute(transaction)
      }),
    async forget(cluster) {
      for (const table of ['history_watch', 'history_problems', 'history_subjects'] as const)
        await database.deleteFrom(table).where('cluster', '=', cluster).execute()
    },
  }
}

type Taken = { cluster: string; note: ObjectChange; now: TrackedObject | undefined }

async function take(transaction: Database, { cluster, note, now }: Taken): Promise<void> {
  const cut = note.key.indexOf('/')
  const [kind, subject] = [note.key.slice(0, cut), note.key.slice(cut + 1)]
  const own = transaction
    .selectFrom('history_subjects')
    .select('id')
    .where('cluster', '=', cluster)
    .where('kind', '=', kind)
    .where('subject', '=', subject)
  if (note.what === 'gone') {
    const { id } = await own.where('gone_at', 'is', null).executeTakeFirstOrThrow()
    await transaction.updateTable('history_subjects').set({ gone_at: note.at }).where('id', '=', id).execute()
    await noteState(transaction, { subject: id, at: note.at, state: 'gone', node: null })
    return
  }
  if (!now) return
  const { name, state, node, since, startedAt } = now
  const current = { name, state, node, state_at: since, started_at: startedAt }
  if (note.what === 'new') {
    // An object that is restored with the same name and number counts as the same.
    const before = await own
      .where('name', '=', name)
      .where('since', '>=', note.notBefore ?? 0)
      .orderBy('id', 'desc')
      .executeTakeFirst()
    if (before)
      await transaction
        .updateTable('history_subjects')
        .set({ gone_at: null, ...current })
        .where('id', '=', before.id)
        .execute()
    else
      await transaction
        .insertInto('history_subjects')
        .values({ cluster, kind, subject, since: note.at, gone_at: null, ...current })
        .execute()
    return
  }
  const { id } = await own.where('gone_at', 'is', null).executeTakeFirstOrThrow()
  await transaction.updateTable('history_subjects').set(current).where('id', '=', id).execute()
  if (note.what !== 'state') return
  await noteState(transaction, { subject: id, at: note.at, state: note.state, node: note.node })
}

async function noteState(transaction: Database, { subject, at, ...values }: HistoryState & { subject: number }) {
  await transaction
    .insertInto('history_states')
    .values({ subject, at, ...values })
    .onConflict((conflict) => conflict.columns(['subject', 'at']).doUpdateSet(values))
    .execute()
}

async function keep(transaction: Database, cluster: string, reading: HistoryMeasurement): Promise<void> {
  const { key, unit, name, step, at, value, max } = reading
  const cut = key.indexOf('/')
  const subject = await transaction
    .selectFrom('history_subjects')
    .select('id')
    .where('cluster', '=', cluster)
    .where('kind', '=', key.slice(0, cut))
    .where('subject', '=', key.slice(cut + 1))
    .where('gone_at', 'is', null)
    .executeTakeFirst()
  if (!subject) return
  const { id: series } = await transaction
    .insertInto('history_series')
    .values({ subject: subject.id, unit, name, step, max })
    .onConflict((conflict) => conflict.columns(['subject', 'unit', 'name']).doUpdateSet({ max }))
    .returning('id')
    .executeTakeFirstOrThrow()
  const block = seriesBlockIndexOf(at)
  const held = await transaction
    .selectFrom('history_values')
    .select('points')
    .where('series', '=', series)
    .where('block', '=', block)
    .executeTakeFirst()
  const points = withBlockValue(held?.points ?? null, { at, step, value })
  await transaction
    .insertInto('history_values')
    .values({ series, block, points })
    .onConflict((conflict) => conflict.columns(['series', 'block']).doUpdateSet({ points }))
    .execute()
}
