import { sql, type Kysely } from 'kysely'

export async function createRestoreTests(db: Kysely<unknown>): Promise<void> {
  const changes = [
    sql`create table restore_tests (id integer primary key autoincrement, cluster text not null, vmid integer not null,
      at integer not null, run integer unique, volume text, backup_at integer, result text not null,
      says text not null, duration_sec integer, mark text) strict`,
    sql`create index restore_tests_by_guest on restore_tests (cluster, vmid)`,
    sql`create table restore_test_screenshots (cluster text not null, mark text not null, png blob not null,
      primary key (cluster, mark)) strict`,
  ]
  for (const change of changes) await change.execute(db)
}
