import { sql, type Kysely } from 'kysely'

/**
 * Lets every query on runs use an index, and adds the summaries of finished runs. Those of earlier runs are written
 * after the start, because they need the runbooks and the key.
 */
export async function summarizeRuns(db: Kysely<unknown>): Promise<void> {
  const statements = [
    sql`alter table runs add column runbook text generated always as (record ->> '$.runbook') virtual`,
    sql`alter table runs add column state text generated always as (record ->> '$.state') virtual`,
    sql`alter table runs add column continues integer generated always as (record ->> '$.continues') virtual`,
    sql`alter table runs add column follows integer generated always as (record ->> '$.planned.follows') virtual`,
    sql`create index runs_runbook on runs (runbook, state)`,
    sql`create index runs_continues on runs (continues) where continues is not null`,
    sql`create index runs_follows on runs (follows) where follows is not null`,
    sql`create index runs_started on runs (started_at)`,
    sql`create index runs_listed on runs (cluster) where parent is null`,
    sql`create index runs_children on runs (cluster) where parent is not null`,
    // With the cluster first, SQLite took this index for every query, and then read all of a cluster's runs.
    sql`drop index runs_key`,
    sql`create unique index runs_key on runs (key, user, cluster)`,
    sql`drop index runs_parent`,
    sql`create index runs_parent on runs (parent) where parent is not null`,
    sql`drop index runs_planned`,
    sql`create index runs_planned on runs (started_at)
      where record ->> '$.planned.from' is not null and record ->> '$.planned.schedule' is null`,
    sql`create index run_log_events on run_log (at) where kind in ('state', 'person')`,
    sql`drop index run_holds_subject`,
    sql`create index run_holds_subject on run_holds (cluster, subject, run)`,

    // The single definition of a conflict between runs. A parent run does not conflict with its child runs. The cross
    // joins start from the few active runs, not from all that ever held the object.
    sql`drop trigger run_holds_busy`,
    sql`drop view run_conflicts`,
    sql`create view run_conflicts as select own.id as run, other.id as other,
        mine.cluster as held_in, mine.subject as held
      from runs own cross join runs other cross join run_holds mine cross join run_holds theirs
      where other.active = 1 and other.id <> own.id and other.id is not own.parent and own.id is not other.parent
        and mine.run = own.id and theirs.run = other.id and theirs.cluster = mine.cluster
        and theirs.subject = mine.subject and not (mine.shared = 1 and theirs.shared = 1)`,
    sql`create trigger run_holds_busy after insert on run_holds when (select active from runs where id = new.run) = 1
      begin
        select raise(abort, 'busy') from run_conflicts
          where run = new.run and held_in = new.cluster and held = new.subject;
      end`,

    sql`create table run_summaries (run integer primary key, clean_up_at integer, summary text, description text) strict`,
    sql`insert into run_summaries (run) select id from runs where active = 0`,
    sql`create index run_summaries_due on run_summaries (run) where summary is null`,
    sql`create index run_summaries_clean_up on run_summaries (clean_up_at) where clean_up_at is not null`,
    sql`create trigger runs_inserted after insert on runs when new.active = 0
      begin insert into run_summaries (run) values (new.id); end`,
    // Every save sets `active`. A migration that only rewrites `record` therefore keeps the description.
    sql`create trigger runs_saved after update of active on runs
      begin
        delete from run_summaries where run = new.id;
        insert into run_summaries (run) select new.id where new.active = 0;
        update run_summaries set summary = null where run = new.parent;
      end`,
    sql`create trigger runs_deleted after delete on runs
      begin
        delete from run_summaries where run = old.id;
        delete from run_log where run = old.id;
        delete from run_holds where run = old.id;
      end`,
  ]
  for (const statement of statements) await statement.execute(db)
}
