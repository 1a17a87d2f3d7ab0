import { randomBytes } from 'node:crypto'
import type { TicketAuth } from '@steward/pve-client'
import type { RunSignInStore } from '../../data/store/tables/run-sign-ins.ts'
import type { SessionStore } from '../../data/store/tables/sessions.ts'
import type { ClusterSignIn } from '../../clusters/user-access.ts'
import { AppError } from '../../runtime/app-error.ts'
import type { Clock } from '../../runtime/clock.ts'
import {
  hasExpired,
  hashSessionId,
  loadSessions,
  newRunSession,
  saveBrowserSession,
  saveRunSession,
  sessionLimits,
  ticketTime,
  type LiveSession,
  type SignInOrigin,
} from './live-session.ts'
import type { OnClusterRemoved } from '../../runtime/cluster-removal.ts'

/**
 * Server-side sessions. The browser has a random 256-bit id, of which only the hash is stored here. The PVE tickets of
 * browsers are kept only in memory; after a restart the user is still known, but read-only. A session for a scheduled
 * run survives with its ticket, sealed (docs/dev/decisions/0020-scheduled-changes-keep-a-sign-in.md).
 */
export type Sessions = {
  /**
   * Opens a session and returns the id for the cookie. Replaces `previous` (rotation at sign-in), keeping its other
   * holders.
   */
  open(
    holder: ClusterSignIn | null,
    previous: LiveSession | null,
    place: SignInOrigin,
  ): Promise<{ id: string; session: LiveSession }>
  /** `used`: a user caused the request. Requests that a page sends by itself do not extend a session. */
  find(id: string | undefined, used: boolean): LiveSession | null
  /** Whether the session was ended because its user opened too many. */
  wasReplaced(id: string | undefined): boolean
  end(session: LiveSession): Promise<void>
  /** Signs everybody out. Scheduled changes lose their tickets, and wait for the next sign-in. */
  endAll(): Promise<void>
  ofUser(cluster: string, user: string): readonly LiveSession[]
  /** The other sessions of the same user. */
  others(session: LiveSession): readonly LiveSession[]
  all(): readonly LiveSession[]
  /**
   * The newest ticket of this user for this cluster; null if there is none. Requests of a `run` never use a ticket that
   * is kept for another run.
   */
  ticketOf(cluster: string, user: string, run?: number): TicketAuth | null
  /**
   * Keeps users signed in for one run, independent of their browsers and of this process. The session is in their list
   * and ends when they end all sessions. @throws AppError when one of them is not signed in
   */
  keepFor(run: number, users: readonly Pick<ClusterSignIn, 'cluster' | 'user'>[], untilMs: number): Promise<void>
  /**
   * `signed-out`: Steward was off for longer than a ticket is valid, or PVE refuses it; the next sign-in of the user
   * renews it. `ended`: the session was ended by a user.
   */
  kept(run: number): 'signed-in' | 'signed-out' | 'ended'
  release(run: number): Promise<void>
  dropTicket(cluster: string, auth: TicketAuth): void
  /** Removes a cluster from all sessions. `ending` also ends sessions that had no other cluster. */
  forgetCluster(cluster: string, ending?: 'ending'): Promise<void>
  expire(): Promise<void>
  /** Saves from time to time when sessions were last used, so that a restart does not end them as unused. */
  saveSeen(): Promise<void>
  save(session: LiveSession): Promise<void>
}

