import { z } from 'zod'
import type { Database } from '../database.ts'
import { writeOrDefer } from '../deferred-writes.ts'

const Kept = z.object({ address: z.string(), at: z.number() })
/** The address at which users reach Steward, and when it was last used (Unix seconds). */
export type LastUsedBaseUrl = z.infer<typeof Kept>
export type BaseUrlStore = { read(): Promise<LastUsedBaseUrl | null>; save(used: LastUsedBaseUrl): Promise<void> }

const key = 'own-address'

export const baseUrlStore = (database: Database): BaseUrlStore => ({
  async read() {
    const row = await database.selectFrom('settings').select('value').where('key', '=', key).executeTakeFirst()
    return row ? Kept.parse(JSON.parse(row.value)) : null
  },
  async save(used) {
    const value = JSON.stringify(used)
    const query = database
      .insertInto('settings')
      .values({ key, value })
      .onConflict((conflict) => conflict.column('key').doUpdateSet({ value }))

    await writeOrDefer(database, key, () => query.execute())
  },
})
