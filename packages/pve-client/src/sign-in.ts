import { createApi } from './api.ts'
import type { TicketAuth } from './auth.ts'
import type { CallArgs, CallReply } from '@steward/pve-format/api'
import { PveError } from './errors.ts'
import type { PveTransport } from './transport.ts'

export type TfaMethod = 'totp' | 'recovery' | 'webauthn' | 'u2f' | 'yubico'

export type TicketResult = {
  kind: 'ticket'
  auth: TicketAuth
  /** Includes the realm, as PVE returns it. */
  username: string
  /** Area → privilege → propagate: a rough summary, not exact for each path. */
  cap: Record<string, Record<string, number>>
  /** Null on a standalone node and for accounts without Sys.Audit on /. */
  clusterName: string | null
  /** When the ticket was issued, on the transport's clock. It is valid for 2 hours; renew it well before. */
  at: number
}

export type TfaRequired = {
  kind: 'tfa'
  /** A partial ticket, which is only good for submitting the second factor. */
  challenge: string
  methods: TfaMethod[]
  username: string
}

export type SignInOptions = {
  username: string
  realm: string
  password: string
  /** A TOTP code or a recovery key, with which a challenge is answered at once. */
  otp?: string
}

/**
 * Requests a ticket. A wrong password, an unknown user and a locked account all result in `unauthorized`, 3 s later.
 *
 * @throws PveError
 */
export async function signIn(transport: PveTransport, options: SignInOptions): Promise<TicketResult | TfaRequired> {
  const { username, realm, password, otp } = options
  const first = await askForTicket(transport, {
    username,
    realm,
    password,
    // PVE 7 needs this flag to return the second-factor challenge; later versions ignore it (PVE::API2::AccessControl).
    'new-format': true,
  })
  if (first.kind === 'ticket' || otp === undefined) return first
  // PVE's own parameter `otp` uses the code up and asks for another (docs/dev/pve-behaviour.md §3.3).
  return answerTfa(transport, { ...first, ...withMethod(otp.trim()) })
}

/** PVE's recovery keys are four groups of four hexadecimal digits. */
const withMethod = (code: string): { method: 'totp' | 'recovery'; response: string } =>
  /^[0-9a-f]{4}(?:-[0-9a-f]{4}){3}$/i.test(code)
    ? { method: 'recovery', response: code.toLowerCase() }
    : { method: 'totp', response: code }

/** Answers the challenge of a sign-in. Recovery codes are refused while the cluster has no quorum. @throws PveError */
export async function answerTfa(
  transport: PveTransport,
  options: { username: string; challenge: string; method: 'totp' | 'recovery' | 'yubico'; response: string },
): Promise<TicketResult> {
  const { username, challenge, method, response } = options
  // The answer is sent as `password`; PVE refuses `otp` together with a challenge.
  const args = { username, password: `${method}:${response}`, 'tfa-challenge': challenge, 'new-format': true }
  return complete(await askForTicket(transport, args))
}

/** Exchanges a valid ticket for a new one, without the password. @throws PveError */
export async function renewTicket(transport: PveTransport, auth: TicketAuth, username: string): Promise<TicketResult> {
  return complete(await askForTicket(transport, { username, password: auth.ticket, 'new-format': true }))
}

/**
 * Starts an OpenID sign-in. Returns the provider's sign-in URL, and the only node that can finish the sign-in. @throws
 * PveError
 */
export async function startOpenIdSignIn(
  transport: PveTransport,
  { realm, redirectUrl }: { realm: string; redirectUrl: string },
): Promise<{ url: string; via: string }> {
  const args = { realm, 'redirect-url': redirectUrl }
  const options = { answerMs: providerMs, repeatable: true }
  const { data: url, via } = await createApi(transport, { kind: 'none' }).call('openIdAuthUrl', args, options)
  return { url, via }
}

/**
 * Sends the provider's answer to the node that has started the sign-in. PVE requires no second factor here. @throws
 * PveError
 */
export async function finishOpenIdSignIn(
  transport: PveTransport,
  { via, code, state, redirectUrl }: { via: string; code: string; state: string; redirectUrl: string },
): Promise<TicketResult> {
  const args = { code, state, 'redirect-url': redirectUrl }
  const { data } = await createApi(transport, { kind: 'none' }).call('openIdLogin', args, { via, answerMs: providerMs })
  return complete(toResult(data, via, transport.now()))
}

/** The timeout for OpenID calls, during which the node contacts a provider that may be far away. */
const providerMs = 20_000

/** PVE delays a rejection by 3 s. If a node takes much longer, another one is tried, because a user is waiting. */
const answerMs = 8_000

async function askForTicket(
  transport: PveTransport,
  args: CallArgs<'accessTicket'>,
): Promise<TicketResult | TfaRequired> {
  // A one-time code may be used up by an attempt whose answer was lost; a password is not.
  const repeatable = args['tfa-challenge'] === undefined
  const { data, via } = await createApi(transport, { kind: 'none' }).call('accessTicket', args, {
    answerMs,
    repeatable,
  })
  return toResult(data, via, transport.now())
}

function toResult(data: CallReply<'accessTicket'>, via: string, at: number): TicketResult | TfaRequired {
  const { username, ticket, CSRFPreventionToken: csrf, cap, clustername } = data
  if (ticket !== undefined && (data.NeedTFA === 1 || isHalfTicket(ticket))) {
    return { kind: 'tfa', challenge: ticket, methods: challengeMethods(ticket), username }
  }
  if (ticket === undefined || csrf === undefined) throw badTicket('the reply holds no ticket', via)
  return {
    kind: 'ticket',
    auth: { kind: 'ticket', ticket, csrf },
    username,
    cap: cap ?? {},
    clusterName: clustername ?? null,
    at,
  }
}

function complete(result: TicketResult | TfaRequired): TicketResult {
  if (result.kind === 'tfa') throw badTicket('PVE asks for another factor', null)
  return result
}

const badTicket = (reason: string, via: string | null): PveError =>
  new PveError({ kind: 'bad-reply', status: 200, reason, call: 'accessTicket', path: '/access/ticket', via })

const halfTicket = /^PVE:(!tfa!|%21tfa%21)/i
const isHalfTicket = (ticket: string): boolean => halfTicket.test(ticket)

const tfaMethods = ['totp', 'recovery', 'webauthn', 'u2f', 'yubico'] as const

/**
 * Lists the second factors that a partial ticket offers. Its second field is the percent-encoded challenge
 * (PVE::AccessControl).
 */
export function challengeMethods(ticket: string): TfaMethod[] {
  const field = ticket.split(':')[1] ?? ''
  let challenge: unknown
  try {
    challenge = JSON.parse(decodeURIComponent(field).replace(/^!tfa!/, ''))
  } catch {
    // An unreadable challenge offers nothing: the user is told that the factor is not supported.
    return []
  }
  if (typeof challenge !== 'object' || challenge === null) return []
  const offered = new Map<string, unknown>(Object.entries(challenge))
  return tfaMethods.filter((method) => isOffered(offered.get(method)))
}

/** `recovery` lists the unused codes, or says "unavailable". */
function isOffered(value: unknown): boolean {
  if (Array.isArray(value)) return value.length > 0
  return value !== undefined && value !== null && value !== false && value !== 0 && value !== 'unavailable'
}
