import { sql } from 'kysely'
import type { Migration } from 'kysely/migration'
import { createGuestIdentities } from './create-guest-identities.ts'
import { createGuestUpdates } from './create-guest-updates.ts'
import { createPageChecks } from './create-page-checks.ts'
import { createRestoreTests } from './create-restore-tests.ts'
import { addRecurringSchedules, createSchedules } from './create-schedules.ts'
import { separateReusedVmids } from './reused-vmids.ts'
import { removeGuestLogs } from './remove-guest-logs.ts'
import { renameBackupProblems } from './rename-backup-problems.ts'
import { renameFields } from './rename-fields.ts'
import { summarizeRuns } from './summarize-runs.ts'
import { withdrawRollbackPreset } from './withdraw-rollback-preset.ts'

/** Migrations as code, in order. A released one is never changed; add a new one instead. */
export const migrations: Record<string, Migration> = {
  '0001-start': {
    async up(db) {
      const tables = [
        sql`create table connections (id text primary key, name text not null, created_at integer not null, reading text, token text, token_id text, made_reader integer not null, endpoints text not null) strict`,
        sql`create table sessions (id_hash text primary key, created_at integer not null, last_seen_at integer not null, absolute_end integer not null, holders text not null) strict`,
        sql`create table viewers (cluster text not null, user text not null, rights text not null, denied text not null, read_at integer not null, primary key (cluster, user)) strict`,
        sql`create table pictures (cluster text primary key, at integer not null, picture text not null) strict`,
        sql`create table audit (seq integer primary key, at integer not null, cluster text, user text not null, address text not null, action text not null, calls text not null, outcome text not null, detail text not null, hash text not null) strict`,
        sql`create table settings (key text primary key, value text not null) strict`,
      ]
      for (const table of tables) await table.execute(db)
    },
  },
  '0002-findings': {
    async up(db) {
      await sql`create table findings (cluster text not null, id text not null, row text not null, primary key (cluster, id)) strict`.execute(
        db,
      )
    },
  },
  '0003-runs': {
    async up(db) {
      const changes = [
        sql`create table runs (id integer primary key autoincrement, cluster text not null, subject text not null, active integer not null, user text not null, key text not null, parent integer, started_at integer not null, record text not null, plan text not null) strict`,
        sql`create unique index runs_key on runs (cluster, user, key)`,
        // Prevents two runs on one guest at the same time, even if two requests arrive together.
        sql`create unique index runs_busy on runs (cluster, subject) where active = 1`,
        sql`create index runs_parent on runs (parent)`,
        sql`create table run_log (run integer not null, seq integer not null, at integer not null, step text, kind text not null, text text not null, user text not null, primary key (run, seq)) strict`,
        sql`create table freezes (cluster text primary key, freeze text not null) strict`,
      ]
      for (const change of changes) await change.execute(db)
    },
  },
  '0004-channel': {
    async up(db) {
      const changes = [
        sql`create table channel_keys (id integer primary key check (id = 1), public_key text not null, private_key text not null) strict`,
        sql`create table channels (cluster text not null, node text not null, host text not null, port integer not null, user text not null, host_key text, seen_host_key text, proven_at integer, proven_digest text, probes text not null, problem text, primary key (cluster, node)) strict`,
      ]
      for (const change of changes) await change.execute(db)
    },
  },
  '0005-session-places': {
    async up(db) {
      for (const column of ['address', 'device'])
        await sql`alter table sessions add column ${sql.ref(column)} text`.execute(db)
    },
  },
  '0006-run-secrets': {
    async up(db) {
      await sql`create table run_secrets (id text primary key, cluster text not null, user text not null, created_at integer not null, sealed text not null) strict`.execute(
        db,
      )
    },
  },
  '0007-drafts': {
    async up(db) {
      await sql`create table drafts (cluster text not null, user text not null, id text not null, runbook text not null, guest text, version integer not null, saved_at integer not null, typed text not null, primary key (cluster, user, id)) strict`.execute(
        db,
      )
    },
  },
  '0008-run-holds': {
    async up(db) {
      const changes = [
        sql`create table run_holds (run integer not null, cluster text not null, subject text not null, shared integer not null, primary key (run, cluster, subject)) strict`,
        sql`create index run_holds_subject on run_holds (cluster, subject)`,
        sql`insert into run_holds select id, cluster, subject, 0 from runs`,
        // The single definition of a conflict between runs. A parent run does not conflict with its child runs.
        sql`create view run_conflicts as select own.id as run, other.id as other from runs own join run_holds mine on mine.run = own.id join run_holds theirs on theirs.cluster = mine.cluster and theirs.subject = mine.subject and theirs.run <> own.id join runs other on other.id = theirs.run where other.active = 1 and not (mine.shared = 1 and theirs.shared = 1) and other.id is not own.parent and own.id is not other.parent`,
        // Prevents two runs on one object at the same time, even if two requests arrive together.
        sql`create trigger run_holds_busy after insert on run_holds when (select active from runs where id = new.run) = 1 begin select raise(abort, 'busy') from run_conflicts where run = new.run; end`,
        sql`create trigger runs_busy_again after update of active on runs when new.active = 1 and old.active <> 1 begin select raise(abort, 'busy') from run_conflicts where run = new.id; end`,
        sql`drop index runs_busy`,
        sql`create index runs_active on runs (active)`,
      ]
      for (const change of changes) await change.execute(db)
    },
  },
  '0009-notifications': {
    async up(db) {
      const tables = [
        sql`create table notification_targets (id text primary key, created_at integer not null, choices text not null, secrets text not null, origin text) strict`,
        sql`create table notification_told (target text not null, cluster text not null, finding text not null, at integer not null, row text not null, primary key (target, cluster, finding)) strict`,
        sql`create table notifications (id integer primary key autoincrement, target text not null, at integer not null, title text not null, state text not null, tries integer not null, answer text not null) strict`,
      ]
      for (const table of tables) await table.execute(db)
    },
  },
  '0010-boards': {
    async up(db) {
      const tables = [
        sql`create table boards (id text primary key, created_at integer not null, board text not null) strict`,
        sql`create table board_devices (id text primary key, created_at integer not null, name text not null, board text, code text not null, key_hash text not null, old_key_hash text, key_used_at integer, last_seen_at integer not null, locked integer not null, address text not null) strict`,
      ]
      for (const table of tables) await table.execute(db)
    },
  },
  '0011-board-actions': {
    async up(db) {
      const changes = [
        sql`alter table boards add column pin text`,
        sql`alter table board_devices add column wrong_pins integer not null default 0`,
        sql`alter table board_devices add column pin_locked_until integer not null default 0`,
        sql`create table board_access (board text not null, cluster text not null, identity text not null, token text not null, primary key (board, cluster)) strict`,
      ]
      for (const change of changes) await change.execute(db)
      const boards = await sql<{ id: string; board: string }>`select id, board from boards`.execute(db)
      for (const { id, board } of boards.rows) {
        const { notice, tiles, ...rest } = JSON.parse(board)
        const now = {
          ...rest,
          version: 1,
          notices: notice === '' ? [] : [{ text: notice, from: null, until: null }],
          tiles: tiles.map((tile: object) => ({ ...tile, actions: [] })),
        }
        await sql`update boards set board = ${JSON.stringify(now)} where id = ${id}`.execute(db)
      }
    },
  },
  '0012-board-embeds': {
    async up(db) {
      await sql`create table board_embeds (id text primary key, board text not null, name text not null, origins text not null, key_hash text not null, created_at integer not null, last_seen_at integer) strict`.execute(
        db,
      )
      const boards = await sql<{ id: string; board: string }>`select id, board from boards`.execute(db)
      for (const { id, board } of boards.rows) {
        const { tiles, ...rest } = JSON.parse(board)
        const now = { ...rest, tiles: tiles.map((tile: object) => ({ photo: null, ...tile })) }
        await sql`update boards set board = ${JSON.stringify(now)} where id = ${id}`.execute(db)
      }
    },
  },
  '0013-pve-messages': {
    async up(db) {
      const tables = [
        sql`create table pve_keys (cluster text primary key, sealed text not null) strict`,
        sql`create table pve_messages (cluster text not null, topic text not null, at integer not null, row text not null, primary key (cluster, topic)) strict`,
      ]
      for (const table of tables) await table.execute(db)
    },
  },
  '0014-history': {
    async up(db) {
      const changes = [
        sql`create table history_watch (cluster text not null, at integer not null, until integer not null, primary key (cluster, at)) strict, without rowid`,
        sql`create table history_subjects (id integer primary key, cluster text not null, kind text not null, subject text not null, name text not null, since integer not null, gone_at integer, state text not null, node text, state_at integer not null, started_at integer) strict`,
        sql`create index history_subjects_key on history_subjects (cluster, kind, subject)`,
        sql`create table history_states (subject integer not null references history_subjects on delete cascade, at integer not null, state text not null, node text, primary key (subject, at)) strict, without rowid`,
        sql`create index history_states_at on history_states (at)`,
        sql`create table history_problems (id integer primary key, cluster text not null, finding text not null, kind text not null, subject text not null, rule text not null, severity text not null, params text not null, at integer not null, ended_at integer) strict`,
        sql`create index history_problems_subject on history_problems (cluster, kind, subject, at)`,
        sql`create index history_problems_at on history_problems (cluster, at)`,
        sql`create index history_problems_open on history_problems (cluster) where ended_at is null`,
        sql`create table history_series (id integer primary key, subject integer not null references history_subjects on delete cascade, unit text not null, name text not null, step integer not null, max real) strict`,
        sql`create unique index history_series_key on history_series (subject, unit, name)`,
        sql`create table history_values (series integer not null references history_series on delete cascade, block integer not null, points blob not null, primary key (series, block)) strict`,
      ]
      for (const change of changes) await change.execute(db)
    },
  },
  '0015-planned-runs': {
    async up(db) {
      // Scheduled runs are searched every few seconds among all runs.
      await sql`create index runs_planned on runs (started_at) where json_extract(record, '$.planned.from') is not null`.execute(
        db,
      )
    },
  },
  '0016-kept-sign-ins': {
    async up(db) {
      await sql`create table kept_sign_ins (run integer not null, cluster text not null, user text not null, until integer not null, ticket_at integer not null, sealed text, primary key (run, cluster)) strict, without rowid`.execute(
        db,
      )
    },
  },
  '0017-versions': {
    async up(db) {
      const changes = [
        sql`create table version_subjects (id integer primary key, cluster text not null, kind text not null, subject text not null, since integer not null, read_at integer not null, settings text not null) strict`,
        sql`create index version_subjects_key on version_subjects (cluster, kind, subject)`,
        sql`create table versions (id integer primary key, subject integer not null references version_subjects on delete cascade, at integer not null, after integer not null, by text, changes text not null) strict`,
        sql`create index versions_subject on versions (subject)`,
        sql`create index versions_at on versions (at)`,
      ]
      for (const change of changes) await change.execute(db)
    },
  },
  '0018-reused-vmids': { up: separateReusedVmids },
  '0019-raw-lines': {
    async up(db) {
      await sql`alter table version_subjects add column lacks_raw_lines integer not null default 0`.execute(db)
      await sql`update version_subjects set lacks_raw_lines = 1 where kind = 'guest' and json_extract(settings, '$.rootfs') is not null`.execute(
        db,
      )
    },
  },
  '0020-device-key-generations': {
    async up(db) {
      await sql`alter table board_devices add column key_generation integer not null default 0`.execute(db)
    },
  },
  '0021-guest-identities': { up: createGuestIdentities },
  '0022-web-pages': {
    async up(db) {
      await sql`create table web_pages (cluster text not null, vmid text not null, url text not null, guest_since integer not null, primary key (cluster, vmid)) strict`.execute(
        db,
      )
    },
  },
  '0023-schedules': { up: createSchedules },
  '0024-actor-tokens': {
    async up(db) {
      await sql`create table actor_tokens (cluster text not null, user text not null, sealed text not null, primary key (cluster, user)) strict`.execute(
        db,
      )
    },
  },
  '0025-backup-history': {
    async up(db) {
      const changes = [
        sql`create table backup_tasks (cluster text not null, upid text not null, node text not null, started_at integer not null, ended_at integer not null, storage text, results text not null, primary key (cluster, upid)) strict`,
        sql`create table backup_task_periods (cluster text not null, node text not null, known_from integer not null, read_at integer not null, primary key (cluster, node)) strict`,
        sql`create table backup_listings (cluster text not null, storage text not null, listed_at integer not null, backups text not null, primary key (cluster, storage)) strict`,
      ]
      for (const change of changes) await change.execute(db)
    },
  },
  '0026-restore-tests': { up: createRestoreTests },
  '0027-recurring-schedules': { up: addRecurringSchedules },
  '0028-guest-updates': { up: createGuestUpdates },
  '0029-page-checks': { up: createPageChecks },
  '0030-saved-settings': {
    async up(db) {
      await sql`create table saved_settings (id integer primary key, cluster text not null, node text not null, installation text not null, saved_at integer not null, sealed text not null) strict`.execute(
        db,
      )
    },
  },
  '0031-text-keys': {
    async up(db) {
      await sql`create table text_keys (id integer primary key, sealed text not null) strict`.execute(db)
      await sql`insert into settings (key, value) select 'unsealed-texts', 'true' where exists (select 1 from runs union all select 1 from schedules union all select 1 from drafts)`.execute(
        db,
      )
    },
  },
  '0032-backup-problem-ids': { up: renameBackupProblems },
  '0033-incidents': {
    async up(db) {
      await sql`create table incidents (cluster text not null, id text not null, record text not null, primary key (cluster, id)) strict`.execute(
        db,
      )
    },
  },
  '0034-applications': {
    async up(db) {
      await sql`create table guest_applications (cluster text not null, vmid integer not null, record text not null, primary key (cluster, vmid)) strict`.execute(
        db,
      )
    },
  },
  '0035-rollback-preset': { up: withdrawRollbackPreset },
  '0036-guest-logs': { up: removeGuestLogs },
  '0037-field-names': { up: renameFields },
  '0038-run-summaries': { up: summarizeRuns },
}
