import { sql, type Kysely } from 'kysely'

/** Converts what was stored under names that the API no longer accepts. */
export async function renameFields(db: Kysely<unknown>): Promise<void> {
  await renameThreshold(db)
}

/** If both names are set, the current one counts. */
async function renameThreshold(db: Kysely<unknown>): Promise<void> {
  const [late, soon] = ['late', 'soon'].map((name) => `$.thresholds."certificate-expiring.${name}"`)
  await sql`update settings set value = json_remove(json_insert(value, ${soon}, value -> ${late}), ${late})
    where case when key like 'rules/%' then value -> ${late} is not null end`.execute(db)
}