export async function createSessions(deps: {
  store: SessionStore
  keptStore: RunSignInStore
  clock: Clock
  onClusterRemoved: OnClusterRemoved
  /** Called after a sign-in: runs that waited for a ticket may continue. */
  onOpen?(): void
  onEnd(session: LiveSession): void
}): Promise<Sessions> {
  const { clock, store, keptStore } = deps
  const sessions = new Map((await loadSessions(store, keptStore, clock)).map((session) => [session.idHash, session]))
  const replaced = new Set<string>()
  const savedSeen = new WeakMap<LiveSession, number>()

  const isOver = (session: LiveSession) => hasExpired(session, clock.now())

  async function drop(ended: readonly LiveSession[]) {
    for (const session of ended) {
      sessions.delete(session.idHash)
      deps.onEnd(session)
    }
    await store.remove(ended.map((session) => session.idHash))
    for (const { run } of ended) if (run !== null) await keptStore.remove(run)
  }

  /** The newest ticket is valid longest, and replaces one that PVE may already refuse. */
  async function renewKept(holder: ClusterSignIn) {
    for (const session of ofUser(holder.cluster, holder.user))
      if (session.run !== null) {
        session.holders.set(holder.cluster, withSignInTime(holder))
        await api.save(session)
      }
  }

  const api: Sessions = {
    async open(holder, previous, place) {
      await api.expire()
      if (sessions.size >= sessionLimits.total)
        throw new AppError('too-many-sessions', 'Too many users are signed in at once. Try again later.', {
          reason: { key: 'sessions-full' },
        })
      const id = randomBytes(32).toString('base64url')
      const now = clock.now()
      const session: LiveSession = {
        idHash: hashSessionId(id),
        createdAtMs: now,
        lastSeenAtMs: now,
        absoluteEndMs: now + sessionLimits.absoluteMs,
        holders: new Map(previous && !previous.terminal ? previous.holders : []),
        terminal: holder === null,
        place,
        run: null,
      }
      if (holder) session.holders.set(holder.cluster, withSignInTime(holder))
      sessions.set(session.idHash, session)
      if (previous) await drop([previous])
      if (holder) {
        const oldest = oldestBeyondLimit(ofUser(holder.cluster, holder.user))
        for (const { idHash } of oldest) replaced.add(idHash)
        for (const idHash of replaced) if (replaced.size > sessionLimits.total) replaced.delete(idHash)
        await drop(oldest)
      }
      await api.save(session)
      if (holder) await renewKept(holder)
      deps.onOpen?.()
      return { id, session }
    },
    wasReplaced: (id) => id !== undefined && replaced.has(hashSessionId(id)),
    find(id, used) {
      if (id === undefined) return null
      const session = sessions.get(hashSessionId(id))
      if (!session || isOver(session)) return null
      if (used) session.lastSeenAtMs = clock.now()
      return session
    },
    end: (session) => drop([session]),
    async endAll() {
      for (const { holders } of sessions.values()) for (const holder of holders.values()) holder.auth = null
      await drop(api.all().filter(({ run }) => run === null))
      for (const session of api.all()) await api.save(session)
    },
    ofUser,
    others(session) {
      const own = new Set([...session.holders.values()].map((holder) => `${holder.cluster}/${holder.user}`))
      return [...sessions.values()].filter(
        (other) =>
          other !== session &&
          !isOver(other) &&
          [...other.holders.values()].some((holder) => own.has(`${holder.cluster}/${holder.user}`)),
      )
    },
    all: () => [...sessions.values()],
    ticketOf: (cluster, user, run) => newestOf(cluster, user, run)?.auth ?? null,
    async keepFor(run, users, untilMs) {
      const holders = users.map(({ cluster, user }) => {
        const held = newestOf(cluster, user, run)
        if (!held) throw new AppError('signed-out', 'Sign in first: this run would wait for you.')
        return { ...held }
      })
      await api.release(run)
      const session = newRunSession(run, untilMs, holders, clock.now())
      sessions.set(session.idHash, session)
      await api.save(session)
    },
    kept(run) {
      const session = keptFor(run)
      if (!session || isOver(session)) return 'ended'
      return [...session.holders.values()].every(({ auth }) => auth !== null) ? 'signed-in' : 'signed-out'
    },
    async release(run) {
      const session = keptFor(run)
      if (session) await drop([session])
    },
    dropTicket(cluster, auth) {
      for (const session of sessions.values()) {
        const holder = session.holders.get(cluster)
        if (holder?.auth?.ticket === auth.ticket) holder.auth = null
      }
    },
    async forgetCluster(cluster, ending) {
      const concerned = [...sessions.values()].filter((session) => session.holders.delete(cluster))
      const over = ending ? concerned.filter((session) => session.holders.size === 0) : []
      await drop(over)
      for (const session of concerned) if (!over.includes(session)) await api.save(session)
    },
    expire: () => drop([...sessions.values()].filter(isOver)),
    async saveSeen() {
      for (const session of sessions.values())
        if (Math.abs(session.lastSeenAtMs - (savedSeen.get(session) ?? 0)) > sessionLimits.seenLagMs)
          await api.save(session)
    },
    async save(session) {
      // A session that has just ended must not be saved again.
      if (session.terminal || !sessions.has(session.idHash)) return
      if (session.run !== null) return saveRunSession(keptStore, session, session.run)
      savedSeen.set(session, session.lastSeenAtMs)
      await saveBrowserSession(store, session)
    },
  }

  function ofUser(cluster: string, user: string): LiveSession[] {
    return [...sessions.values()].filter((session) => session.holders.get(cluster)?.user === user)
  }
  const keptFor = (run: number) => [...sessions.values()].find((session) => session.run === run)
  const newestOf = (cluster: string, user: string, run?: number) => newestSignIn(ofUser(cluster, user), cluster, run)
  // A removed cluster's tickets must never be sent to another cluster that later gets the same ID.
  deps.onClusterRemoved((cluster) => api.forgetCluster(cluster, 'ending'))
  return api
}

function newestSignIn(sessions: readonly LiveSession[], cluster: string, run?: number): ClusterSignIn | undefined {
  return sessions
    .filter((session) => run === undefined || session.run === null || session.run === run)
    .flatMap((session) => session.holders.get(cluster) ?? [])
    .filter((holder) => holder.auth !== null)
    .toSorted((a, b) => b.ticketAtMs - a.ticketAtMs)[0]
}

const withSignInTime = (holder: ClusterSignIn): ClusterSignIn => ({
  ...holder,
  signedInAt: holder.signedInAt ?? ticketTime(holder.auth),
})

function oldestBeyondLimit(sessions: readonly LiveSession[]): LiveSession[] {
  const own = sessions.filter(({ run }) => run === null).toSorted((a, b) => a.lastSeenAtMs - b.lastSeenAtMs)
  return own.slice(0, Math.max(0, own.length - sessionLimits.perUser))
}
