import { createHash } from 'node:crypto'
import { PveError } from '@steward/pve-client'
import type { FastifyRequest } from 'fastify'
import { tokenActor, type Actor } from '../access/actor.ts'
import { AppError, TooManyAttempts } from '../../runtime/app-error.ts'
import type { Cluster } from '../../clusters/cluster.ts'
import type { UserAccess } from '../../clusters/user-access.ts'
import type { ClusterView } from '../../clusters/views.ts'
import type { Clock } from '../../runtime/clock.ts'
import { readUserAccess } from '../access/permission-refresher.ts'

/** PVE's answer about a token is kept this long, also a refusal: a script in a loop must not cause a flood of 401s. */
const answerLifeMs = 60_000
const maxRemembered = 200
/** Unknown tokens a minute, so that guessing neither loads PVE nor locks out scripts at other addresses. */
const maxNewPerMinute = { address: 20, cluster: 100 }

/**
 * Scripts authenticate with their own PVE token: `Authorization: PVEAPIToken=user@realm!name=secret`. PVE decides
 * whether the token is valid and what it may do; Steward caches the response for a minute, under a hash.
 */
export type ScriptTokens = {
  /** The cluster as the token may see it; null if the request has no token. */
  clusterView(request: FastifyRequest, cluster: Cluster): Promise<ClusterView | null>
  /** The token's own permissions; null if the request has no token. */
  permissions(request: FastifyRequest, cluster: Cluster): Promise<UserAccess['permissions'] | null>
  /** The token as the actor of runs; null if the request has no token. */
  actor(request: FastifyRequest, cluster: Cluster): Promise<Actor | null>
  /** Makes the next request of each token ask PVE again. */
  invalidate(): void
}

/** `count` is the value of `cluster.newObjects.count` when the token's permissions were read. */
type Remembered = { untilMs: number; access: UserAccess | null; count: number }

export const apiTokenOf = ({ headers }: FastifyRequest): string | null =>
  /^PVEAPIToken[= ](\S{1,512})$/.exec(headers.authorization ?? '')?.[1] ?? null

const keyOf = (cluster: Cluster, token: string) =>
  createHash('sha256').update(`${cluster.record.id}\n${token}`).digest('hex')

export function createScriptTokens(clock: Clock): ScriptTokens {
  const remembered = new Map<string, Remembered>()
  const askedOf = new WeakMap<Cluster, { atMs: number; address: string }[]>()

  /** Asks PVE despite the cache: cancelling a run sends nothing to PVE, so a revoked token would not be noticed. */
  async function assertStillValid(cluster: Cluster, token: string): Promise<void> {
    try {
      await cluster.api({ kind: 'token', token }).call('accessPermissions', { path: '/' })
    } catch (error) {
      rememberRefusal(cluster, token, error)
    }
  }

  function rememberRefusal(cluster: Cluster, token: string, error: unknown): never {
    if (!(error instanceof PveError) || error.kind !== 'unauthorized') throw error
    remembered.set(keyOf(cluster, token), { untilMs: clock.monotonic() + answerLifeMs, access: null, count: 0 })
    return refuse()
  }

  async function accessFor(cluster: Cluster, token: string, address: string): Promise<UserAccess> {
    const key = keyOf(cluster, token)
    const held = remembered.get(key)
    const { count } = cluster.newObjects
    if (held && held.untilMs > clock.monotonic() && (held.access === null || held.count === count))
      return held.access ?? refuse()
    // Without PVE nothing new can appear, and monitoring must be able to learn that PVE does not respond.
    const isAway = () => cluster.sharedPoller()?.status().connection.state === 'away'
    if (held?.access && isAway()) return held.access
    // A token that PVE has accepted before is not a guess.
    if (!held?.access) {
      const attempts = (askedOf.get(cluster) ?? []).filter(({ atMs }) => atMs > clock.monotonic() - 60_000)
      const own = attempts.filter((entry) => entry.address === address)
      if (own.length >= maxNewPerMinute.address || attempts.length >= maxNewPerMinute.cluster)
        throw new TooManyAttempts('Too many different tokens in the last minute.')
      askedOf.set(cluster, [...attempts, { atMs: clock.monotonic(), address }])
    }
    if (remembered.size >= maxRemembered) {
      for (const [known, { access }] of remembered) if (access === null) remembered.delete(known)
      if (remembered.size >= maxRemembered) remembered.clear()
    }
    try {
      // The token's id, not its owner's name: PVE does not show a token its owner's tasks.
      const user = token.slice(0, token.lastIndexOf('='))
      const access = await readUserAccess(cluster, user, cluster.api({ kind: 'token', token }), clock)
      remembered.set(key, { untilMs: clock.monotonic() + answerLifeMs, access, count })
      return access
    } catch (error) {
      return rememberRefusal(cluster, token, error)
    }
  }

  function viewFor(cluster: Cluster, { access }: UserAccess): ClusterView {
    const clusterView = cluster.clusterViewWith(access)
    if (clusterView) return clusterView
    throw new AppError(
      'signed-out',
      'This cluster is read with each user’s own sign-in; scripts need a cluster with a reading token.',
      { reason: { key: 'token-unsupported' } },
    )
  }

  return {
    invalidate() {
      for (const held of remembered.values()) held.untilMs = -Infinity
    },
    async clusterView(request, cluster) {
      const token = apiTokenOf(request)
      return token === null ? null : viewFor(cluster, await accessFor(cluster, token, request.ip))
    },
    async permissions(request, cluster) {
      const token = apiTokenOf(request)
      return token === null ? null : (await accessFor(cluster, token, request.ip)).permissions
    },
    async actor(request, cluster) {
      const token = apiTokenOf(request)
      if (token === null) return null
      // PVE decodes percent escapes first, so it could see another token id in such a header than Steward does.
      const user = /^([^%]+@[\w.-]+![\w.-]+)=[^%=]+$/.exec(token)?.[1]
      if (user === undefined)
        throw new AppError('signed-out', 'Write the token as user@realm!name=secret, unescaped.', {
          reason: { key: 'token-invalid' },
        })
      const access = await accessFor(cluster, token, request.ip)
      if (request.method !== 'GET') await assertStillValid(cluster, token)
      const clusterView = viewFor(cluster, access)
      await cluster.setUserAccess(access, false)
      return tokenActor({ user, token, scope: 'all', cluster, clusterView, address: request.ip })
    },
  }
}

function refuse(): never {
  throw new AppError('signed-out', 'PVE does not accept this token.', { reason: { key: 'token-invalid' } })
}
