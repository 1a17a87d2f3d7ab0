import { randomBytes } from 'node:crypto'
import type { Realm, SecondFactorMethod } from '@steward/contracts'
import { answerTfa, PveError, renewTicket, signIn, type TicketResult, type TfaRequired } from '@steward/pve-client'
import type { ClusterSignIn } from '../../clusters/user-access.ts'
import { AppError, fromPveError } from '../../runtime/app-error.ts'
import type { Cluster } from '../../clusters/cluster.ts'
import type { ClusterRegistry } from '../../clusters/registry.ts'
import type { Clock } from '../../runtime/clock.ts'
import type { Log } from '../../runtime/log.ts'
import { createAccountLockout } from './account-lockout.ts'
import { ticketTime, ticketLifetimeMs } from './live-session.ts'
import type { Sessions } from './sessions.ts'

const challengeLifeMs = 5 * 60_000
/**
 * PVE's tickets are valid for two hours, and its own page renews them every 15 minutes. Renewing early leaves time if a
 * node does not respond.
 */
const renewAfterMs = 45 * 60_000
/** Realms can be read without a sign-in, so one response or failure is used for all requests within this time. */
const realmsLifeMs = 5000

type Challenge = { cluster: string; user: string; challenge: string; untilMs: number }
export type SignInOutcome =
  | { kind: 'ticket'; holder: ClusterSignIn }
  | { kind: 'second-factor'; challenge: string; methods: SecondFactorMethod[]; unsupported: string[] }

export type SignInService = {
  realms(cluster: Cluster): Promise<Realm[]>
  /** `address`: the user's address. Wrong passwords are also counted by account. */
  start(
    cluster: Cluster,
    requestAuth: { username: string; realm: string; password: string },
    address: string,
  ): Promise<SignInOutcome>
  answer(challenge: string, method: SecondFactorMethod, response: string, address: string): Promise<SignInOutcome>
  /** Cancels a user's sign-ins that wait for the second factor: PVE would finish them despite a new password. */
  cancel(cluster: string, user: string, begunBefore?: number): void
  /** Renews old tickets; called once a minute. */
  keepAlive(): Promise<void>
}

export function createSignInService(deps: {
  clock: Clock
  registry: ClusterRegistry
  sessions: Sessions
  log: Log
}): SignInService {
  const { clock, registry, sessions } = deps
  const challenges = new Map<string, Challenge>()
  const lookups = new WeakMap<Cluster, { atMs: number; answer: Promise<Realm[]> }>()

  const guessing = createAccountLockout(clock)
  /** Runs one sign-in attempt for an account. After too many failures it is refused without contacting PVE. */
  async function attempt(account: string, address: string, ask: () => Promise<SignInOutcome>): Promise<SignInOutcome> {
    guessing.check(account, address)
    try {
      const result = await ask()
      if (result.kind === 'ticket') guessing.accepted(account, address)
      return result
    } catch (error) {
      if (error instanceof PveError && error.kind === 'unauthorized') guessing.refused(account)
      throw error
    }
  }

  function outcome(cluster: Cluster, result: TicketResult | TfaRequired, signedInAt?: number): SignInOutcome {
    if (result.kind === 'ticket')
      return {
        kind: 'ticket',
        holder: {
          cluster: cluster.record.id,
          user: result.username,
          auth: result.auth,
          ticketAtMs: clock.now(),
          signedInAt,
        },
      }
    const methods = result.methods.filter(isUsable)
    const unsupported = result.methods.filter((method) => !isUsable(method))
    if (methods.length === 0)
      throw new AppError(
        'second-factor-unsupported',
        'This account only has a security key. PVE accepts those only on its own page; add a TOTP or recovery codes to use Steward.',
      )
    for (const [id, held] of challenges) if (held.untilMs < clock.monotonic()) challenges.delete(id)
    const id = randomBytes(18).toString('base64url')
    challenges.set(id, {
      cluster: cluster.record.id,
      user: result.username,
      challenge: result.challenge,
      untilMs: clock.monotonic() + challengeLifeMs,
    })
    return { kind: 'second-factor', challenge: id, methods, unsupported }
  }

  return {
    realms(cluster) {
      const held = lookups.get(cluster)
      if (held && clock.monotonic() - held.atMs < realmsLifeMs) return held.answer
      const answer = readRealms(cluster)
      lookups.set(cluster, { atMs: clock.monotonic(), answer })
      return answer
    },
    async start(cluster, { username, realm, password }, address) {
      if (cluster.realms?.some((known) => known.realm === realm && !known.usable))
        throw new AppError(
          'realm-unsupported',
          `The realm ${realm} has no passwords: users sign in on the page of its provider (OpenID).`,
        )
      try {
        return await attempt(`${cluster.record.id}/${username}@${realm}`, address, async () =>
          outcome(cluster, await signIn(cluster.transport, { username, realm, password })),
        )
      } catch (error) {
        throw refused(error, 'sign-in-refused')
      }
    },
    async answer(id, method, response, address) {
      const held = challenges.get(id)
      challenges.delete(id)
      if (!held || held.untilMs < clock.monotonic())
        throw new AppError('second-factor-expired', 'The second step took too long. Start again with the password.')
      const cluster = registry.get(held.cluster)
      try {
        const { user: username, challenge } = held
        return await attempt(`${held.cluster}/${username}`, address, async () =>
          outcome(
            cluster,
            await answerTfa(cluster.transport, { username, challenge, method, response }),
            ticketTime({ ticket: challenge }),
          ),
        )
      } catch (error) {
        const failure = refused(error, 'second-factor-refused')
        // PVE accepts the same partial ticket again: after a mistyped digit, users need not repeat the password.
        if (failure instanceof AppError && failure.code === 'second-factor-refused') challenges.set(id, held)
        throw failure
      }
    },
    cancel(cluster, user, begunBefore = Infinity) {
      for (const [id, held] of challenges)
        if (
          held.cluster === cluster &&
          held.user === user &&
          (ticketTime({ ticket: held.challenge }) ?? 0) < begunBefore
        )
          challenges.delete(id)
    },
    async keepAlive() {
      await sessions.expire()
      await sessions.saveSeen()
      for (const session of sessions.all())
        for (const holder of session.holders.values()) {
          const { auth } = holder
          await keepHolder(deps, holder)
          // After a restart, a scheduled run needs the ticket that PVE then accepts.
          if (session.run !== null && holder.auth !== auth) await sessions.save(session)
        }
      for (const cluster of registry.all()) cluster.prune()
    },
  }
}

