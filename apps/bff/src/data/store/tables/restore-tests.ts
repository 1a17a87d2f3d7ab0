import type { RestoreTestRow } from '@steward/contracts'
import { decidingTest, isConclusive, isOnBackupServer } from '@steward/verdicts'
import type { Database } from '../database.ts'

export type NewRestoreTest = Omit<RestoreTestRow, 'id' | 'hasScreenshot'> & { mark: string | null }

/** The results of restore tests, and their screenshots. */
export type RestoreTestStore = {
  /** Newest first. */
  list(cluster: string): Promise<RestoreTestRow[]>
  /** Replaces an earlier result of the same run, and drops the guest's oldest results. */
  add(cluster: string, test: NewRestoreTest): Promise<void>
  saveScreenshot(cluster: string, mark: string, png: Buffer): Promise<void>
  screenshot(cluster: string, id: number): Promise<Buffer | null>
  forget(cluster: string): Promise<void>
}

const keptPerGuest = 5

/** The tests that could not restore an archive, by its volume ID. */
export type DamagedBackups = ReadonlyMap<string, Pick<RestoreTestRow, 'id' | 'vmid' | 'backupAt'>>

/**
 * A Backup Server's client names damaged data. Its other failures, such as a connection that broke in a new way or a
 * missing key, say nothing about the backup's data.
 */
const judgesData = (test: RestoreTestRow): boolean =>
  isConclusive(test) &&
  !(isOnBackupServer(test.volume ?? '') && ['restore-test.unexplained', 'restore-test.no-key'].includes(test.says.key))

/** `tests` are newest first. Only a later verdict on the same archive clears its damage. */
export const damagedBackupsIn = (tests: readonly RestoreTestRow[]): DamagedBackups =>
  new Map(
    [...Map.groupBy(tests.filter(judgesData), ({ volume }) => volume)].flatMap(([volume, [last]]) =>
      volume !== null && last?.result === 'failed' && last.says.key !== 'restore-test.does-not-boot'
        ? [[volume, last] as const]
        : [],
    ),
  )

export function restoreTestStore(database: Database): RestoreTestStore {
  const tests = (cluster: string) => database.selectFrom('restore_tests').where('restore_tests.cluster', '=', cluster)
  const withScreenshots = (cluster: string) =>
    tests(cluster).leftJoin('restore_test_screenshots as shots', (join) =>
      join.onRef('shots.mark', '=', 'restore_tests.mark').on('shots.cluster', '=', cluster),
    )

  /** A series of skipped tests must not push out the last verdict, nor any test the record of a damaged archive. */
  async function dropOldest(cluster: string, vmid: number) {
    const rows = await tests(cluster).selectAll().where('vmid', '=', vmid).orderBy('id', 'desc').execute()
    const all = await store.list(cluster)
    const verdict = decidingTest(all.filter((test) => test.vmid === vmid))
    const damage = new Set([...damagedBackupsIn(all).values()].map(({ id }) => id))
    for (const { id, mark } of rows
      .slice(keptPerGuest)
      .filter((row) => row.id !== verdict?.id && !damage.has(row.id))) {
      await database.deleteFrom('restore_tests').where('id', '=', id).execute()
      await database
        .deleteFrom('restore_test_screenshots')
        .where('cluster', '=', cluster)
        .where('mark', '=', mark)
        .execute()
    }
  }

  const store: RestoreTestStore = {
    async list(cluster) {
      const rows = await withScreenshots(cluster)
        .selectAll('restore_tests')
        .select('shots.mark as shot')
        .orderBy('id', 'desc')
        .execute()
      return rows.map(({ id, vmid, at, run, volume, result, ...row }) => ({
        id,
        vmid,
        at,
        run,
        volume,
        result,
        backupAt: row.backup_at,
        says: JSON.parse(row.says),
        durationSec: row.duration_sec,
        hasScreenshot: row.shot !== null,
      }))
    },
    async add(cluster, { backupAt, durationSec, says, ...test }) {
      const row = { ...test, cluster, backup_at: backupAt, duration_sec: durationSec, says: JSON.stringify(says) }
      await database.replaceInto('restore_tests').values(row).execute()
      await dropOldest(cluster, test.vmid)
    },
    async saveScreenshot(cluster, mark, png) {
      await database.replaceInto('restore_test_screenshots').values({ cluster, mark, png }).execute()
    },
    screenshot: async (cluster, id) =>
      (await withScreenshots(cluster).select('png').where('id', '=', id).executeTakeFirst())?.png ?? null,
    async forget(cluster) {
      await database.deleteFrom('restore_tests').where('cluster', '=', cluster).execute()
      await database.deleteFrom('restore_test_screenshots').where('cluster', '=', cluster).execute()
    },
  }
  return store
}
