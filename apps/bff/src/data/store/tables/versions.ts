import {
  versionKinds,
  type ObjectVersion,
  type SettingChange,
  type SettingsVersion,
  type VersionKind,
  type VersionSettings,
} from '@steward/contracts'
import type { RunRecord } from '@steward/runbooks'
import { sql, type Selectable } from 'kysely'
import { z } from 'zod'
import { daySec } from '../../../runtime/clock.ts'
import type { Database } from '../database.ts'
import type { Tables } from '../schema.ts'
import { parseRunRecord } from './run-rows.ts'

/** An object whose settings are versioned. */
export type StoredSettings = {
  id: number
  since: number
  /** When these settings were last read. Saved lazily, so it may lag. */
  readAt: number
  settings: VersionSettings
  /** The settings are from a release that kept no `lxc.*` lines. */
  lacksRawLines: boolean
}
export type VersionAuthors = Pick<SettingsVersion, 'by' | 'partlyBy'>
export type NewVersion = Omit<SettingsVersion, 'id'>
export type VersionedObject = { cluster: string; kind: VersionKind; subject: string }
export type InitialSettings = { object: VersionedObject; settings: VersionSettings; at: number }

export type VersionStore = {
  find(object: VersionedObject): Promise<StoredSettings | null>
  /** The current objects of all clusters, or those of one kind in one cluster. */
  all(only?: Omit<VersionedObject, 'subject'>): Promise<(VersionedObject & StoredSettings)[]>
  /** Starts versioning an object. An earlier object with the same name keeps its own versions. */
  begin(object: VersionedObject, settings: VersionSettings, at: number): Promise<number>
  /** Like `begin`, for many objects in one transaction, because each commit waits for the disk. */
  beginAll(firsts: readonly InitialSettings[]): Promise<void>
  add(id: number, settings: VersionSettings, version: NewVersion): Promise<void>
  /** An object's versions, newest first. */
  versions(id: number): Promise<SettingsVersion[]>
  /** Steward's own changes of an object (`guest/101`) in this time, the newest first. */
  runsOn(cluster: string, subjects: readonly string[], time: { after: number; until: number }): Promise<RunRecord[]>
  /** The changes of these objects, or of all of a kind, the newest first. `before`: the id of a version. */
  latest(
    cluster: string,
    objects: readonly { kind: VersionKind; subject?: string }[],
    page: { before: number | undefined; limit: number },
  ): Promise<(ObjectVersion & Pick<StoredSettings, 'since'>)[]>
  setAuthors(version: number, authors: VersionAuthors): Promise<void>
  /** Adds the `lxc.*` lines that an earlier release did not keep, without making a version. */
  complete(id: number, settings: VersionSettings): Promise<void>
  /** When each object of a kind was last read, as far as it was saved. */
  readTimes(cluster: string, kind: VersionKind): Promise<Map<string, number>>
  /** Saves when settings were last read that have not changed. */
  noteRead(cluster: string, kind: VersionKind, times: ReadonlyMap<string, number>): Promise<void>
  removeOlderThan(at: number): Promise<void>
  forget(cluster: string): Promise<void>
}

/** A run that started longer ago than this is unlikely to have caused a new version. */
const longestRunSec = 3600
const Kind = z.enum(versionKinds)
const Settings = z.record(z.string(), z.string())
const Changes = z.array(z.tuple([z.string(), z.string().nullable(), z.string().nullable()]))
const By = z.object({ user: z.string(), at: z.number(), run: z.number().nullable() }).nullable()
const PartlyBy = z.array(z.object({ user: z.string(), at: z.number(), keys: z.array(z.string()) }))

/** Parses the author column: either a single author, or a list of users who each made some of the changes. */
function authorsIn(text: string | null): VersionAuthors {
  const stored: unknown = text === null ? null : JSON.parse(text)
  return Array.isArray(stored) ? { by: null, partlyBy: PartlyBy.parse(stored) } : { by: By.parse(stored) }
}

const toKept = (row: Selectable<Tables['version_subjects']>): StoredSettings => ({
  id: row.id,
  since: row.since,
  readAt: row.read_at,
  settings: Settings.parse(JSON.parse(row.settings)),
  lacksRawLines: row.lacks_raw_lines === 1,
})

const toText = (changes: readonly SettingChange[]) =>
  JSON.stringify(changes.map(({ key, from, to }) => [key, from, to]))

const toVersion = (row: Selectable<Tables['versions']>): SettingsVersion => ({
  id: row.id,
  at: row.at,
  after: row.after,
  ...authorsIn(row.by),
  changes: Changes.parse(JSON.parse(row.changes)).map(([key, from, to]) => ({ key, from, to })),
})

const insert = (database: Database, { object, settings, at }: InitialSettings) =>
  database
    .insertInto('version_subjects')
    .values({ ...object, since: at, read_at: at, settings: JSON.stringify(settings) })

