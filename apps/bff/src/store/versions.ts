import {
  versionKinds,
  type SettingChange,
  type SettingsVersion,
  type VersionKind,
  type VersionSettings,
} from '@steward/contracts'
import { sql } from 'kysely'
import { z } from 'zod'
import type { Database } from './database.ts'

/** An object whose settings are kept. */
export type KeptSettings = {
  id: number
  since: number
  /** When these settings were last read, as far as it was saved. */
  readAt: number
  settings: VersionSettings
}
export type NewVersion = Omit<SettingsVersion, 'id'>
export type Versioned = { cluster: string; kind: VersionKind; subject: string }
export type FirstSettings = { object: Versioned; settings: VersionSettings; at: number }

export type VersionStore = {
  find(object: Versioned): Promise<KeptSettings | null>
  /** The present objects of all clusters. */
  all(): Promise<(Versioned & KeptSettings)[]>
  /** Begins to keep an object. Another one that had its name keeps its versions apart. */
  begin(object: Versioned, settings: VersionSettings, at: number): Promise<number>
  /** The same for many objects in one write: each write waits for the disk. */
  beginAll(firsts: readonly FirstSettings[]): Promise<void>
  add(id: number, settings: VersionSettings, version: NewVersion): Promise<void>
  /** The newest first. */
  versions(id: number): Promise<SettingsVersion[]>
  /** Steward's own changes of an object (`guest/101`) in this time, the newest first. */
  runsOn(
    cluster: string,
    subject: string,
    time: { after: number; until: number },
  ): Promise<NonNullable<NewVersion['by']>[]>
  /** Saves when settings were last read that have not changed. */
  noteRead(cluster: string, kind: VersionKind, times: ReadonlyMap<string, number>): Promise<void>
  removeOlderThan(at: number): Promise<void>
  forget(cluster: string): Promise<void>
}

/** A change that was started earlier has hardly written just now. */
const longestRunSec = 300
const Kind = z.enum(versionKinds)
const Settings = z.record(z.string(), z.string())
const Changes = z.array(z.tuple([z.string(), z.string().nullable(), z.string().nullable()]))
const By = z.object({ user: z.string(), at: z.number(), run: z.number().nullable() }).nullable()

const toText = (changes: readonly SettingChange[]) =>
  JSON.stringify(changes.map(({ key, from, to }) => [key, from, to]))

const insert = (database: Database, { object, settings, at }: FirstSettings) =>
  database
    .insertInto('version_subjects')
    .values({ ...object, since: at, read_at: at, settings: JSON.stringify(settings) })

export function versionStore(database: Database): VersionStore {
  return {
    async find({ cluster, kind, subject }) {
      const row = await database
        .selectFrom('version_subjects')
        .select(['id', 'since', 'read_at', 'settings'])
        .where('cluster', '=', cluster)
        .where('kind', '=', kind)
        .where('subject', '=', subject)
        .orderBy('id', 'desc')
        .executeTakeFirst()
      return row
        ? { id: row.id, since: row.since, readAt: row.read_at, settings: Settings.parse(JSON.parse(row.settings)) }
        : null
    },
    async all() {
      const rows = await database
        .selectFrom('version_subjects')
        .selectAll()
        .where('id', 'in', (query) =>
          query
            .selectFrom('version_subjects')
            .select((last) => last.fn.max('id').as('id'))
            .groupBy(['cluster', 'kind', 'subject']),
        )
        .execute()
      return rows.map(({ read_at: readAt, settings, kind, ...row }) => ({
        ...row,
        kind: Kind.parse(kind),
        readAt,
        settings: Settings.parse(JSON.parse(settings)),
      }))
    },
    async begin(object, settings, at) {
      const { id } = await insert(database, { object, settings, at }).returning('id').executeTakeFirstOrThrow()
      return id
    },
    async beginAll(firsts) {
      if (firsts.length === 0) return
      await database.transaction().execute(async (transaction) => {
        for (const first of firsts) await insert(transaction, first).execute()
      })
    },
    add: (id, settings, { at, after, by, changes }) =>
      database.transaction().execute(async (transaction) => {
        await transaction
          .insertInto('versions')
          .values({ subject: id, at, after, by: by && JSON.stringify(by), changes: toText(changes) })
          .execute()
        await transaction
          .updateTable('version_subjects')
          .set({ read_at: at, settings: JSON.stringify(settings) })
          .where('id', '=', id)
          .execute()
      }),
    async versions(id) {
      const rows = await database
        .selectFrom('versions')
        .selectAll()
        .where('subject', '=', id)
        .orderBy('id', 'desc')
        .execute()
      return rows.map((row) => ({
        id: row.id,
        at: row.at,
        after: row.after,
        by: By.parse(row.by === null ? null : JSON.parse(row.by)),
        changes: Changes.parse(JSON.parse(row.changes)).map(([key, from, to]) => ({ key, from, to })),
      }))
    },
    async runsOn(cluster, subject, { after, until }) {
      const rows = await database
        .selectFrom('runs')
        .select(['id', 'user', 'started_at'])
        .where('cluster', '=', cluster)
        .where('subject', '=', subject)
        .where('started_at', '>=', after - longestRunSec)
        .where('started_at', '<=', until)
        .orderBy('id', 'desc')
        .execute()
      return rows.map(({ id, user, started_at: at }) => ({ user, at, run: id }))
    },
    async noteRead(cluster, kind, times) {
      if (times.size === 0) return
      const noted = JSON.stringify(Object.fromEntries(times))
      // "cross join" makes SQLite begin with the list. It would search the whole list for each guest otherwise.
      await sql`update version_subjects set read_at = noted.at from (
        select own.id, times.value as at from json_each(${noted}) as times cross join version_subjects as own
        where own.cluster = ${cluster} and own.kind = ${kind} and own.subject = times.key) as noted
        where version_subjects.id = noted.id`.execute(database)
    },
    async removeOlderThan(at) {
      await database.deleteFrom('versions').where('at', '<', at).execute()
      await database.deleteFrom('version_subjects').where('read_at', '<', at).execute()
    },
    async forget(cluster) {
      await database.deleteFrom('version_subjects').where('cluster', '=', cluster).execute()
    },
  }
}
