import {
  createApi,
  createTransport,
  PveError,
  signIn,
  type CallReply,
  type PveApi,
  type PveTransport,
} from '@steward/pve-client'
import { PveUnreachable, ReadRefused, SecondFactorNeeded, TicketExpired, type UnconnectedPve } from '@steward/runbooks'
import type { Cluster } from '../../../clusters/cluster.ts'
import { createUserAccess } from '../../../clusters/user-access.ts'
import { isAllowedAddress } from '../../../runtime/allowed-addresses.ts'
import { AppError } from '../../../runtime/app-error.ts'
import type { Clock } from '../../../runtime/clock.ts'
import { fullAccess } from '../../../pve/permissions/visibility.ts'
import { createAccountLockout } from '../../../users/sessions/account-lockout.ts'
import { readMinimalClusterView } from '../plan/minimal-cluster-view.ts'
import type { PveConnection, TargetConnector } from '../reader/reader-context.ts'
import type { OpenSecrets } from '../secrets.ts'
import { toEngineError } from './errors.ts'

/** A user's connection to a cluster. Each call uses their newest ticket there. */
export function userConnection(cluster: Cluster, user: string, api: () => PveApi): PveConnection {
  const entry = cluster.record.endpoints.find(
    ({ node, fingerprint, removedAt }) =>
      fingerprint && removedAt === undefined && node !== cluster.installations.sighted()?.node,
  )
  return {
    cluster,
    user,
    api,
    entry: entry?.fingerprint ? { address: entry.host, port: entry.port, fingerprint: entry.fingerprint } : null,
    clusterView() {
      const clusterView = cluster.clusterView(user)
      if (!clusterView) throw new TicketExpired('this cluster is read with each user’s own sign-in')
      return clusterView
    },
  }
}

type ReachDeps = {
  own: PveConnection
  /** @throws TicketExpired when the user is not signed in there */
  into: (cluster: string) => PveConnection
  directConnections: DirectConnections
  secrets: OpenSecrets
  /** The user's address, for counting refused sign-ins. */
  address: string
}

export const createTargetConnector =
  ({ own, into, directConnections, secrets, address }: ReachDeps): TargetConnector =>
  async (target) => {
    if ('cluster' in target) return into(target.cluster)
    if ('node' in target) return { ...own, api: () => onlyVia(own.api(), target.node) }
    // Users who may not change the cluster cannot add nodes to it, and must not make Steward call addresses.
    if (!own.cluster.userAccess.get(own.user)?.permissions['/']?.['Sys.Modify'])
      throw new ReadRefused('Permission check failed (/, Sys.Modify)')
    return directConnections.reach(target.stranger, secrets, address).catch((error: unknown) => {
      const signedIn = error instanceof SecondFactorNeeded && existingSignIn(target.stranger, into)
      if (!signedIn) throw error
      return signedIn
    })
  }

/** The user's own session on that very node and account, in which they have entered the second factor. */
function existingSignIn(
  { connection, user, fingerprint }: UnconnectedPve,
  into: ReachDeps['into'],
): PveConnection | null {
  try {
    const there = connection === undefined ? null : into(connection)
    return there?.user === user && there.entry?.fingerprint === fingerprint ? there : null
  } catch (error) {
    if (error instanceof AppError) return null
    throw error
  }
}

/** Only this node may answer: where nodes see a cluster differently, its own view is needed. */
const onlyVia = (api: PveApi, via: string): PveApi => ({
  ...api,
  call: (name, args, options) => api.call(name, args, { ...options, via }),
  callRaw: (raw, options) => api.callRaw(raw, { ...options, via }),
})

/** Nodes that are in no connected cluster: signed in to for one run, with tickets only in memory. */
export type DirectConnections = {
  reach(unconnected: UnconnectedPve, secrets: OpenSecrets, address: string): Promise<PveConnection>
  /** Closes connections that were not used for a while. */
  prune(): Promise<void>
  close(): Promise<void>
}

const challengeMs = 60_000
const idleMs = 10 * 60_000
/** PVE's tickets are valid for two hours. */
const ticketMs = 90 * 60_000
/** The lists of guests and storages are cached this long; other data is read when it is needed. */
const viewMs = 5_000