async function keepHolder(deps: { clock: Clock; registry: ClusterRegistry; log: Log }, holder: ClusterSignIn) {
  const { clock, registry, log } = deps
  const cluster = registry.find(holder.cluster)
  if (!cluster || !holder.auth) return
  const age = clock.now() - holder.ticketAtMs
  try {
    // After the clock was set back, the ticket may be of any age.
    if (age > renewAfterMs || age < 0) {
      const renewed = await renewTicket(cluster.transport, holder.auth, holder.user)
      holder.auth = renewed.auth
      holder.ticketAtMs = clock.now()
    }
  } catch (error) {
    const kind = error instanceof PveError ? error.kind : null
    log.info({ cluster: holder.cluster, kind }, 'a ticket could not be renewed')
    // The ticket was refused or is too old: the user is still known, but must sign in again before further requests in
    // their name.
    if (kind === 'unauthorized' || age > ticketLifetimeMs) holder.auth = null
  }
}

async function readRealms(cluster: Cluster): Promise<Realm[]> {
  const list = (await cluster.api({ kind: 'none' }).call('accessDomains', {})).data.map(toRealm)
  cluster.realms = sortRealms(list)
  return cluster.realms
}

/**
 * PVE lists realms in a different order each time. Like PVE's own page, this prefers pam if none is marked, which fits
 * users who type "root".
 */
export function sortRealms(realms: readonly Realm[]): Realm[] {
  const first = realms.find(({ isDefault, usable }) => isDefault && usable)?.realm ?? 'pam'
  return realms
    .map((row) => ({ ...row, isDefault: row.realm === first }))
    .toSorted((a, b) => Number(b.isDefault) - Number(a.isDefault) || (a.realm < b.realm ? -1 : 1))
}

/** A 401 from the sign-in calls means a wrong password or code; other errors keep their meaning. */
function refused(error: unknown, code: 'sign-in-refused' | 'second-factor-refused'): unknown {
  if (error instanceof PveError && error.kind === 'unauthorized')
    return new AppError(code, error.reason, {
      pve: { status: error.status, path: error.path, message: error.reason },
      cause: error,
    })
  return error instanceof PveError ? fromPveError(error) : error
}

const isUsable = (method: string): method is SecondFactorMethod =>
  method === 'totp' || method === 'recovery' || method === 'yubico'

function toRealm(row: { realm: string; type: string; comment?: string | undefined; default?: unknown }): Realm {
  return {
    realm: row.realm,
    type: row.type,
    comment: row.comment ?? null,
    isDefault: Boolean(row.default),
    usable: row.type !== 'openid',
  }
}
