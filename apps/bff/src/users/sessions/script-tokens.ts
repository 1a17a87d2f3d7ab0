import { createHash } from 'node:crypto'
import { PveError } from '@steward/pve-client'
import type { FastifyRequest } from 'fastify'
import { AppError, TooManyAttempts } from '../../http/app-error.ts'
import type { Cluster } from '../../pve/clusters/cluster.ts'
import type { ClusterView } from '../../pve/clusters/views.ts'
import type { Clock } from '../../runtime/clock.ts'
import { readAccess } from '../access/access-keeper.ts'
import type { AccessFilter } from '../access/visibility.ts'

/** PVE's answer about a token is kept this long, also a refusal: a script in a loop must not cause a flood of 401s. */
const answerLifeMs = 60_000
const maxRemembered = 200
/** New tokens a minute for each cluster, so that guessing does not load its PVE. */
const maxNewPerMinute = 20

/**
 * Scripts may read the picture with their own PVE token: `Authorization: PVEAPIToken=user@realm!name=secret`. PVE
 * decides whether the token is valid and what it may see; Steward keeps the answer for a minute, under a hash.
 */
export type ScriptTokens = {
  /** The cluster as the token may see it; null if the request has no token. */
  clusterView(request: FastifyRequest, cluster: Cluster): Promise<ClusterView | null>
}

/** `count`: up to which count of new objects the token's access was read. */
type Remembered = { untilMs: number; access: AccessFilter | null; count: number }

export function createScriptTokens(clock: Clock): ScriptTokens {
  const remembered = new Map<string, Remembered>()
  const askedOf = new WeakMap<Cluster, number[]>()

  async function accessFor(cluster: Cluster, token: string): Promise<AccessFilter> {
    const key = createHash('sha256').update(`${cluster.record.id}\n${token}`).digest('hex')
    const held = remembered.get(key)
    const { count } = cluster.newObjects
    if (held && held.untilMs > clock.monotonic() && (held.access === null || held.count === count))
      return held.access ?? refuse()
    // Without PVE nothing new can appear, and monitoring must be able to learn that PVE does not answer.
    const isAway = () => cluster.sharedPoller()?.facts().connection.state === 'away'
    if (held?.access && isAway()) return held.access
    // A token that PVE has accepted before is not a guess.
    if (!held?.access) {
      const asked = (askedOf.get(cluster) ?? []).filter((at) => at > clock.monotonic() - 60_000)
      if (asked.length >= maxNewPerMinute) throw new TooManyAttempts('Too many different tokens in the last minute.')
      askedOf.set(cluster, [...asked, clock.monotonic()])
    }
    if (remembered.size >= maxRemembered) {
      for (const [known, { access }] of remembered) if (access === null) remembered.delete(known)
      if (remembered.size >= maxRemembered) remembered.clear()
    }
    try {
      const user = token.split('!')[0] ?? ''
      const { access } = await readAccess(cluster, user, cluster.api({ kind: 'token', token }), clock)
      remembered.set(key, { untilMs: clock.monotonic() + answerLifeMs, access, count })
      return access
    } catch (error) {
      if (!(error instanceof PveError) || error.kind !== 'unauthorized') throw error
      remembered.set(key, { untilMs: clock.monotonic() + answerLifeMs, access: null, count })
      return refuse()
    }
  }

  return {
    async clusterView(request, cluster) {
      const token = /^PVEAPIToken[= ](\S{1,512})$/.exec(request.headers.authorization ?? '')?.[1]
      if (token === undefined) return null
      const clusterView = cluster.clusterViewWith(await accessFor(cluster, token))
      if (!clusterView)
        throw new AppError(
          'signed-out',
          'This cluster is read with each person’s own sign-in; scripts need a cluster with a reading token.',
        )
      return clusterView
    },
  }
}

function refuse(): never {
  throw new AppError('signed-out', 'PVE does not accept this token.')
}