type Held = {
  transport: PveTransport
  signedInAtMs: number
  usedAtMs: number
  api: PveApi
  /** The permissions there, read at sign-in. */
  rights: CallReply<'accessPermissions'> | null
  view: Promise<PveConnection> | null
  viewAtMs: number
}

export function createDirectConnections(clock: Clock): DirectConnections {
  const held = new Map<string, Held>()
  /** Remembered for a while, because every call of a run would otherwise try the password again. */
  const challenged = new Map<string, { error: SecondFactorNeeded; atMs: number }>()
  const guessing = createAccountLockout(clock)

  async function open(
    { address: host, port, fingerprint, user, password }: UnconnectedPve,
    secrets: OpenSecrets,
    from: string,
  ) {
    const account = `${user} ${host}`
    guessing.check(account, from)
    const name = `${host}:${port}`
    const transport = createTransport({
      endpoints: [{ name, host, port, fingerprint }],
      now: () => clock.now(),
      monotonic: () => clock.monotonic(),
      isAllowedAddress,
    })
    try {
      const at = user.lastIndexOf('@')
      const text = secrets.textOf(password)
      const result = await signIn(transport, { username: user.slice(0, at), realm: user.slice(at + 1), password: text })
      guessing.accepted(account, from)
      if (result.kind === 'tfa') throw new SecondFactorNeeded(`${user} has a second factor on ${host}`)
      return { transport, api: createApi(transport, result.auth) }
    } catch (error) {
      await transport.close()
      if (!(error instanceof PveError) || error.kind !== 'unauthorized') throw toEngineError(error)
      guessing.refused(account)
      throw new ReadRefused(`${host} did not accept the password of ${user}`)
    }
  }

  async function look(connection: Held, user: string): Promise<PveConnection> {
    const { api } = connection
    try {
      const permissions = (connection.rights ??= (await api.call('accessPermissions', {})).data)
      const poller = await readMinimalClusterView(api, clock)
      return {
        user,
        api: () => api,
        cluster: { userAccess: new Map([[user, createUserAccess(user, permissions, [], clock.now())]]) },
        clusterView: () => ({
          poller,
          view: { access: fullAccess },
          diagnosis: { lockSince: () => 0 },
          status: () => ({ quorum: poller.clusterState().quorum }),
        }),
      }
    } catch (error) {
      throw toEngineError(error)
    }
  }

  return {
    async reach(unconnected, secrets, from) {
      const key = JSON.stringify(unconnected)
      const now = clock.monotonic()
      const challenge = challenged.get(key)
      if (challenge && now - challenge.atMs < challengeMs) throw challenge.error
      let connection = held.get(key)
      if (!connection || now - connection.signedInAtMs > ticketMs) {
        const opened = await open(unconnected, secrets, from).catch((error: unknown) => {
          if (error instanceof SecondFactorNeeded) challenged.set(key, { error, atMs: now })
          throw error
        })
        await connection?.transport.close()
        connection = { ...opened, signedInAtMs: now, usedAtMs: now, rights: null, view: null, viewAtMs: 0 }
        held.set(key, connection)
      }
      connection.usedAtMs = now
      if (!connection.view || now - connection.viewAtMs > viewMs)
        Object.assign(connection, { view: look(connection, unconnected.user), viewAtMs: now })
      try {
        if (!connection.view) throw new PveUnreachable('the node is asked again')
        return await connection.view
      } catch (error) {
        connection.view = null
        // The node may have a new certificate and new tickets, as after it has joined a cluster.
        if (error instanceof TicketExpired) connection.signedInAtMs = 0
        throw error
      }
    },
    async prune() {
      for (const [key, { atMs }] of challenged) if (clock.monotonic() - atMs > challengeMs) challenged.delete(key)
      for (const [key, connection] of held)
        if (clock.monotonic() - connection.usedAtMs > idleMs) {
          held.delete(key)
          await connection.transport.close()
        }
    },
    async close() {
      const all = [...held.values()]
      held.clear()
      await Promise.all(all.map(({ transport }) => transport.close()))
    },
  }
}
