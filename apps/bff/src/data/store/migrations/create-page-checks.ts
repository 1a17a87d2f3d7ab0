import { sql, type Kysely } from 'kysely'

export async function createPageChecks(db: Kysely<unknown>): Promise<void> {
  const changes = [
    sql`create table page_checks (id text primary key, status integer, down_since integer) strict`,
    sql`alter table web_pages add column trust text not null default 'user'`,
    // Earlier releases did not record who confirmed a link. Only root@pam is known to have been an administrator.
    sql`update web_pages set trust = 'admin' where 'root@pam' = (
      select user from runs
      where runs.cluster = web_pages.cluster and json_valid(record)
        and record ->> 'runbook' = 'guest-web-page' and record ->> 'state' = 'succeeded'
        and record ->> '$.input.vmid' = cast(web_pages.vmid as integer)
      order by id desc limit 1)`,
  ]
  for (const change of changes) await change.execute(db)
}
