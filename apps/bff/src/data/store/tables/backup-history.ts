import type { GuestBackup } from '@steward/contracts'
import type { BackupLog } from '@steward/pve-format'
import type { Database } from '../database.ts'
import { jsonSetting } from './settings.ts'

/**
 * What Steward has seen of a job. PVE does not say when a job was created, paused or last run, so a time only counts as
 * due if PVE has announced it as the next run, and has moved on from it while the job stayed the same.
 */
export type ObservedJob = {
  id: string
  settings: string
  since: number
  /** The job has had these settings since Steward first read the jobs. */
  predatesSteward?: boolean
  nextRun: number | null
  /** Oldest first. */
  dueTimes: readonly number[]
  /** By VMID: since when the job includes the guest on that node. */
  guests: Readonly<Record<string, { node: string; since: number }>>
}

export type BackupTaskRecord = BackupLog & { upid: string; node: string; startedAt: number; endedAt: number }
/** All backup tasks of a node that began between these times are known. */
export type KnownPeriod = { from: number; readAt: number }
export type BackupListing = { listedAt: number; backups: readonly GuestBackup[] }

/** What cannot be read again after a restart. `archives` has the identity of the guest in each opened archive. */
type Observations = { jobs: readonly ObservedJob[]; archives: readonly (readonly [volid: string, identity: string])[] }
const observationsOf = (database: Database, cluster: string) =>
  jsonSetting<Observations>(database, `backups:${cluster}`)

export type BackupHistoryStore = ReturnType<typeof backupHistoryStore>

export const backupHistoryStore = (database: Database) => ({
  observations: (cluster: string) => observationsOf(database, cluster),
  async tasksSince(cluster: string, since: number): Promise<BackupTaskRecord[]> {
    const rows = await database
      .selectFrom('backup_tasks')
      .select(['upid', 'node', 'started_at as startedAt', 'ended_at as endedAt', 'storage', 'results'])
      .where('cluster', '=', cluster)
      .where('started_at', '>=', since)
      .execute()
    return rows.map((row) => ({ ...row, results: JSON.parse(row.results) }))
  },
  async taskIds(cluster: string, node: string): Promise<Set<string>> {
    const rows = await database
      .selectFrom('backup_tasks')
      .select('upid')
      .where('cluster', '=', cluster)
      .where('node', '=', node)
      .execute()
    return new Set(rows.map(({ upid }) => upid))
  },
  async saveTasks(cluster: string, tasks: readonly BackupTaskRecord[]): Promise<void> {
    if (tasks.length === 0) return
    const rows = tasks.map(({ startedAt, endedAt, results, ...task }) => ({
      ...task,
      cluster,
      started_at: startedAt,
      ended_at: endedAt,
      results: JSON.stringify(results),
    }))
    await database.replaceInto('backup_tasks').values(rows).execute()
  },
  /** By node. */
  async periods(cluster: string): Promise<Map<string, KnownPeriod>> {
    const rows = await database.selectFrom('backup_task_periods').selectAll().where('cluster', '=', cluster).execute()
    return new Map(rows.map((row) => [row.node, { from: row.known_from, readAt: row.read_at }]))
  },
  async savePeriod(cluster: string, node: string, { from, readAt }: KnownPeriod): Promise<void> {
    await database
      .replaceInto('backup_task_periods')
      .values({ cluster, node, known_from: from, read_at: readAt })
      .execute()
  },
  /** By the id of the storage, which includes the node unless it is shared. */
  async listings(cluster: string, storage?: string): Promise<Map<string, BackupListing>> {
    const rows = await database
      .selectFrom('backup_listings')
      .selectAll()
      .where('cluster', '=', cluster)
      .$if(storage !== undefined, (query) => query.where('storage', '=', storage ?? ''))
      .execute()
    return new Map(rows.map((row) => [row.storage, { listedAt: row.listed_at, backups: JSON.parse(row.backups) }]))
  },
  /** A listing that took long does not replace one that began later. */
  async saveListing(cluster: string, storage: string, { listedAt, backups }: BackupListing): Promise<void> {
    const listing = { listed_at: listedAt, backups: JSON.stringify(backups) }
    await database
      .insertInto('backup_listings')
      .values({ cluster, storage, ...listing })
      .onConflict((conflict) => conflict.doUpdateSet(listing).where('backup_listings.listed_at', '<=', listedAt))
      .execute()
  },
  async removeOlderThan(time: number): Promise<void> {
    await database.deleteFrom('backup_tasks').where('ended_at', '<', time).execute()
    await database.deleteFrom('backup_task_periods').where('read_at', '<', time).execute()
  },
  async forget(cluster: string): Promise<void> {
    await observationsOf(database, cluster).save(null)
    for (const table of ['backup_tasks', 'backup_task_periods', 'backup_listings'] as const)
      await database.deleteFrom(table).where('cluster', '=', cluster).execute()
  },
})
