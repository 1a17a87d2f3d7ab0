import { isTotpLocked, tokenOwnerOf } from '../access/store.ts'
import type { User } from '../access/store.ts'
import { makeCsrfToken, makeTicket, verifyTicket } from '../access/tickets.ts'
import { findTotpStep } from '../access/totp.ts'
import { isAccountUsable, nodeClockSeconds } from '../protocol/authenticate.ts'
import type { ApiCall, Handlers } from '../protocol/context.ts'
import { ApiError, serverError } from '../protocol/errors.ts'
import { shuffled } from '../sim/random.ts'

type Row = Record<string, unknown>

const refused = (): ApiError => new ApiError(401, 'authentication failure')

/** The last TOTP time step used with each secret, because a code is only valid once. */
const usedSteps = new Map<string, number>()

function login(call: ApiCall): Row {
  const { world } = call
  const realm = call.text('realm')
  const given = call.needed('username')
  // The realm is appended even to a name with `@`, which may be an email address (pve-access-control:
  // src/PVE/API2/AccessControl.pm).
  const userid = realm !== undefined ? `${given}@${realm}` : given
  const user = world.access.users.get(userid)
  if (!user || !isAccountUsable(world, userid)) throw refused()
  const challenge = call.text('tfa-challenge')
  if (challenge !== undefined) return finishSecond(call, user, challenge)
  const password = call.needed('password')
  const renewed = password.startsWith('PVE:') ? verifyTicket(password, now(call), call.node.keys) : undefined
  // root may sign in as any user, with its own ticket as the password.
  if (renewed === userid || renewed === 'root@pam') return fullTicketResponse(call, user)
  if (user.password === undefined || password !== user.password) throw refused()
  if (!needsSecond(user)) return fullTicketResponse(call, user)
  const otp = call.text('otp')
  // A right code is used up, and still only gives the partial ticket (docs/dev/pve-behaviour.md §3.3).
  if (otp !== undefined) verifySecond(call, user, otp)
  return half(call, user)
}

const now = (call: ApiCall): number => nodeClockSeconds(call.world, call.node)

const needsSecond = (user: User): boolean =>
  user.totpSecret !== undefined || user.recoveryCodes.some((code) => code !== undefined)

/** The partial ticket contains the challenge and is valid for the second step only. */
function half(call: ApiCall, user: User): Row {
  const recovery = user.recoveryCodes.flatMap((code, index) => (code === undefined ? [] : [index]))
  const challenge = JSON.stringify({
    totp: user.totpSecret !== undefined,
    ...(recovery.length > 0 ? { recovery: recovery.map(String) } : {}),
  })
  const ticket = makeTicket(`!tfa!${encodeURIComponent(challenge)}`, now(call), call.node.keys, user.id)
  return {
    NeedTFA: 1,
    ticket,
    username: user.id,
    CSRFPreventionToken: makeCsrfToken(user.id, now(call), call.node.keys),
  }
}

function finishSecond(call: ApiCall, user: User, challenge: string): Row {
  const data = verifyTicket(challenge, now(call), call.node.keys, user.id)
  if (!data?.startsWith('!tfa!')) throw refused()
  if (call.text('otp') !== undefined) throw serverError('cannot use otp and tfa-challenge together')
  verifySecond(call, user, call.needed('password'))
  return fullTicketResponse(call, user)
}

function verifySecond(call: ApiCall, user: User, response: string): void {
  const [kind = '', code = ''] = response.split(':')
  if (kind === 'totp' && user.totpSecret !== undefined) {
    const step = findTotpStep(user.totpSecret, code, now(call))
    if (step === undefined) user.totpFailures += 1
    if (step === undefined || isTotpLocked(user) || (usedSteps.get(user.totpSecret) ?? 0) >= step) throw refused()
    user.totpFailures = 0
    usedSteps.set(user.totpSecret, step)
    return
  }
  if (kind !== 'recovery') throw refused()
  const index = user.recoveryCodes.indexOf(code)
  // A used recovery code is removed from priv/tfa.cfg, which needs quorum.
  if (index < 0 || !call.world.isWritable(call.node)) throw refused()
  user.recoveryCodes[index] = undefined
  user.totpFailures = 0
}

