import type { Freeze } from '@steward/contracts'
import { z } from 'zod'
import type { Database } from '../database.ts'

/** The clusters whose changes are paused; a restart must not end the pause. */
export type FreezeStore = {
  read(cluster: string): Promise<Freeze | null>
  save(cluster: string, freeze: Freeze | null): Promise<void>
}

const Stored = z.object({ by: z.string(), at: z.number(), until: z.number().nullable(), reason: z.string() })

export function freezeStore(database: Database): FreezeStore {
  return {
    async read(cluster) {
      const row = await database
        .selectFrom('freezes')
        .select('freeze')
        .where('cluster', '=', cluster)
        .executeTakeFirst()
      return row ? Stored.parse(JSON.parse(row.freeze)) : null
    },
    async save(cluster, freeze) {
      if (freeze === null) {
        await database.deleteFrom('freezes').where('cluster', '=', cluster).execute()
        return
      }
      // Use a single statement: a crash between a delete and an insert would end the pause.
      const text = JSON.stringify(freeze)
      await database
        .insertInto('freezes')
        .values({ cluster, freeze: text })
        .onConflict((conflict) => conflict.column('cluster').doUpdateSet({ freeze: text }))
        .execute()
    },
  }
}
