import type { Database } from '../database.ts'

/** One JSON value in the table `settings`. */
export type JsonSetting<T> = { read(): Promise<T | null>; save(value: T | null): Promise<void> }

export const jsonSetting = <T>(database: Database, key: string): JsonSetting<T> => ({
  async read() {
    const row = await database.selectFrom('settings').select('value').where('key', '=', key).executeTakeFirst()
    return row ? JSON.parse(row.value) : null
  },
  save: (value) => saveSettingText(database, key, value === null ? null : JSON.stringify(value)),
})

/** Null deletes the setting. */
export async function saveSettingText(database: Database, key: string, value: string | null): Promise<void> {
  if (value === null) await database.deleteFrom('settings').where('key', '=', key).execute()
  else await database.replaceInto('settings').values({ key, value }).execute()
}
