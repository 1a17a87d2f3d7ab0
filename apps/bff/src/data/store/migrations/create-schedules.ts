import { sql, type Kysely } from 'kysely'

/** Earlier releases stored a scheduled change as a paused run. One that is being cancelled stays a run, and ends. */
const isWaitingForItsTime = sql`active != 0 and record ->> '$.planned.hasBegun' = 0 and not record ->> '$.cancelling'`

/**
 * Migration: turns paused scheduled runs into schedules. Each keeps its run's id, under which the log and the user's
 * sign-in are stored.
 */
export async function createSchedules(db: Kysely<unknown>): Promise<void> {
  const changes = [
    sql`create table schedules (id integer primary key autoincrement, cluster text not null, runbook text not null,
      input text not null, selector text, recurrence text, window_from integer not null, window_until integer,
      must_match integer not null, user text not null, actor text not null, address text not null,
      created_at integer not null, follows integer, run integer not null unique, key text not null,
      confirmed text not null, status text not null) strict`,
    sql`insert into schedules (cluster, runbook, input, window_from, window_until, must_match, user, actor, address,
        created_at, follows, run, key, confirmed, status)
      select cluster, record ->> '$.runbook', record -> '$.input', record ->> '$.planned.from',
        record ->> '$.planned.until', record ->> '$.planned.until' is not null, user, json_object('kind', 'user'),
        record ->> '$.address', record ->> '$.planned.at', record ->> '$.planned.follows', id, key,
        json_object('by', user, 'children', null, 'accepted', json_array(),
          'hash', record ->> '$.planned.hash', 'plan', json(plan), 'record', json_object(
          'runbook', record ->> '$.runbook',
          'input', record -> '$.input',
          'facts', record -> '$.facts',
          'readingsVersion', 1,
          'elsewhere', json(coalesce(record -> '$.elsewhere', '{}')),
          'viaSsh', json(coalesce(record -> '$.viaSsh', '[]')),
          'steps', record -> '$.steps')),
        iif(record ->> '$.state' = 'needs-attention',
          json_object('kind', 'stopped', 'problem', record -> '$.problem'),
          json_object('kind', 'waiting', 'reason', coalesce(record ->> '$.pausedFor', 'time')))
      from runs where ${isWaitingForItsTime} order by id`,
    sql`delete from run_holds where run in (select run from schedules)`,
    sql`delete from runs where id in (select run from schedules)`,
  ]
  for (const change of changes) await change.execute(db)
}

/** Migration: no earlier release could create a recurring schedule, so the two columns that this replaces are empty. */
export async function addRecurringSchedules(db: Kysely<unknown>): Promise<void> {
  await sql`alter table schedules drop column selector`.execute(db)
  await sql`alter table schedules rename column recurrence to recurring`.execute(db)
}
