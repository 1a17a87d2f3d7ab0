import { keptRunbooks, type RunbookId } from '@steward/contracts'
import type { RunDescription, RunRecord } from '@steward/runbooks'
import { sql } from 'kysely'
import type { Database } from '../database.ts'
import { parseSealedJson, toSealedJson } from '../sealed-json.ts'
import { lockState } from './run-locks.ts'
import { parseRun, selectRuns } from './run-rows.ts'
import type { RunSummary, StoredRun } from './stored-run.ts'

/** A finished run is listed by its summary. Others, and one that has only just ended, are read whole. */
export type ListedRun = RunSummary | StoredRun

export type Summarized = {
  record: RunRecord
  summary: RunSummary
  description: RunDescription
  cleanUpAt: number | null
}

/** Lists runs, and keeps the finished ones cheap to read. Triggers mark a summary as due whenever its run is saved. */
export type RunHistory = {
  /**
   * A page of runs, newest first, without child runs. The first page also has the unfinished runs of any age, and the
   * child runs that wait by themselves.
   */
  list(cluster: string, before?: number): Promise<ListedRun[]>
  listChildren(cluster: string, before?: number): Promise<ListedRun[]>
  /** Writes the newest summaries that are due, except those of `skipped`, and returns how many it has tried. */
  summarize(
    limit: number,
    skipped: readonly number[],
    summarizeRun: (id: number, read: () => { run: StoredRun; children: StoredRun[] }) => Summarized | null,
  ): Promise<number>
  /** Finished runs of these runbooks whose clean-up has not started, and may be due after this time. */
  awaitingCleanUp(runbooks: readonly RunbookId[], after: number): Promise<{ id: number; cluster: string }[]>
  /** Removes finished runs with their child runs and logs, if all of them are older. Returns the number of parents. */
  removeOlderThan(time: number, limit: number): Promise<number>
}

export const runsPerPage = 300
const childRunsPerPage = 500
const waitingChildRuns = 50

export function runHistory(database: Database): RunHistory {
  const ofCluster = (cluster: string, before = Number.MAX_SAFE_INTEGER) =>
    database
      .selectFrom('runs')
      .leftJoin('run_summaries', 'run_summaries.run', 'runs.id')
      .select(['id', 'summary'])
      .where('cluster', '=', cluster)
      .where('id', '<', before)
      .orderBy('id', 'desc')
  const unfinished = (cluster: string) =>
    database
      .selectFrom(
        sql<{ id: number; cluster: string; parent: number | null; active: number }>`(
        select id, cluster, parent, active from runs indexed by runs_active where active > ${lockState.ended})`.as(
          'runs',
        ),
      )
      .select(['id', sql<null>`null`.as('summary')])
      .where('cluster', '=', cluster)
      .orderBy('id', 'desc')

  async function read(rows: readonly { id: number; summary: string | null }[]): Promise<ListedRun[]> {
    const distinct = [...new Map(rows.map((row) => [row.id, row])).values()].toSorted((a, b) => b.id - a.id)
    const ids = distinct.flatMap(({ id, summary }) => (summary === null ? id : []))
    const whole = ids.length === 0 ? [] : await selectRuns(database).where('id', 'in', ids).execute()
    const byId = new Map(whole.map((row) => [row.id, parseRun(database, row)]))
    return distinct.flatMap(({ id, summary }) =>
      summary === null ? (byId.get(id) ?? []) : parseSealedJson(database, summary),
    )
  }

  return {
    async list(cluster, before) {
      const page = await ofCluster(cluster, before).where('parent', 'is', null).limit(runsPerPage).execute()
      if (before !== undefined) return read(page)
      const parents = await unfinished(cluster).where('parent', 'is', null).limit(runsPerPage).execute()
      // Queried separately, so that they cannot crowd other runs out of the list.
      const waiting = unfinished(cluster).where('parent', 'is not', null).where('active', '=', lockState.waiting)
      return read([...page, ...parents, ...(await waiting.limit(waitingChildRuns).execute())])
    },
    listChildren: async (cluster, before) =>
      read(await ofCluster(cluster, before).where('parent', 'is not', null).limit(childRunsPerPage).execute()),
    async summarize(limit, skipped, summarizeRun) {
      const due = database
        .selectFrom('run_summaries')
        .select('run')
        .where('summary', 'is', null)
        .where('run', 'not in', skipped)
        .orderBy('run', 'desc')
        .limit(limit)
      if (!(await due.executeTakeFirst())) return 0
      // In one transaction, so that no run is reopened between its reading and its summary.
      return database.transaction().execute(async (transaction) => {
        const rows = await selectRuns(transaction).where('id', 'in', due).execute()
        for (const row of rows) {
          const childRows = await selectRuns(transaction).where('parent', '=', row.id).orderBy('id').execute()
          const made = summarizeRun(row.id, () => ({
            run: parseRun(database, row),
            children: childRows.map((child) => parseRun(database, child)),
          }))
          if (!made) continue
          await transaction
            .updateTable('run_summaries')
            .set({
              summary: toSealedJson(database, made.summary, made.record),
              description: row.description ?? toSealedJson(database, made.description, made.record),
              clean_up_at: made.cleanUpAt,
            })
            .where('run', '=', row.id)
            .execute()
        }
        return rows.length
      })
    },
    async awaitingCleanUp(runbooks, after) {
      const { rows } = await sql<{ id: number; cluster: string }>`
        select id, cluster from (
          select run from run_summaries where clean_up_at > ${after}
          union all select run from run_summaries where summary is null and clean_up_at is null
        ) cross join runs on id = run
        where runbook in (${sql.join(runbooks)}) and not exists (select 1 from runs later where later.follows = runs.id)
        order by id`.execute(database)
      return rows
    },
    async removeOlderThan(time, limit) {
      const { rows } = await sql<{ id: number }>`
        select id from runs where started_at < ${time} and parent is null and not exists (
          select 1 from runs part where (part.id = runs.id or part.parent = runs.id) and (
            part.active > ${lockState.ended}
            or part.record ->> '$.endedAt' >= ${time}
            or exists (select 1 from run_summaries where run = part.id and clean_up_at >= ${time})
            or part.runbook in (${sql.join(keptRunbooks)})))
        limit ${limit}`.execute(database)
      const ids = rows.map(({ id }) => id)
      if (ids.length > 0)
        await database
          .deleteFrom('runs')
          .where((where) => where.or([where('id', 'in', ids), where('parent', 'in', ids)]))
          .execute()
      return ids.length
    },
  }
}
