import { byItself, routes, type Session } from '@steward/contracts'
import type { TicketAuth } from '@steward/pve-client'
import type { FastifyRequest } from 'fastify'
import type { Actor } from '../../changes/runs/actor.ts'
import type { Cluster } from '../../pve/clusters/cluster.ts'
import type { Registry } from '../../pve/clusters/registry.ts'
import type { ClusterView } from '../../pve/clusters/views.ts'
import type { Requester } from '../../pve/connections/service.ts'
import { may } from '../../users/access/visibility.ts'
import type { ScriptTokens } from '../../users/sessions/script-tokens.ts'
import { sessionLimits, type LiveSession, type Sessions } from '../../users/sessions/sessions.ts'
import type { SetupDoor } from '../../users/sessions/setup-door.ts'
import { AppError } from '../app-error.ts'
import type { Cookies } from '../plugins/cookies.ts'

export type RequestAuthDeps = {
  registry: Registry
  sessions: Sessions
  cookies: Cookies
  door: SetupDoor
  scripts: ScriptTokens
  privateHosts: readonly string[]
}

/** Identifies the person behind a request and checks their rights. Every check is made for the cluster of the object. */
export type RequestAuth = {
  session(request: FastifyRequest): LiveSession | null
  require(request: FastifyRequest): LiveSession
  /** The cluster as this person may see it; throws if they are not signed in to it. */
  clusterView(
    request: FastifyRequest,
    clusterId: string,
  ): { session: LiveSession; cluster: Cluster; clusterView: ClusterView }
  /** As `clusterView`, for routes that scripts may also read with their own PVE token. */
  readingView(request: FastifyRequest, clusterId: string): Promise<ClusterView>
  /** The PVE token of a script as an actor; null if the request has none. */
  scriptActor(request: FastifyRequest, clusterId: string): Promise<Actor | null>
  /** The person's own ticket; throws for read-only sessions. */
  ticket(request: FastifyRequest, clusterId: string): { cluster: Cluster; user: string; auth: TicketAuth }
  /**
   * Requires the right to change Steward's settings for this cluster: Sys.Modify on `/` there, or the set-up code at
   * the first start.
   */
  requireSettings(request: FastifyRequest, clusterId: string | null): Requester
  /** Settings for all clusters require the right to administer each of them. */
  requireAllSettings(request: FastifyRequest): Requester
  /** As `requireSettings`, but returns the result. */
  maySet(request: FastifyRequest, clusterId: string): boolean
  /**
   * Requires the right to confirm a node's certificate: the right to change the cluster's settings, or the code from
   * the terminal, which proves access to the machine. While every address shows a new certificate, signing in to PVE to
   * confirm it is impossible.
   */
  requireTrust(request: FastifyRequest, clusterId: string): Requester
  /**
   * The clusters whose settings may be shown: those that this person administers, or whose certificate they may
   * confirm.
   */
  settled(request: FastifyRequest): readonly Cluster[]
  isAdmin(session: LiveSession): boolean
  facts(session: LiveSession): Session
}

/** Changes need the person's own ticket in each cluster that they affect. */
export function signedInActor(requestAuth: RequestAuth, request: FastifyRequest, clusterId: string): Actor {
  const { cluster, user, auth } = requestAuth.ticket(request, clusterId)
  const { clusterView } = requestAuth.clusterView(request, clusterId)
  const elsewhere = (other: string) => signedInActor(requestAuth, request, other)
  return { kind: 'user', cluster, user, auth, clusterView, address: request.ip, elsewhere }
}

/**
 * Requests that a page sends by itself are marked. Its live stream cannot be marked, and is reopened for as long as the
 * page exists.
 */
const isUse = ({ method, headers, routeOptions }: FastifyRequest) =>
  method !== 'GET' || (headers['x-steward'] !== byItself && routeOptions.url !== routes.live.path)

