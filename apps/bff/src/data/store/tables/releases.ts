import type { ReleaseCheck } from '@steward/contracts'
import type { Database } from '../database.ts'

type Kept = Omit<ReleaseCheck, 'isNewer'>
/** Stores the URL of the release feed and its last response. */
export type ReleaseStore = { read(): Promise<Kept | null>; save(kept: Kept): Promise<void> }

const key = 'releases'

export const releaseStore = (database: Database): ReleaseStore => ({
  async read() {
    const row = await database.selectFrom('settings').select('value').where('key', '=', key).executeTakeFirst()
    return row ? JSON.parse(row.value) : null
  },
  async save(kept) {
    const value = JSON.stringify(kept)
    await database
      .insertInto('settings')
      .values({ key, value })
      .onConflict((conflict) => conflict.column('key').doUpdateSet({ value }))
      .execute()
  },
})
