import type { Database } from '../database.ts'
import { tryDecrypt, type SecretCipher } from '../secret-cipher.ts'

/** `user` is the token's id (`user@realm!name`), and `token` the id with its secret. */
export type ActorToken = { cluster: string; user: string; token: string }

/** The PVE API tokens with which scripts have started or scheduled runs, so that these survive a restart. */
export type ActorTokenStore = {
  list(): Promise<ActorToken[]>
  save(token: ActorToken): Promise<void>
  remove(token: Omit<ActorToken, 'token'>): Promise<void>
}

const purpose = (cluster: string, user: string) => `actor-token/${cluster}/${user}`

export const actorTokenStore = (database: Database, seal: SecretCipher): ActorTokenStore => ({
  async list() {
    const rows = await database.selectFrom('actor_tokens').selectAll().execute()
    return rows.flatMap(({ cluster, user, sealed }) => {
      const token = tryDecrypt(seal, sealed, purpose(cluster, user))
      return token === null ? [] : [{ cluster, user, token }]
    })
  },
  async save({ cluster, user, token }) {
    const sealed = seal.seal(token, purpose(cluster, user))
    await database.replaceInto('actor_tokens').values({ cluster, user, sealed }).execute()
  },
  async remove({ cluster, user }) {
    await database.deleteFrom('actor_tokens').where('cluster', '=', cluster).where('user', '=', user).execute()
  },
})
