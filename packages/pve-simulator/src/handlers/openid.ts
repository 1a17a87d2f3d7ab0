import { createHash, createPublicKey, randomBytes, verify } from 'node:crypto'
import { OpenIdProvider } from '../access/openid-provider.ts'
import type { OpenIdRealm } from '../access/store.ts'
import { jsonFieldsOf, arrayField, stringField, type JsonFields } from '../control/input.ts'
import { isAccountUsable, nodeClockSeconds } from '../protocol/authenticate.ts'
import type { ApiCall, Handlers } from '../protocol/context.ts'
import { ApiError, serverError } from '../protocol/errors.ts'
import type { Node } from '../world/node.ts'
import { fullTicketResponse } from './ticket.ts'

type Held = { realm: string; nonce: string; verifier: string; at: number }

/** Each node keeps its pending OpenID sign-ins for ten minutes (proxmox-openid: auth_state.rs). */
const stateLife = 600
const states = new WeakMap<Node, Map<string, Held>>()

/** The built-in provider, for realms without an issuer. */
let demoProvider: Promise<OpenIdProvider> | undefined

const random = () => randomBytes(24).toString('base64url')

function realmOf(call: ApiCall, name: string): OpenIdRealm {
  const realm = call.world.access.realms.get(name)
  if (!realm) throw serverError(`authentication domain '${name}' does not exist`)
  return realm
}

/** Runs OpenID discovery. PVE gives the same error whether the provider is unreachable or not the expected one. */
async function discover({ issuer }: OpenIdRealm): Promise<JsonFields> {
  const base = issuer ?? (await (demoProvider ??= new OpenIdProvider().open())).issuer
  try {
    const response = await fetch(`${base}/.well-known/openid-configuration`, { signal: AbortSignal.timeout(5000) })
    const found = jsonFieldsOf(await response.json())
    if (stringField(found, 'issuer') === base) return found
  } catch {
    // PVE reports an unreachable provider and invalid JSON like a wrong issuer.
  }
  throw serverError('Request failed')
}

async function authUrl(call: ApiCall): Promise<string> {
  const name = call.needed('realm')
  const realm = realmOf(call, name)
  const found = await discover(realm)
  const token = random()
  const held: Held = { realm: name, nonce: random(), verifier: random(), at: nodeClockSeconds(call.world, call.node) }
  const own = states.get(call.node) ?? new Map<string, Held>()
  states.set(call.node, own.set(token, held))
  const url = new URL(stringField(found, 'authorization_endpoint') ?? '')
  url.search = new URLSearchParams({
    response_type: 'code',
    client_id: realm.clientId,
    redirect_uri: call.needed('redirect-url'),
    state: JSON.stringify({ csrf_token: token, realm: name }),
    nonce: held.nonce,
    scope: 'openid email profile',
    code_challenge: createHash('sha256').update(held.verifier).digest('base64url'),
    code_challenge_method: 'S256',
  }).toString()
  return url.href
}

async function login(call: ApiCall): Promise<object> {
  try {
    const state = jsonFieldsOf(JSON.parse(call.needed('state')))
    const token = stringField(state, 'csrf_token') ?? ''
    const held = states.get(call.node)?.get(token)
    states.get(call.node)?.delete(token)
    if (!held || nodeClockSeconds(call.world, call.node) > held.at + stateLife) throw new Error('no openid auth state')
    const realm = realmOf(call, held.realm)
    const claims = await redeem(call, realm, held)
    const user = `${stringField(claims, realm.usernameClaim ?? 'sub') ?? ''}@${held.realm}`
    const { access } = call.world
    if (realm.autocreate && !access.users.has(user)) access.addUser({ userid: user })
    const known = access.users.get(user)
    if (!known || !isAccountUsable(call.world, user)) throw new Error('no such user')
    return fullTicketResponse(call, known)
  } catch {
    // PVE hides the reason, which would reveal who has an account (pve-access-control: PVE/API2/OpenId.pm).
    throw new ApiError(401, 'authentication failure')
  }
}

async function redeem(call: ApiCall, realm: OpenIdRealm, { nonce, verifier }: Held): Promise<JsonFields> {
  const found = await discover(realm)
  const signal = AbortSignal.timeout(5000)
  const response = await fetch(stringField(found, 'token_endpoint') ?? '', {
    signal,
    method: 'POST',
    body: new URLSearchParams({
      grant_type: 'authorization_code',
      code: call.needed('code'),
      redirect_uri: call.needed('redirect-url'),
      client_id: realm.clientId,
      code_verifier: verifier,
    }),
  })
  const idToken = stringField(jsonFieldsOf(await response.json()), 'id_token') ?? ''
  const [head = '', body = '', signature = ''] = idToken.split('.')
  const keys = jsonFieldsOf(await (await fetch(stringField(found, 'jwks_uri') ?? '', { signal })).json())
  const [jwk] = arrayField(keys, 'keys').map(jsonFieldsOf)
  const key = createPublicKey({ key: { ...jwk }, format: 'jwk' })
  const claims = jsonFieldsOf(JSON.parse(Buffer.from(body, 'base64url').toString()))
  const isSigned = verify('sha256', Buffer.from(`${head}.${body}`), key, Buffer.from(signature, 'base64url'))
  if (!isSigned || claims.nonce !== nonce || claims.aud !== realm.clientId) throw new Error('not this answer')
  return claims
}

export const openIdHandlers: Handlers = {
  'POST /access/openid/auth-url': authUrl,
  'POST /access/openid/login': login,
}