// oxlint-disable-next-line max-lines-per-function -- a flat list of queries
export function versionStore(database: Database): VersionStore {
  return {
    async find({ cluster, kind, subject }) {
      const row = await database
        .selectFrom('version_subjects')
        .selectAll()
        .where('cluster', '=', cluster)
        .where('kind', '=', kind)
        .where('subject', '=', subject)
        .orderBy('id', 'desc')
        .executeTakeFirst()
      return row ? toKept(row) : null
    },
    async all(only) {
      const rows = await database
        .selectFrom('version_subjects')
        .selectAll()
        .where((where) => where.and(only ?? {}))
        .where('id', 'in', (query) =>
          query
            .selectFrom('version_subjects')
            .select((last) => last.fn.max('id').as('id'))
            .groupBy(['cluster', 'kind', 'subject']),
        )
        .execute()
      return rows.map((row) => ({
        ...toKept(row),
        cluster: row.cluster,
        kind: Kind.parse(row.kind),
        subject: row.subject,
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
      return rows.map(toVersion)
    },
    async latest(cluster, objects, { before, limit }) {
      // The unary "+" stops SQLite from using the index, with which it would sort the versions of all guests instead of
      // reading only the last ones.
      const isAboutMost = objects.some(({ kind, subject }) => kind === 'guest' && subject === undefined)
      const rows = await database
        .selectFrom('versions')
        .innerJoin('version_subjects as own', 'own.id', 'versions.subject')
        .selectAll('versions')
        .select(['own.kind', 'own.subject as name', 'own.settings', 'own.since'])
        .where(isAboutMost ? sql`+own.cluster` : sql`own.cluster`, '=', cluster)
        .where('versions.id', '<', before ?? Number.MAX_SAFE_INTEGER)
        .where((where) =>
          where.or(
            objects.map(({ kind, subject }) =>
              where.and([
                where('own.kind', '=', kind),
                ...(subject === undefined ? [] : [where('own.subject', '=', subject)]),
              ]),
            ),
          ),
        )
        // A former guest with the same VMID has its own versions.
        .where(
          sql<boolean>`not exists (select 1 from version_subjects later where later.cluster = own.cluster and later.kind = own.kind and later.subject = own.subject and later.id > own.id)`,
        )
        .orderBy('versions.id', 'desc')
        .limit(limit)
        .execute()
      return rows.map((row) => ({
        ...toVersion(row),
        kind: Kind.parse(row.kind),
        subject: row.name,
        since: row.since,
        settings: Settings.parse(JSON.parse(row.settings)),
      }))
    },
    async setAuthors(version, { by, partlyBy }) {
      const authors = partlyBy ?? by
      await database
        .updateTable('versions')
        .set({ by: authors && JSON.stringify(authors) })
        .where('id', '=', version)
        .execute()
    },
    async complete(id, settings) {
      await database
        .updateTable('version_subjects')
        .set({ settings: JSON.stringify(settings), lacks_raw_lines: 0 })
        .where('id', '=', id)
        .execute()
    },
    async readTimes(cluster, kind) {
      const rows = await database
        .selectFrom('version_subjects')
        .select(['subject', 'read_at'])
        .where('cluster', '=', cluster)
        .where('kind', '=', kind)
        .execute()
      return new Map(rows.map((row) => [row.subject, row.read_at]))
    },
    async runsOn(cluster, subjects, { after, until }) {
      // A run that is undone or retried days later logs that, and its end.
      const recent = sql<number>`(select id from runs where started_at >= ${after - longestRunSec}
        union all select id from runs where active > 0
        union all select run from run_log where kind in ('state', 'person') and at >= ${after})`
      const rows = await database
        .selectFrom('runs')
        .select(['id', 'record'])
        .where('id', 'in', recent)
        .where('cluster', '=', cluster)
        .where((where) =>
          where.or(subjects.map((subject) => where('subject', subject.endsWith('%') ? 'like' : '=', subject))),
        )
        .where((where) =>
          where.or([
            where('started_at', '>=', after - longestRunSec),
            where(sql`(select at from run_log where run = runs.id order by seq desc limit 1)`, '>=', after),
          ]),
        )
        .where('started_at', '<=', until)
        .orderBy('id', 'desc')
        .execute()
      return rows.map((row) => parseRunRecord(database, row))
    },
    async noteRead(cluster, kind, times) {
      if (times.size === 0) return
      const noted = JSON.stringify(Object.fromEntries(times))
      // "cross join" forces SQLite to loop over the list first. Otherwise it would scan the whole list for each guest.
      await sql`update version_subjects set read_at = noted.at from (
        select own.id, times.value as at from json_each(${noted}) as times cross join version_subjects as own
        where own.cluster = ${cluster} and own.kind = ${kind} and own.subject = times.key) as noted
        where version_subjects.id = noted.id`.execute(database)
    },
    async removeOlderThan(at) {
      // A former installation ended within a day of its last saved settings. What was recorded until then is all that is
      // left of it.
      const keptUntil = sql`coalesce((select max(saved_at) + ${daySec} from saved_settings as former
        where former.cluster = version_subjects.cluster and exists (select 1 from saved_settings as later
          where later.cluster = former.cluster and later.node = former.node and later.id > former.id
            and later.installation != former.installation)), -1)`
      await sql`delete from versions where at < ${at}
        and at > (select ${keptUntil} from version_subjects where id = versions.subject)`.execute(database)
      await sql`delete from version_subjects where read_at < ${at} and since > ${keptUntil}`.execute(database)
    },
    async forget(cluster) {
      await database.deleteFrom('version_subjects').where('cluster', '=', cluster).execute()
    },
  }
}
