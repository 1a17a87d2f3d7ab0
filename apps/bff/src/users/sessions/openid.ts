import { randomBytes } from 'node:crypto'
import type { OpenIdAnswer } from '@steward/contracts'
import { finishOpenIdSignIn, startOpenIdSignIn, PveError, type PveTransport } from '@steward/pve-client'
import type { ClusterSignIn } from '../../clusters/user-access.ts'
import { AppError, fromPveError } from '../../runtime/app-error.ts'
import type { Cluster } from '../../clusters/cluster.ts'
import type { ClusterRegistry } from '../../clusters/registry.ts'
import type { Clock } from '../../runtime/clock.ts'

/** PVE also forgets a sign-in after ten minutes (proxmox-openid: auth_state.rs). */
export const openIdSignInTtlMs = 10 * 60_000
const maxPending = 1000

type Pending = {
  cluster: string
  realm: string
  /** The node that started the sign-in; no other node knows it. Its name may be learnt while the user is away. */
  via: string
  address: string
  state: string | null
  redirectUrl: string
  /** The page that the user wanted to open. */
  from: string | null
  untilMs: number
}

/**
 * Sign-in with an OpenID realm: PVE talks to the provider, and Steward forwards the two addresses and the response. A
 * cookie proves that the same browser started the sign-in, and each sign-in can be used once.
 */
export type OpenIdService = {
  begin(
    cluster: Cluster,
    requested: { realm: string; redirectUrl: string; from: string | null },
  ): Promise<{ id: string; url: string }>
  finish(id: string | undefined, answer: OpenIdAnswer): Promise<{ holder: ClusterSignIn; from: string | null }>
}

export function createOpenIdService({ clock, registry }: { clock: Clock; registry: ClusterRegistry }): OpenIdService {
  const pending = new Map<string, Pending>()

  return {
    async begin(cluster, { realm, redirectUrl, from }) {
      const { url, via } = await startOpenIdSignIn(cluster.transport, { realm, redirectUrl }).catch(
        (error: unknown) => {
          throw asAway(error)
        },
      )
      // The browser opens this address.
      const parsed = URL.parse(url)
      if (!parsed || !['https:', 'http:'].includes(parsed.protocol))
        throw new AppError('pve-garbled', 'PVE has answered with something other than a web address.')
      for (const [id, { untilMs }] of pending)
        if (untilMs < clock.monotonic() || pending.size >= maxPending) pending.delete(id)
      const id = randomBytes(32).toString('base64url')
      pending.set(id, {
        cluster: cluster.record.id,
        realm,
        via,
        address: addressOf(cluster.transport, via),
        state: parsed.searchParams.get('state'),
        redirectUrl,
        from,
        untilMs: clock.monotonic() + openIdSignInTtlMs,
      })
      return { id, url }
    },
    async finish(id = '', { code, state, error, description }) {
      const held = pending.get(id)
      pending.delete(id)
      if (!held || held.untilMs < clock.monotonic() || state === undefined || state !== held.state)
        throw new AppError(
          'openid-expired',
          'This sign-in took longer than ten minutes, was used already, or was begun in another browser.',
        )
      if (code === undefined) {
        const details = [error, description].filter((part) => part !== undefined).join(': ')
        throw new AppError('openid-denied', `The provider has refused the sign-in: ${details}`, {
          pve: { status: null, path: '', message: details },
        })
      }
      const { cluster, address, redirectUrl, from } = held
      const { transport } = registry.get(cluster)
      const via =
        transport.endpoints().find((endpoint) => `${endpoint.host}:${endpoint.port}` === address)?.name ?? held.via
      const done = await finishOpenIdSignIn(transport, { via, code, state, redirectUrl }).catch((failure: unknown) => {
        throw asRefused(failure, held)
      })
      const holder = { cluster, user: done.username, auth: done.auth, ticketAtMs: clock.now() }
      return { holder, from }
    },
  }
}

/** Until its node's name is known, which may happen during this very call, an endpoint is identified by its address. */
function addressOf(transport: PveTransport, via: string): string {
  const endpoint = transport.endpoints().find(({ name }) => name === via)
  return endpoint ? `${endpoint.host}:${endpoint.port}` : via
}

const saidBy = ({ status, path, reason }: PveError) => ({ pve: { status, path, message: reason } })

/** PVE contacts the OpenID provider before it responds. If that fails, PVE's error says little, so it is replaced. */
const asAway = (error: unknown): unknown =>
  error instanceof PveError && error.kind === 'failed'
    ? new AppError('openid-away', `PVE could not reach the OpenID provider: ${error.reason}`, saidBy(error))
    : error instanceof PveError
      ? fromPveError(error)
      : error

function asRefused(error: unknown, { realm, via }: Pending): unknown {
  if (!(error instanceof PveError)) return error
  if (error.kind === 'unauthorized')
    return new AppError(
      'openid-refused',
      `PVE has refused the sign-in. Either the user does not exist in the realm ${realm} and is not created automatically, or is disabled, or the provider’s answer is not valid. The syslog of ${via} names the reason.`,
      { ...saidBy(error), node: via },
    )
  return ['unreachable', 'timeout', 'reset', 'resting'].includes(error.kind)
    ? new AppError('openid-node-away', `The sign-in was begun on ${via}, which does not answer now.`, saidBy(error))
    : fromPveError(error)
}
