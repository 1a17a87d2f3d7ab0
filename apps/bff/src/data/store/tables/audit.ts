import { setImmediate } from 'node:timers/promises'
import { createHash } from 'node:crypto'
import type { AuditCheck, AuditRow } from '@steward/contracts'
import { sql } from 'kysely'
import { z } from 'zod'
import type { Database } from '../database.ts'

const Calls = z.array(
  z.object({
    method: z.string(),
    path: z.string(),
    parameters: z.record(z.string(), z.string()),
    status: z.number().nullable(),
    result: z.string(),
  }),
)
const Outcome = z.enum(['done', 'failed', 'refused'])

export const auditPageSize = 200

export type AuditEntry = Omit<AuditRow, 'seq' | 'hash'>
export type AuditLog = {
  append(entry: AuditEntry): Promise<void>
  /** Newest first, one page; with `text`, only rows that contain it. */
  list(before: number | undefined, text?: string): Promise<AuditRow[]>
  /**
   * Checks the whole chain of hashes. If rows are cut off at the end, the rest is still valid: keep a copy of the last
   * hash.
   */
  check(): Promise<AuditCheck>
}

/**
 * Records who did what, when, from where, and with which calls. Rows are only added, and each row's hash covers its
 * content and the previous hash, which reveals a row that was changed or removed later.
 */
export function auditLog(database: Database): AuditLog {
  let tail: Promise<unknown> = Promise.resolve()
  return {
    append(entry) {
      // Appends are serialised, because each row needs the previous row's hash.
      const written = tail.then(() => appendRow(database, entry))
      tail = written.catch(() => undefined)
      return written
    },
    async list(before, text) {
      let query = database.selectFrom('audit').selectAll().orderBy('seq', 'desc').limit(auditPageSize)
      if (before !== undefined) query = query.where('seq', '<', before)
      if (text !== undefined && text.trim() !== '') query = query.where(holds(text.trim()))
      return (await query.execute()).map((row) => ({
        ...row,
        calls: Calls.parse(JSON.parse(row.calls)),
        outcome: Outcome.parse(row.outcome),
      }))
    },
    async check() {
      let previous = ''
      let firstBroken: number | null = null
      let last: AuditCheck['last'] = null
      let rows = 0
      for await (const row of allRows(database)) {
        const { hash, seq, ...content } = row
        rows += 1
        if (firstBroken === null && hash !== chainHash(previous, seq, content)) firstBroken = seq
        previous = hash
        last = { seq, hash }
      }
      return { rows, firstBroken, last }
    },
  }
}

/** Reads a page at a time, so that years of rows neither fill the memory nor hold up other requests. */
async function* allRows(database: Database) {
  const pages = database.selectFrom('audit').selectAll().orderBy('seq').limit(auditPageSize)
  let page = await pages.execute()
  for (let last = page.at(-1); last; last = page.at(-1)) {
    yield* page
    await setImmediate()
    page = await pages.where('seq', '>', last.seq).execute()
  }
}

/** The id of the run that an audit row is about, parsed from the start of its detail. */
export function runIdOfAuditRow({ action, detail }: Pick<AuditRow, 'action' | 'detail'>): number | null {
  const number = action.startsWith('run-') ? /^R-(\d+)\b/.exec(detail)?.[1] : undefined
  return number === undefined ? null : Number(number)
}

/** Finds rows that contain the text; characters with a meaning in `like` are escaped. */
function holds(text: string) {
  const pattern = `%${text.replaceAll(/[\\%_]/g, (sign) => `\\${sign}`)}%`
  return sql<boolean>`(user || ' ' || address || ' ' || action || ' ' || detail || ' ' || coalesce(cluster, '') || ' ' || calls) like ${pattern} escape '\\'`
}

async function appendRow(database: Database, entry: AuditEntry) {
  const last = await database
    .selectFrom('audit')
    .select(['seq', 'hash'])
    .orderBy('seq', 'desc')
    .limit(1)
    .executeTakeFirst()
  const seq = (last?.seq ?? 0) + 1
  const content = { ...entry, calls: JSON.stringify(entry.calls) }
  await database
    .insertInto('audit')
    .values({ seq, ...content, hash: chainHash(last?.hash ?? '', seq, content) })
    .execute()
}

type Content = Omit<AuditEntry, 'calls'> & { calls: string }

function chainHash(previous: string, seq: number, row: Omit<Content, 'outcome'> & { outcome: string }): string {
  const fields = [seq, row.at, row.cluster, row.user, row.address, row.action, row.calls, row.outcome, row.detail]
  return createHash('sha256')
    .update(JSON.stringify([previous, ...fields]))
    .digest('hex')
}
