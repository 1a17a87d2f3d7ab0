import { backgroundRequestMarker, routes, type Session } from '@steward/contracts'
import type { PveAuth, TicketAuth } from '@steward/pve-client'
import type { FastifyRequest } from 'fastify'
import type { Actor, Viewer } from '../../users/access/actor.ts'
import type { Cluster } from '../../clusters/cluster.ts'
import type { ClusterRegistry } from '../../clusters/registry.ts'
import type { ClusterView } from '../../clusters/views.ts'
import type { Requester } from '../../clusters/connections/service.ts'
import { hasPrivilegeAt } from '../../pve/permissions/visibility.ts'
import { sessionLimits, type LiveSession } from '../../users/sessions/live-session.ts'
import type { ScriptTokens } from '../../users/sessions/script-tokens.ts'
import type { Sessions } from '../../users/sessions/sessions.ts'
import type { SetupGate } from '../../users/sessions/setup-gate.ts'
import { AppError } from '../../runtime/app-error.ts'
import type { Cookies } from '../plugins/cookies.ts'

export type RequestAuthDeps = {
  registry: ClusterRegistry
  sessions: Sessions
  cookies: Cookies
  setupGate: SetupGate
  scripts: ScriptTokens
  privateHosts: readonly string[]
}

/**
 * Identifies the user behind a request and checks their permissions, always in the cluster that the request is about.
 */
export type RequestAuth = {
  session(request: FastifyRequest): LiveSession | null
  require(request: FastifyRequest): LiveSession
  /** Returns the cluster as this user may see it. Throws if they are not signed in to it. */
  clusterView(
    request: FastifyRequest,
    clusterId: string,
  ): { session: LiveSession; cluster: Cluster; clusterView: ClusterView }
  /** Like `clusterView`, but also accepts a PVE API token if the route's contract declares `access: 'token'`. */
  readingView(request: FastifyRequest, clusterId: string): Promise<ClusterView>
  /** The PVE token of a script as an actor; null if the request has none. */
  scriptActor(request: FastifyRequest, clusterId: string): Promise<Actor | null>
  scriptPermissions: ScriptTokens['permissions']
  /** Returns the user's own PVE ticket. Throws for read-only sessions. */
  ticket(request: FastifyRequest, clusterId: string): { cluster: Cluster; user: string; auth: TicketAuth }
  /**
   * Requires the permission to change Steward's settings for this cluster: Sys.Modify on `/` there, or the setup code
   * during the initial setup.
   */
  requireSettings(request: FastifyRequest, clusterId: string | null): Requester
  /** Requires the permission to administer every cluster, for settings that affect all of them. */
  requireAllSettings(request: FastifyRequest): Requester
  /** Whether the user administers this cluster. Unlike `requireSettings`, it does not throw. */
  maySet(request: FastifyRequest, clusterId: string): boolean
  /**
   * Requires the permission to confirm a node's certificate: that of changing the cluster's settings, or the terminal
   * code, which proves access to the machine. The code is needed when every node has a new certificate, because users
   * cannot sign in to PVE then.
   */
  requireTrust(request: FastifyRequest, clusterId: string): Requester
  /**
   * Returns the clusters whose settings this user may see: those that they administer, or whose certificate they may
   * confirm.
   */
  settled(request: FastifyRequest): readonly Cluster[]
  isAdmin(session: LiveSession): boolean
  facts(session: LiveSession): Session
}

/** Returns the user on whose behalf a change runs. They need their own ticket in each cluster that it affects. */
export function signedInActor(requestAuth: RequestAuth, request: FastifyRequest, clusterId: string): Actor {
  const { cluster, user, auth } = requestAuth.ticket(request, clusterId)
  const { clusterView } = requestAuth.clusterView(request, clusterId)
  const elsewhere = (other: string) => signedInActor(requestAuth, request, other)
  return { kind: 'user', cluster, user, auth, clusterView, address: request.ip, elsewhere }
}

/**
 * Whether a request counts as user activity, which keeps the session alive. Background requests are marked by a header.
 * The live stream cannot be marked, and reconnects for as long as the page is open.
 */
const isUse = ({ method, headers, routeOptions }: FastifyRequest) =>
  method !== 'GET' || (headers['x-steward'] !== backgroundRequestMarker && routeOptions.url !== routes.live.path)

