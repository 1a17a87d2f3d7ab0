import { createHash, randomBytes } from 'node:crypto'
import type { RunSignInStore } from '../../data/store/tables/run-sign-ins.ts'
import type { SessionStore } from '../../data/store/tables/sessions.ts'
import type { ClusterSignIn } from '../../clusters/user-access.ts'
import type { Clock } from '../../runtime/clock.ts'

const minute = 60_000
export const sessionLimits = {
  idleMs: 12 * 60 * minute,
  absoluteMs: 7 * 24 * 60 * minute,
  knownMs: 24 * 60 * minute,
  perUser: 12,
  total: 1000,
  /** The stored time of the last use may be this old. */
  seenLagMs: 5 * minute,
}

export type LiveSession = {
  idHash: string
  createdAtMs: number
  lastSeenAtMs: number
  absoluteEndMs: number
  holders: Map<string, ClusterSignIn>
  /** Opened with the code from the terminal: may read the last known state of every cluster and change nothing. */
  terminal: boolean
  place: SignInOrigin
  /** Set for a session without a browser: the id of the scheduled run that it is kept for. */
  run: number | null
}
/** The origin of a sign-in, for the user's own list of sessions. */
export type SignInOrigin = { address: string | null; device: string | null }

/** The lifetime of a PVE ticket, which restarts with each renewal. */
export const ticketLifetimeMs = 2 * 60 * minute

/** When PVE issued a ticket, by its own clock (pve-common: src/PVE/Ticket.pm, assemble_rsa_ticket). */
export function ticketTime(auth: { ticket: string } | null): number | undefined {
  const hex = /:([\dA-F]{8})::/.exec(auth?.ticket ?? '')?.[1]
  return hex === undefined ? undefined : Number.parseInt(hex, 16)
}

export function newRunSession(
  run: number,
  untilMs: number,
  holders: readonly ClusterSignIn[],
  now: number,
): LiveSession {
  return {
    idHash: hashSessionId(randomBytes(32).toString('base64url')),
    createdAtMs: now,
    lastSeenAtMs: now,
    absoluteEndMs: untilMs,
    holders: new Map(holders.map((holder) => [holder.cluster, holder])),
    terminal: false,
    place: { address: null, device: null },
    run,
  }
}

export function hasExpired(session: LiveSession, now: number): boolean {
  if (session.run !== null) return now > session.absoluteEndMs
  // A clock that was set back must not extend a session by the size of the jump.
  session.lastSeenAtMs = Math.min(session.lastSeenAtMs, now)
  session.absoluteEndMs = Math.min(session.absoluteEndMs, now + sessionLimits.absoluteMs)
  const known = ![...session.holders.values()].some((holder) => holder.auth !== null)
  return (
    now > session.absoluteEndMs ||
    now - session.lastSeenAtMs > (known ? Math.min(sessionLimits.knownMs, sessionLimits.idleMs) : sessionLimits.idleMs)
  )
}

export const hashSessionId = (id: string) => createHash('sha256').update(id).digest('hex')

/** The sessions from before a restart. */
export async function loadSessions(
  store: SessionStore,
  keptStore: RunSignInStore,
  clock: Clock,
): Promise<LiveSession[]> {
  const sessions: LiveSession[] = []
  for (const stored of await store.list()) {
    const holders = new Map(stored.holders.map((holder) => [holder.cluster, { ...holder, auth: null, ticketAtMs: 0 }]))
    sessions.push({
      idHash: stored.idHash,
      createdAtMs: stored.createdAt * 1000,
      lastSeenAtMs: stored.lastSeenAt * 1000,
      absoluteEndMs: stored.absoluteEnd * 1000,
      holders,
      terminal: false,
      place: { address: stored.address, device: stored.device },
      run: null,
    })
  }
  for (const { run, until, holders } of await keptStore.list()) {
    const signIns = holders.map(({ cluster, user, ticket, ticketAt }) => {
      const isOld = clock.now() - ticketAt * 1000 >= ticketLifetimeMs
      return { cluster, user, auth: isOld ? null : ticket, ticketAtMs: ticketAt * 1000, signedInAt: ticketTime(ticket) }
    })
    sessions.push(newRunSession(run, until * 1000, signIns, clock.now()))
  }
  return sessions
}

export async function saveBrowserSession(store: SessionStore, session: LiveSession): Promise<void> {
  const holders = [...session.holders.values()].map(({ cluster, user, signedInAt }) => ({ cluster, user, signedInAt }))
  await store.save({
    idHash: session.idHash,
    createdAt: sec(session.createdAtMs),
    lastSeenAt: sec(session.lastSeenAtMs),
    absoluteEnd: sec(session.absoluteEndMs),
    holders,
    ...session.place,
  })
}

export const saveRunSession = (keptStore: RunSignInStore, { holders, absoluteEndMs }: LiveSession, run: number) =>
  keptStore.save({
    run,
    until: sec(absoluteEndMs),
    holders: [...holders.values()].map(({ cluster, user, auth, ticketAtMs }) => ({
      cluster,
      user,
      ticket: auth,
      ticketAt: sec(ticketAtMs),
    })),
  })

const sec = (ms: number) => Math.floor(ms / 1000)
