import { sql, type Kysely } from 'kysely'

export async function createGuestUpdates(db: Kysely<unknown>): Promise<void> {
  const changes = [
    sql`create table guest_updates (cluster text not null, vmid integer not null, guest_since integer not null,
      settings text not null, count text, obstacle text, primary key (cluster, vmid)) strict`,
    sql`create table guest_update_reports (cluster text not null, vmid integer not null, label text not null,
      run integer not null, at integer not null, report text not null, primary key (cluster, vmid, label)) strict`,
  ]
  for (const change of changes) await change.execute(db)
}