export function createRequestAuth({
  registry,
  sessions,
  cookies,
  door,
  scripts,
  privateHosts,
}: RequestAuthDeps): RequestAuth {
  const holds = (session: LiveSession, cluster: Cluster | null, privilege: string) => {
    const holder = cluster ? session.holders.get(cluster.record.id) : undefined
    const rights = holder?.auth && cluster ? cluster.userAccess.get(holder.user)?.rights : undefined
    return rights !== undefined && may(rights, '/', privilege)
  }
  const userOf = (session: LiveSession) => [...session.holders.values()][0]?.user ?? 'terminal'
  /**
   * A connection that is still being set up belongs to people who may add clusters, a working one to its own
   * administrators.
   */
  const administers = (session: LiveSession, cluster: Cluster) =>
    holds(session, cluster.record.reading === null ? registry.first() : cluster, 'Sys.Modify')
  /** Without a ticket, such as after a restart, the user's rights are unknown rather than missing. */
  const refusal = (session: LiveSession, cluster: Cluster | null) =>
    !session.terminal && (!hasTicket(session) || session.holders.get(cluster?.record.id ?? '')?.auth === null)
      ? new AppError('signed-out', 'Sign in to see or change settings.')
      : new AppError(
          'forbidden',
          `This needs the right Sys.Modify on / of ${cluster?.record.name ?? 'the first cluster'}.`,
        )
  const hasOwnGuests = (session: LiveSession, { record, userAccess }: Cluster) => {
    const rights = userAccess.get(session.holders.get(record.id)?.user ?? '')?.rights
    return rights !== undefined && !Object.values(rights).some((held) => 'Sys.Audit' in held)
  }
  /** Whether the person has a privilege anywhere in the cluster. PVE checks the exact path when the console is opened. */
  const holdsAnywhere = (session: LiveSession, { record, userAccess }: Cluster, privilege: string) => {
    const holder = session.holders.get(record.id)
    const rights = holder?.auth ? userAccess.get(holder.user)?.rights : undefined
    return rights !== undefined && Object.values(rights).some((held) => privilege in held)
  }
  const clustersWith = (session: LiveSession, privilege: string) =>
    registry
      .all()
      .filter((cluster) => holdsAnywhere(session, cluster, privilege))
      .map((cluster) => cluster.record.id)
  const hasTicket = (session: LiveSession) => [...session.holders.values()].some((holder) => holder.auth !== null)

  const requestAuth: RequestAuth = {
    session: (request) => sessions.find(cookies.session(request), isUse(request)),
    require(request) {
      const session = requestAuth.session(request)
      if (!session) throw new AppError('signed-out', 'Sign in first.')
      return session
    },
    clusterView(request, clusterId) {
      const session = requestAuth.require(request)
      const cluster = registry.get(clusterId)
      const holder = session.holders.get(clusterId)
      if (!session.terminal && !holder) throw new AppError('signed-out', 'Sign in to this cluster first.')
      // If the way of reading changed while a person was signed in, their own reading starts here.
      if (holder?.auth) cluster.attend(holder.user)
      const clusterView = session.terminal || !holder ? cluster.terminalView() : cluster.clusterView(holder.user)
      if (!clusterView)
        throw new AppError('signed-out', 'This cluster is read with each person’s own sign-in. Sign in to see it.')
      return { session, cluster, clusterView }
    },
    async readingView(request, clusterId) {
      if (request.headers.authorization === undefined) return requestAuth.clusterView(request, clusterId).clusterView
      return (
        (await scripts.clusterView(request, registry.get(clusterId))) ??
        requestAuth.clusterView(request, clusterId).clusterView
      )
    },
    scriptActor: async (request, clusterId) =>
      request.headers.authorization === undefined ? null : scripts.actor(request, registry.get(clusterId)),
    ticket(request, clusterId) {
      const session = requestAuth.require(request)
      const cluster = registry.get(clusterId)
      const holder = session.holders.get(clusterId)
      if (session.terminal)
        throw new AppError('read-only', 'A session opened with the terminal code only sees the last known facts.')
      if (!holder?.auth) throw new AppError('signed-out', 'Sign in to this cluster to read this with your own rights.')
      return { cluster, user: holder.user, auth: holder.auth }
    },
    requireSettings(request, clusterId) {
      const address = request.ip
      if (door.isOpenFor(cookies.setup(request))) return { user: 'set-up', address }
      const session = requestAuth.require(request)
      const cluster = clusterId === null ? registry.first() : registry.get(clusterId)
      if (clusterId !== null && cluster ? !administers(session, cluster) : !holds(session, cluster, 'Sys.Modify'))
        throw refusal(session, cluster?.record.reading === null ? registry.first() : cluster)
      return { user: userOf(session), address }
    },
    requireAllSettings(request) {
      const actor = requestAuth.requireSettings(request, null)
      for (const cluster of registry.all()) requestAuth.requireSettings(request, cluster.record.id)
      return actor
    },
    maySet(request, clusterId) {
      const session = requestAuth.session(request)
      return session !== null && administers(session, registry.get(clusterId))
    },
    requireTrust(request, clusterId) {
      if (requestAuth.session(request)?.terminal) return { user: 'terminal', address: request.ip, isTerminal: true }
      const holder = requestAuth.session(request)?.holders.get(clusterId)
      const rootTicket = holder?.user === 'root@pam' ? holder.auth : null
      return { ...requestAuth.requireSettings(request, clusterId), ...(rootTicket && { rootTicket }) }
    },
    settled(request) {
      if (door.isOpenFor(cookies.setup(request))) return registry.all()
      const session = requestAuth.require(request)
      if (session.terminal) return registry.all()
      const own = registry.all().filter((cluster) => administers(session, cluster))
      if (own.length === 0) throw refusal(session, registry.first())
      return own
    },
    isAdmin: (session) => holds(session, registry.first(), 'Sys.Modify'),
    facts: (session) => ({
      user: userOf(session),
      mode: session.terminal ? 'terminal' : hasTicket(session) ? 'signed-in' : 'known',
      readOnly: session.terminal || !hasTicket(session),
      clusters: [...session.holders.values()].filter((holder) => holder.auth !== null).map((holder) => holder.cluster),
      admin: requestAuth.isAdmin(session),
      administers: registry
        .all()
        .filter((cluster) => administers(session, cluster))
        .map((cluster) => cluster.record.id),
      ownGuests: registry
        .all()
        .filter((cluster) => hasOwnGuests(session, cluster))
        .map((cluster) => cluster.record.id),
      consoles: clustersWith(session, 'VM.Console'),
      shells: clustersWith(session, 'Sys.Console'),
      privateHosts: [...privateHosts],
      expiresAt: Math.floor(session.absoluteEndMs / 1000),
      idleExpiresAt: Math.floor((session.lastSeenAtMs + sessionLimits.idleMs) / 1000),
    }),
  }
  return requestAuth
}
