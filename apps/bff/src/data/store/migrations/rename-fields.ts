import { sql, type Kysely } from 'kysely'
import { addCommandVersions } from './add-command-versions.ts'

type Fields = Record<string, unknown>
/** For each former field: its new name, or the fields that replace it. */
type Renames = Readonly<Record<string, string | ((value: unknown, input: Fields) => Fields)>>

const periods = ['last', 'hourly', 'daily', 'weekly', 'monthly', 'yearly']
const fieldsIn = (value: unknown): Fields => Object.fromEntries(Object.entries(value ?? {}))

const cloneRenames: Renames = { full: (full) => ({ copy: 'full', ...fieldsIn(full) }) }

const renamesByRunbook = new Map<unknown, Renames>(
  Object.entries<Renames>({
    'backup-job-create': {
      // A job for all guests has ignored the list, which is now refused.
      guests: (vmids, { which }) => (which === 'all' ? {} : { vmids }),
      recent: 'keep-daily',
      weekly: 'keep-weekly',
      monthly: 'keep-monthly',
    },
    'backup-job-edit': {
      guests: 'vmids',
      keep: (rules) => ({ retention: rules === null ? 'storage' : 'own', ...fieldsIn(rules) }),
    },
    'backup-prune': { guests: 'vmids', ...Object.fromEntries(periods.map((period) => [period, `keep-${period}`])) },
    'cluster-update': { guests: 'runningGuests' },
    'guest-clone': cloneRenames,
    'guest-snapshot-rotate': { keepCount: 'keep-last' },
    'node-refill': { guests: 'vmids' },
    'node-update': { guests: 'runningGuests' },
    'nodes-and-guests-update': { guests: 'runningGuests' },
    'storage-edit': {
      keepLast: 'keep-last',
      keepHourly: 'keep-hourly',
      keepDaily: 'keep-daily',
      keepWeekly: 'keep-weekly',
      keepMonthly: 'keep-monthly',
      keepYearly: 'keep-yearly',
    },
  }),
)

/** Keeps the order of the fields, because inputs are compared as text. */
function renamed(value: unknown, renames: Renames): Fields {
  const input = fieldsIn(value)
  return Object.fromEntries(
    Object.entries(input).flatMap(([name, item]) => {
      const to = (Object.hasOwn(renames, name) ? renames[name] : undefined) ?? name
      return typeof to === 'string' ? [[to, item] as const] : Object.entries(to(item, input))
    }),
  )
}

/** Converts every request in a JSON text: the run itself, its child runs, and what its checks offer. */
function convert(json: string): string {
  const value: unknown = JSON.parse(json, (key, item: unknown) => {
    if (typeof item !== 'object' || item === null) return item
    if (key === 'action' && 'keepCount' in item) return renamed(item, { keepCount: 'keep-last' })
    // The readings of a document have the input of each clone that it makes.
    if (key === 'creation' && 'input' in item) return { ...item, input: renamed(item.input, cloneRenames) }
    if (!('runbook' in item && 'input' in item)) return item
    const renames = renamesByRunbook.get(item.runbook)
    return renames && item.input ? { ...item, input: renamed(item.input, renames) } : item
  })
  return JSON.stringify(value)
}

/** For a column that holds only the input. */
const convertInput = (json: string, runbook: string | null): string =>
  JSON.stringify(JSON.parse(convert(`{"runbook":${JSON.stringify(runbook)},"input":${json}}`)).input)

const columns = [
  { table: 'runs', column: 'record' },
  { table: 'runs', column: 'plan' },
  { table: 'schedules', column: 'input', isInput: true },
  { table: 'schedules', column: 'recurring' },
  { table: 'schedules', column: 'confirmed' },
  { table: 'drafts', column: 'typed', isInput: true },
]
type Row = { id: number; json: string; runbook: string | null }
const rowsAtOnce = 200

/**
 * Converts what was stored under names that the API no longer accepts. Encrypted values are objects within the JSON, and
 * stay as they are. So do hashes: a scheduled change whose hash differs is compared with its new plan step by step.
 */
export async function renameFields(db: Kysely<unknown>): Promise<void> {
  for (const { table, column, isInput } of columns) {
    const [from, text, runbook] = [sql.table(table), sql.ref(column), isInput ? sql`runbook` : sql`null`]
    for (let after: number | undefined = 0; after !== undefined;) {
      const { rows }: { rows: Row[] } = await sql<Row>`select rowid as id, ${text} as json, ${runbook} as runbook
        from ${from} where rowid > ${after} and json_valid(${text}) order by rowid limit ${rowsAtOnce}`.execute(db)
      for (const row of rows) {
        const json = isInput ? convertInput(row.json, row.runbook) : convert(row.json)
        if (json !== row.json) await sql`update ${from} set ${text} = ${json} where rowid = ${row.id}`.execute(db)
      }
      after = rows.at(-1)?.id
    }
  }
  await renameThreshold(db)
  await addCommandVersions(db)
}

/** If both names are set, the current one counts. */
async function renameThreshold(db: Kysely<unknown>): Promise<void> {
  const [late, soon] = ['late', 'soon'].map((name) => `$.thresholds."certificate-expiring.${name}"`)
  await sql`update settings set value = json_remove(json_insert(value, ${soon}, value -> ${late}), ${late})
    where case when key like 'rules/%' then value -> ${late} is not null end`.execute(db)
}
