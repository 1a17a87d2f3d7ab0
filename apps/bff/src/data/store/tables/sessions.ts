import { z } from 'zod'
import type { Database } from '../database.ts'
import { writeOrDefer } from '../deferred-writes.ts'

/** The session data that survives a restart: the user, but never a ticket. */
export type StoredSession = {
  idHash: string
  createdAt: number
  lastSeenAt: number
  absoluteEnd: number
  holders: { cluster: string; user: string; signedInAt?: number | undefined }[]
  address: string | null
  device: string | null
}

const Holders = z.array(z.object({ cluster: z.string(), user: z.string(), signedInAt: z.number().optional() }))

export type SessionStore = {
  list(): Promise<StoredSession[]>
  save(session: StoredSession): Promise<void>
  remove(idHashes: readonly string[]): Promise<void>
}

export function sessionStore(database: Database): SessionStore {
  return {
    async list() {
      const rows = await database.selectFrom('sessions').selectAll().execute()
      return rows.map((row) => ({
        idHash: row.id_hash,
        createdAt: row.created_at,
        lastSeenAt: row.last_seen_at,
        absoluteEnd: row.absolute_end,
        holders: Holders.parse(JSON.parse(row.holders)),
        address: row.address,
        device: row.device,
      }))
    },
    async save(session) {
      const values = {
        created_at: session.createdAt,
        last_seen_at: session.lastSeenAt,
        absolute_end: session.absoluteEnd,
        holders: JSON.stringify(session.holders),
        address: session.address,
        device: session.device,
      }
      const query = database
        .insertInto('sessions')
        .values({ id_hash: session.idHash, ...values })
        .onConflict((conflict) => conflict.column('id_hash').doUpdateSet(values))

      await writeOrDefer(database, `session/${session.idHash}`, () => query.execute())
    },
    async remove(idHashes) {
      for (const idHash of idHashes) {
        const query = database.deleteFrom('sessions').where('id_hash', '=', idHash)
        await writeOrDefer(database, `session/${idHash}`, () => query.execute())
      }
    },
  }
}
