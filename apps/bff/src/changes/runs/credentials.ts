import type { PveAuth } from '@steward/pve-client'
import { TicketExpired, type RunRecord } from '@steward/runbooks'
import type { ClusterRegistry } from '../../clusters/registry.ts'
import type { Clock } from '../../runtime/clock.ts'
import { refreshUserAccess } from '../../users/access/permission-refresher.ts'
import type { BoardTokens } from '../../boards/tokens.ts'
import type { Sessions } from '../../users/sessions/sessions.ts'
import { tokenActor, type Actor } from '../../users/access/actor.ts'
import type { ActorTokens } from './actor-tokens.ts'

/** The user or token in whose name a run writes to a cluster. */
export type RunOwner = Pick<RunRecord, 'cluster' | 'user' | 'actor'>
type OwnedRun = RunOwner & Pick<RunRecord, 'id' | 'address' | 'elsewhere'>

/** Finds the credentials of a run's actor when there is no request, such as after a restart or at a scheduled time. */
export type Credentials = {
  /**
   * The credentials of a run's owner; null if the user is signed out or the token is gone. A sign-in may have been kept
   * for `run`.
   */
  authOf: (owner: RunOwner, run: number) => PveAuth | null
  /** @throws TicketExpired where `authOf` returns null */
  actorOf(run: OwnedRun): Actor
  /** Reads the actor's permissions again first. With outdated ones, what PVE now hides would look removed. */
  currentActorOf(run: OwnedRun): Promise<Actor>
}

type Deps = {
  clock: Clock
  sessions: Pick<Sessions, 'ticketOf'>
  tokens: Pick<ActorTokens, 'authOf'>
  boardTokens: () => Pick<BoardTokens, 'ticketOf'>
  registry: () => Pick<ClusterRegistry, 'get'>
}

export function createCredentials({ clock, sessions, tokens, boardTokens, registry }: Deps): Credentials {
  const credentials: Credentials = {
    authOf({ cluster, user, actor }, run) {
      if (actor.kind === 'user') return sessions.ticketOf(cluster, user, run)
      return actor.scope === 'power' ? boardTokens().ticketOf(cluster, user) : tokens.authOf(cluster, user)
    },
    actorOf(run) {
      const { user, actor, address } = run
      const cluster = registry().get(run.cluster)
      const auth = credentials.authOf(run, run.id)
      const clusterView = cluster.clusterView(user)
      if (!auth || !clusterView) throw new TicketExpired(`${user} is not signed in`)
      const common = { user, address, cluster, clusterView }
      if (actor.kind === 'token' && auth.kind === 'token') return tokenActor({ ...common, ...actor, token: auth.token })
      const elsewhere = (other: string) =>
        credentials.actorOf({ ...run, cluster: other, user: run.elsewhere[other] ?? '' })
      return { ...common, kind: 'user', auth, elsewhere }
    },
    async currentActorOf(run) {
      const { cluster, user, auth } = credentials.actorOf(run)
      await refreshUserAccess(cluster, user, cluster.api(auth), clock)
      return credentials.actorOf(run)
    },
  }
  return credentials
}
