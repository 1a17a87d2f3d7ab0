import { PveError, type PveAuth } from '@steward/pve-client'
import type { ActorToken, ActorTokenStore } from '../../data/store/tables/actor-tokens.ts'
import type { Cluster } from '../../clusters/cluster.ts'
import type { Clock } from '../../runtime/clock.ts'
import type { Actor } from '../../users/access/actor.ts'

type TokenId = Omit<ActorToken, 'token'>

/** Keeps the PVE API tokens of scripts, schedules and restore tests for as long as they are needed. */
export type ActorTokens = {
  authOf(cluster: string, user: string): PveAuth | null
  /** Stores the actor's token and permissions. Does nothing for a user, or for a board, whose token is stored already. */
  keep(actor: Actor): Promise<void>
  /** Stores a token that Steward has created. */
  save(token: ActorToken): Promise<void>
  remove(token: TokenId): Promise<void>
  /** Removes the token if PVE refuses it, so that a waiting run does not fill PVE's log with failed sign-ins. */
  removeIfRevoked(cluster: Cluster, user: string): Promise<void>
  /** Removes all tokens except the `needed` ones. */
  sweep(needed: readonly TokenId[]): Promise<void>
  forget(cluster: string): Promise<void>
}

/** A token is stored before its run is, so a new one is not swept at once. */
const graceMs = 60_000

const keyOf = ({ cluster, user }: TokenId) => `${cluster} ${user}`

export async function createActorTokens(clock: Clock, store: ActorTokenStore): Promise<ActorTokens> {
  const stored = await store.list()
  const tokens = new Map(stored.map((token) => [keyOf(token), { ...token, keptAtMs: clock.monotonic() }]))

  async function remove(token: TokenId) {
    tokens.delete(keyOf(token))
    await store.remove(token)
  }

  async function save(token: ActorToken) {
    tokens.set(keyOf(token), { ...token, keptAtMs: clock.monotonic() })
    await store.save(token)
  }

  return {
    save,
    remove,
    authOf(cluster, user) {
      const token = tokens.get(keyOf({ cluster, user }))?.token
      return token === undefined ? null : { kind: 'token', token }
    },
    async keep(actor) {
      const { cluster, user, auth } = actor
      if (actor.kind !== 'token' || actor.scope !== 'all' || auth.kind !== 'token') return
      await save({ cluster: cluster.record.id, user, token: auth.token })
      const access = cluster.userAccess.get(user)
      if (access) await cluster.setUserAccess(access, true)
    },
    async removeIfRevoked(cluster, user) {
      const key = keyOf({ cluster: cluster.record.id, user })
      const kept = tokens.get(key)
      if (!kept) return
      try {
        await cluster.api({ kind: 'token', token: kept.token }).call('accessPermissions', { path: '/' })
      } catch (error) {
        if (error instanceof PveError && error.kind === 'unauthorized' && tokens.get(key) === kept) await remove(kept)
      }
    },
    async sweep(needed) {
      const keys = new Set(needed.map(keyOf))
      for (const [key, token] of tokens)
        if (!keys.has(key) && clock.monotonic() - token.keptAtMs > graceMs) await remove(token)
    },
    async forget(cluster) {
      for (const token of tokens.values()) if (token.cluster === cluster) await remove(token)
    },
  }
}
