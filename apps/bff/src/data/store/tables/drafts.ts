import type { Draft, DraftRow } from '@steward/contracts'
import { z } from 'zod'
import type { Database } from '../database.ts'
import { parseSealedJson, toSealedJson } from '../sealed-json.ts'

export type DraftOwner = { cluster: string; user: string }

/** Forms that are partly filled in, each private to its user. */
export type DraftStore = {
  /** Newest first. */
  list(owner: DraftOwner): Promise<DraftRow[]>
  find(owner: DraftOwner, id: string): Promise<Draft | null>
  /** Returns the new version; null if the stored version is not `draft.version`. */
  save(owner: DraftOwner, draft: Omit<Draft, 'name'>): Promise<number | null>
  remove(owner: DraftOwner, id: string): Promise<void>
  /** Removes drafts that were last saved before this time. */
  removeOlderThan(at: number): Promise<void>
  forget(cluster: string): Promise<void>
}

/** The draft limit per user. Beyond it, the oldest draft is replaced. */
const perUser = 20

const Kept = z.record(z.string(), z.union([z.string(), z.boolean(), z.array(z.string())]))

const nameIn = ({ name }: z.infer<typeof Kept>): string | null =>
  typeof name === 'string' && name.trim() !== '' ? name.trim() : null

export function draftStore(database: Database): DraftStore {
  const select = ({ cluster, user }: DraftOwner) =>
    database.selectFrom('drafts').where('cluster', '=', cluster).where('user', '=', user)
  const remove = ({ cluster, user }: DraftOwner, ids: readonly string[]) =>
    database
      .deleteFrom('drafts')
      .where('cluster', '=', cluster)
      .where('user', '=', user)
      .where('id', 'in', ids)
      .execute()

  return {
    async list(owner) {
      const rows = await select(owner)
        .select(['id', 'runbook', 'guest', 'saved_at', 'typed'])
        .orderBy('saved_at', 'desc')
        .execute()
      return rows.map(({ id, runbook, guest, saved_at, typed }) => ({
        id,
        runbook,
        guest,
        savedAt: saved_at,
        name: nameIn(Kept.parse(parseSealedJson(database, typed))),
      }))
    },
    async find(owner, id) {
      const row = await select(owner).selectAll().where('id', '=', id).executeTakeFirst()
      if (!row) return null
      const { runbook, guest, version, typed, saved_at } = row
      const all = Kept.parse(parseSealedJson(database, typed))
      return { id, runbook, guest, version, savedAt: saved_at, name: nameIn(all), typed: all }
    },
    async save(owner, { id, runbook, guest, version, savedAt, typed }) {
      const values = { runbook, guest, version: version + 1, saved_at: savedAt, typed: toSealedJson(database, typed) }
      if (version > 0) {
        const { numUpdatedRows } = await database
          .updateTable('drafts')
          .set(values)
          .where('cluster', '=', owner.cluster)
          .where('user', '=', owner.user)
          .where('id', '=', id)
          .where('version', '=', version)
          .executeTakeFirst()
        return numUpdatedRows > 0n ? version + 1 : null
      }
      const { numInsertedOrUpdatedRows = 0n } = await database
        .insertInto('drafts')
        .values({ ...owner, id, ...values })
        .onConflict((conflict) => conflict.doNothing())
        .executeTakeFirst()
      if (numInsertedOrUpdatedRows === 0n) return null
      const left = await select(owner).select('id').orderBy('saved_at', 'desc').offset(perUser).limit(100).execute()
      if (left.length > 0)
        await remove(
          owner,
          left.map((row) => row.id),
        )
      return 1
    },
    async remove(owner, id) {
      await remove(owner, [id])
    },
    async removeOlderThan(at) {
      await database.deleteFrom('drafts').where('saved_at', '<', at).execute()
    },
    async forget(cluster) {
      await database.deleteFrom('drafts').where('cluster', '=', cluster).execute()
    },
  }
}
