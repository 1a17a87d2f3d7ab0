import { randomBytes } from 'node:crypto'
import type { Database } from '../database.ts'
import type { SecretCipher } from '../secret-cipher.ts'

export type SecretOwner = { cluster: string; user: string }

/** Passwords, keys and tokens that were typed for runs: sealed, and stored apart from the runs. */
export type SecretStore = {
  /** Stores a secret and returns an id to use in its place. */
  keep(owner: SecretOwner, text: string, at: number): Promise<string>
  /** Whether all these secrets exist and belong to this user. */
  has(owner: SecretOwner, ids: readonly string[]): Promise<boolean>
  /** The secrets by id, without removed ones. */
  open(ids: readonly string[]): Promise<ReadonlyMap<string, string>>
  drop(ids: readonly string[]): Promise<void>
  /** Ids of secrets that were typed before this time. */
  olderThan(at: number): Promise<string[]>
  forget(cluster: string): Promise<void>
}

const purpose = (id: string) => `run-secret/${id}`

export const secretStore = (database: Database, seal: SecretCipher): SecretStore => ({
  async keep({ cluster, user }, text, at) {
    const id = randomBytes(18).toString('base64url')
    const sealed = seal.seal(text, purpose(id))
    await database.insertInto('run_secrets').values({ id, cluster, user, created_at: at, sealed }).execute()
    return id
  },
  async has({ cluster, user }, ids) {
    if (ids.length === 0) return true
    const found = await database
      .selectFrom('run_secrets')
      .select('id')
      .where('id', 'in', ids)
      .where('cluster', '=', cluster)
      .where('user', '=', user)
      .execute()
    return found.length === new Set(ids).size
  },
  async open(ids) {
    if (ids.length === 0) return new Map()
    const rows = await database.selectFrom('run_secrets').select(['id', 'sealed']).where('id', 'in', ids).execute()
    return new Map(rows.map(({ id, sealed }) => [id, seal.open(sealed, purpose(id))]))
  },
  async drop(ids) {
    if (ids.length > 0) await database.deleteFrom('run_secrets').where('id', 'in', ids).execute()
  },
  async olderThan(at) {
    const rows = await database.selectFrom('run_secrets').select('id').where('created_at', '<', at).execute()
    return rows.map(({ id }) => id)
  },
  async forget(cluster) {
    await database.deleteFrom('run_secrets').where('cluster', '=', cluster).execute()
  },
})
