import { sql, type Kysely } from 'kysely'

/** The messages that quoted a guest's output, with the parameter that held it. */
const quoting = /^(?:guest-update\.(?:count-[a-z-]+|last-check-failed)|unprivileged\.broken)$/
const quoteParams: readonly string[] = ['words', 'error', 'context']

/** The same messages in English, as schedules and problems pass them on. The quote is always their end. */
const englishStarts = [
  'The package lists could not be refreshed',
  'Review and accept it in the guest',
  'Another process is using the package manager',
  'Finish it in the guest',
  'or change its policy',
  'The answer could not be read',
  'so the update may fail too',
]
const englishQuote = new RegExp(
  `(?<=${englishStarts.join('|')}): .*|(?<=do not now: .{1,600})\\. The log says: .*`,
  's',
)

/** Before 0.21, the answer to a shell command kept the guest script's report, which ends with a log. */
export const withoutGuestReport = (text: string): string => text.replace(/@steward (?:app-)?(?:state|app)\n.*/s, '')

const withoutQuote = (text: string): string => withoutGuestReport(text).replace(englishQuote, '')

const isObject = (value: unknown): value is Record<string, unknown> => typeof value === 'object' && value !== null

const without = (object: object, keys: readonly string[]) =>
  Object.fromEntries(Object.entries(object).filter(([key]) => !keys.includes(key)))

/** A reviver for `JSON.parse`. */
function withoutLog(key: string, value: unknown): unknown {
  if (key === 'logLine') return null
  if (key === 'countError') return undefined
  if (typeof value === 'string') return withoutQuote(value)
  if (!isObject(value)) return value
  // The parameters of the problem `guest-update-failed`.
  if ('log' in value && 'packages' in value && 'run' in value) return without(value, ['log'])
  const { key: message, params } = value
  const quotes = typeof message === 'string' && quoting.test(message) && isObject(params)
  return quotes ? { ...value, params: without(params, quoteParams) } : value
}

const cleanJson = (text: string): string => JSON.stringify(JSON.parse(text, withoutLog))

const columns: readonly (readonly [table: string, column: string, clean: (text: string) => string])[] = [
  ['guest_updates', 'obstacle', cleanJson],
  ['runs', 'record', cleanJson],
  ['runs', 'plan', cleanJson],
  ['run_log', 'text', withoutQuote],
  ['schedules', 'confirmed', cleanJson],
  ['schedules', 'status', cleanJson],
  ['schedules', 'recurring', cleanJson],
  ['findings', 'row', cleanJson],
  ['incidents', 'record', cleanJson],
  ['history_problems', 'params', cleanJson],
  ['notification_told', 'row', cleanJson],
  ['notifications', 'title', withoutQuote],
]

/** Only rows with one of these are read, because the runs of years may not fit into memory. */
const signs = [
  ...englishStarts,
  'The log says',
  '@steward ',
  '"log":',
  '"logLine":',
  'guest-update.',
  'unprivileged.broken',
]

/** Up to 0.21, problems, runs and schedules quoted guests' logs, and more users may read those than a guest's console. */
export async function removeGuestLogs(db: Kysely<unknown>): Promise<void> {
  await sql`alter table guest_updates add column output text`.execute(db)
  await sql`update guest_updates set output = obstacle ->> '$.params.words'`.execute(db)
  for (const [tableName, columnName, clean] of columns) {
    const [table, column] = [sql.table(tableName), sql.ref(columnName)]
    const hasSign = sql.join(
      signs.map((sign) => sql`instr(${column}, ${sign})`),
      sql` or `,
    )
    const isReadable = clean === cleanJson ? sql`json_valid(${column})` : sql`1`
    const found = await sql<{
      id: number
    }>`select rowid as id from ${table} where (${hasSign}) and ${isReadable}`.execute(db)
    for (const { id } of found.rows) {
      const { rows } = await sql<{ text: string }>`select ${column} as text from ${table} where rowid = ${id}`.execute(
        db,
      )
      for (const { text } of rows)
        await sql`update ${table} set ${column} = ${clean(text)} where rowid = ${id}`.execute(db)
    }
  }
}