export function fullTicketResponse(call: ApiCall, user: User): Row {
  const { world } = call
  world.record(call.node.name, { user: user.id, msg: `successful auth for user '${user.id}'` })
  return {
    username: user.id,
    ticket: makeTicket(user.id, now(call), call.node.keys),
    CSRFPreventionToken: makeCsrfToken(user.id, now(call), call.node.keys),
    cap: capabilities(call, user.id),
    ...(world.cluster && world.permissions.has(user.id, '/', 'Sys.Audit') ? { clustername: world.cluster.name } : {}),
  }
}

const kinds: Readonly<Record<string, { paths: readonly string[]; fits: (name: string) => boolean }>> = {
  vms: { paths: ['/vms'], fits: (name) => name.startsWith('VM.') || name === 'Permissions.Modify' },
  storage: { paths: ['/storage'], fits: (name) => name.startsWith('Datastore.') || name === 'Permissions.Modify' },
  access: {
    paths: ['/access'],
    fits: (name) => ['User.Modify', 'Group.Allocate', 'Permissions.Modify'].includes(name),
  },
  nodes: { paths: ['/nodes'], fits: (name) => name.startsWith('Sys.') || name === 'Permissions.Modify' },
  sdn: { paths: ['/sdn'], fits: (name) => name.startsWith('SDN.') || name === 'Permissions.Modify' },
  mapping: { paths: ['/mapping'], fits: (name) => name.startsWith('Mapping.') || name === 'Permissions.Modify' },
  dc: {
    paths: ['/'],
    fits: (name) => ['Sys.Audit', 'Sys.Modify', 'SDN.Audit', 'SDN.Use', 'SDN.Allocate'].includes(name),
  },
}

/**
 * A rough summary for PVE's web interface: a privilege on any path of a kind counts (pve-access-control:
 * RPCEnvironment.pm).
 */
function capabilities(call: ApiCall, userid: string): Row {
  const { access, permissions } = call.world
  const own = access.acl.map((entry) => entry.path)
  return Object.fromEntries(
    Object.entries(kinds).map(([kind, { paths, fits }]) => {
      const all = [
        ...paths,
        ...own.filter((path) => kind !== 'dc' && paths.some((root) => path.startsWith(`${root}/`))),
      ]
      const names = all.flatMap((path) => [...permissions.of(userid, path).keys()]).filter(fits)
      return [kind, Object.fromEntries(names.map((name) => [name, 1]))]
    }),
  )
}

const roots = ['/', '/access', '/access/groups', '/nodes', '/pool', '/sdn', '/storage', '/vms']

function permissionsOf(call: ApiCall): Row {
  const { world } = call
  const requested = call.text('userid') ?? call.authid
  if (requested !== call.authid && tokenOwnerOf(requested) !== call.authid) call.need('/access', 'Sys.Audit')
  const path = call.text('path')
  const paths =
    path === undefined ? [...roots, ...world.access.acl.map((entry) => entry.path), ...poolMembers(call)] : [path]
  const result: Row = {}
  for (const other of new Set(paths)) {
    const held = world.permissions.of(requested, other)
    if (held.size > 0)
      result[other] = Object.fromEntries([...held].map(([name, propagate]) => [name, propagate ? 1 : 0]))
  }
  return result
}

const poolMembers = ({ world }: ApiCall): string[] =>
  [...world.access.pools].flatMap(([, pool]) => [
    ...[...pool.guests].map((vmid) => `/vms/${vmid}`),
    ...[...pool.storages].map((storage) => `/storage/${storage}`),
  ])

export const ticketHandlers: Handlers = {
  'GET /access/ticket': () => null,
  'POST /access/ticket': login,
  'GET /access/permissions': permissionsOf,
  'GET /access/domains': ({ world }) =>
    shuffled([
      { realm: 'pam', type: 'pam', comment: 'Linux PAM standard authentication' },
      { realm: 'pve', type: 'pve', comment: 'Proxmox VE authentication server' },
      ...world.access.directories.map(({ default: isDefault, ...row }) => ({
        ...row,
        ...(isDefault && { default: 1 }),
      })),
      ...[...world.access.realms.values()].map(({ realm, comment }) => ({
        realm,
        type: 'openid',
        ...(comment !== undefined && { comment }),
      })),
    ]),
}