export function createRequestAuth({
  registry,
  sessions,
  cookies,
  setupGate,
  scripts,
  privateHosts,
}: RequestAuthDeps): RequestAuth {
  const holds = (session: LiveSession, cluster: Cluster | null, privilege: string) => {
    const holder = cluster ? session.holders.get(cluster.record.id) : undefined
    const permissions = holder?.auth && cluster ? cluster.userAccess.get(holder.user)?.permissions : undefined
    return permissions !== undefined && hasPrivilegeAt(permissions, '/', privilege)
  }
  const userOf = (session: LiveSession) => [...session.holders.values()][0]?.user ?? 'terminal'
  /**
   * A connection that is still being set up is administered by users who may add clusters; a working one by its own
   * administrators.
   */
  const administers = (session: LiveSession, cluster: Cluster) =>
    holds(session, cluster.record.reading === null ? registry.first() : cluster, 'Sys.Modify')
  /** Without a ticket, such as after a restart, the user's permissions are unknown rather than missing. */
  const refusal = (session: LiveSession, cluster: Cluster | null) =>
    !session.terminal && (!hasTicket(session) || session.holders.get(cluster?.record.id ?? '')?.auth === null)
      ? new AppError('signed-out', 'Sign in to see or change settings.')
      : new AppError(
          'forbidden',
          `This needs the permission Sys.Modify on / of ${cluster?.record.name ?? 'the first cluster'}.`,
        )
  const hasOwnGuests = (session: LiveSession, { record, userAccess }: Cluster) => {
    const permissions = userAccess.get(session.holders.get(record.id)?.user ?? '')?.permissions
    return permissions !== undefined && !Object.values(permissions).some((held) => 'Sys.Audit' in held)
  }
  /** Whether the user has a privilege anywhere in the cluster. PVE checks the exact path when the console is opened. */
  const holdsAnywhere = (session: LiveSession, { record, userAccess }: Cluster, privilege: string) => {
    const holder = session.holders.get(record.id)
    const permissions = holder?.auth ? userAccess.get(holder.user)?.permissions : undefined
    return permissions !== undefined && Object.values(permissions).some((held) => privilege in held)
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
      // Starts polling with the user's own ticket, in case the cluster switched to that mode after they signed in.
      if (holder?.auth) cluster.attend(holder.user)
      const clusterView = session.terminal || !holder ? cluster.terminalView() : cluster.clusterView(holder.user)
      if (!clusterView)
        throw new AppError('signed-out', 'This cluster is read with each user’s own sign-in. Sign in to see it.')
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
    scriptPermissions: (request, cluster) => scripts.permissions(request, cluster),
    ticket(request, clusterId) {
      const session = requestAuth.require(request)
      const cluster = registry.get(clusterId)
      const holder = session.holders.get(clusterId)
      if (session.terminal)
        throw new AppError('read-only', 'A session opened with the terminal code can only see the last known state.')
      if (!holder?.auth)
        throw new AppError('signed-out', 'Sign in to this cluster to read this with your own permissions.')
      return { cluster, user: holder.user, auth: holder.auth }
    },
    requireSettings(request, clusterId) {
      const address = request.ip
      if (setupGate.isOpenFor(cookies.setup(request))) return { user: 'set-up', address }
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
      if (setupGate.isOpenFor(cookies.setup(request))) return registry.all()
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

/** A viewer with their own credentials for PVE, which a read-only session lacks. */
export type RequestViewer = Viewer & { auth: PveAuth | null }

/** The signed-in user, or the script's token if the route accepts one. */
export async function viewerOf(requestAuth: RequestAuth, request: FastifyRequest, id: string): Promise<RequestViewer> {
  const script = await requestAuth.scriptActor(request, id)
  if (script) return script
  const { session, cluster, clusterView } = requestAuth.clusterView(request, id)
  const { user = 'terminal', auth = null } = session.holders.get(id) ?? {}
  return { cluster, clusterView, user, auth }
}

/** Like `viewerOf`, but throws for a read-only session. */
export const actorOf = async (requestAuth: RequestAuth, request: FastifyRequest, id: string): Promise<Actor> =>
  (await requestAuth.scriptActor(request, id)) ?? signedInActor(requestAuth, request, id)

/** Like `actorOf`, for requests that only ask PVE, and so also work while the cluster is being set up. */
export const credentialsOf = async (
  requestAuth: RequestAuth,
  request: FastifyRequest,
  id: string,
): Promise<Pick<Actor, 'cluster' | 'user' | 'auth'>> =>
  (await requestAuth.scriptActor(request, id)) ?? requestAuth.ticket(request, id)
