import { upgradeRun, type RunRecord, type StoredRecord } from '@steward/runbooks'
import { z } from 'zod'
import type { Database } from '../database.ts'
import { parseSealedJson } from '../sealed-json.ts'
import type { StoredPlan, StoredRun } from './stored-run.ts'

const Record = z.custom<StoredRecord>((value) => typeof value === 'object' && value !== null && 'steps' in value)
const Plan = z.custom<StoredPlan>((value) => typeof value === 'object' && value !== null && 'subject' in value)

export const parseRunRecord = (database: Database, row: { id: number; record: string }): RunRecord =>
  upgradeRun({ ...Record.parse(parseSealedJson(database, row.record)), id: row.id })

export const parseRunPlan = (database: Database, text: string): StoredPlan =>
  Plan.parse(parseSealedJson(database, text))

export const selectRuns = (from: Pick<Database, 'selectFrom'>) =>
  from
    .selectFrom('runs')
    .leftJoin('run_summaries', 'run_summaries.run', 'runs.id')
    .select(['id', 'record', 'plan', 'description'])

type Row = { id: number; record: string; plan: string; description: string | null }

export const parseRun = (database: Database, row: Row): StoredRun => ({
  record: parseRunRecord(database, row),
  plan: parseRunPlan(database, row.plan),
  ...(row.description !== null && { description: parseSealedJson(database, row.description) }),
})
