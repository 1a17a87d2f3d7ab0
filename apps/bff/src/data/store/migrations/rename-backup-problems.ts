import { sql, type Kysely } from 'kysely'

/**
 * A guest's failed backup was `backup-failed:node/NODE/VMID/vzdump` up to 0.7. Its row moves to today's ID, so that it
 * stays ignored and is not notified again. If a later release has opened that one already, it only gets the marks.
 */
export async function renameBackupProblems(db: Kysely<unknown>): Promise<void> {
  const { rows } = await sql<{ cluster: string; id: string; row: string }>`select cluster, id, row from findings
    where id glob 'backup-failed:node/*/[0-9]*/vzdump' order by row ->> 'state' = 'resolved'`.execute(db)
  for (const { cluster, id: former, row } of rows) {
    const vmid = former.split('/')[2]
    const id = `backup-failed:guest/${vmid}`
    const renamed = JSON.stringify({ ...JSON.parse(row), id, subject: { kind: 'guest', id: vmid } })
    for (const statement of [
      sql`insert into findings (cluster, id, row) values (${cluster}, ${id}, ${renamed})
        on conflict (cluster, id) do update set row = json_set(row,
          '$.onPurpose', json(coalesce(row ->> 'onPurpose', excluded.row ->> 'onPurpose')),
          '$.snooze', json(coalesce(row ->> 'snooze', excluded.row ->> 'snooze')))`,
      sql`delete from findings where cluster = ${cluster} and id = ${former}`,
      sql`update or replace notification_told set finding = ${id} where cluster = ${cluster} and finding = ${former}`,
      sql`update history_problems set finding = ${id} where cluster = ${cluster} and finding = ${former}`,
    ])
      await statement.execute(db)
  }
}
