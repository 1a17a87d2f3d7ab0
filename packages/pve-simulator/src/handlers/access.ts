import { isTotpLocked, tokenOwnerOf, type Token, type User } from '../access/store.ts'
import { defaultTokenExpiry, requireTokenPolicy } from '../access/token-policy.ts'
import type { ApiCall, Handlers } from '../protocol/context.ts'
import { badParamsError, permissionError, serverError } from '../protocol/errors.ts'
import { hash, seededUuid } from '../sim/random.ts'

type Row = Record<string, unknown>

/** Users, tokens, roles and pools share one file. Without quorum, writing it fails after ten seconds. */
export async function requireWritableUserConfig(call: ApiCall, verb: string): Promise<void> {
  if (call.world.heldLocks.has('file-user_cfg')) {
    await call.world.scheduler.sleep(10)
    throw serverError(`${verb}: cfs-lock 'file-user_cfg' error: got lock request timeout`)
  }
  if (call.world.isWritable(call.node)) return
  await call.world.scheduler.sleep(10)
  throw serverError(`${verb}: cfs-lock 'file-user_cfg' error: no quorum!`)
}

const userRow = (user: User): Row => ({
  userid: user.id,
  enable: user.enable ? 1 : 0,
  expire: user.expire,
  'realm-type': user.id.split('@')[1] === 'pam' ? 'pam' : 'pve',
  ...user.texts,
})

function users(call: ApiCall): Row[] {
  const all = call.may('/access/groups', 'User.Modify', 'Sys.Audit')
  const list = [...call.world.access.users.values()].filter((user) => all || user.id === call.authid)
  return list.map((user) => ({
    ...userRow(user),
    ...(isTotpLocked(user) && { 'totp-locked': 1 }),
    ...(call.flag('full') ? { groups: [...user.groups].join(','), tokens: tokenRows(user) } : {}),
  }))
}

const tokenRow = (token: Token): Row => ({
  expire: token.expire,
  privsep: token.privsep ? 1 : 0,
  ...(token.comment === undefined ? {} : { comment: token.comment }),
})

const tokenRows = (user: User): Row[] => [...user.tokens].map(([tokenid, token]) => ({ tokenid, ...tokenRow(token) }))

function userOf(call: ApiCall): User {
  const user = call.world.access.users.get(call.needed('userid'))
  if (!user) throw serverError(`no such user ('${call.needed('userid')}')`)
  return user
}

async function addUser(call: ApiCall): Promise<null> {
  const userid = call.needed('userid')
  await requireWritableUserConfig(call, 'create user failed')
  if (call.world.access.users.has(userid)) throw serverError(`create user failed: user '${userid}' already exists`)
  const text = (name: string): Record<string, string> => {
    const value = call.text(name)
    return value === undefined ? {} : { [name]: value }
  }
  const user = call.world.access.addUser({
    userid,
    enable: call.params.enable === undefined || call.flag('enable'),
    expire: call.number('expire') ?? 0,
    groups: call.list('groups'),
    ...text('password'),
    ...text('comment'),
  })
  // Users that were created by the API have an e-mail address, even if it is empty.
  Object.assign(user.texts, { email: '' }, text('email'), text('firstname'), text('lastname'))
  return null
}

async function setUser(call: ApiCall): Promise<null> {
  const user = userOf(call)
  await requireWritableUserConfig(call, 'update user failed')
  if (call.params.enable !== undefined) user.enable = call.flag('enable')
  user.expire = call.number('expire') ?? user.expire
  for (const name of ['comment', 'email', 'firstname', 'lastname']) {
    const value = call.text(name)
    if (value !== undefined) user.texts[name] = value
  }
  if (call.params.groups !== undefined)
    user.groups = new Set([...(call.flag('append') ? user.groups : []), ...call.list('groups')])
  call.world.access.changed()
  return null
}

async function removeUser(call: ApiCall): Promise<null> {
  const user = userOf(call)
  await requireWritableUserConfig(call, 'delete user failed')
  const { access } = call.world
  access.users.delete(user.id)
  access.acl = access.acl.filter((entry) => tokenOwnerOf(entry.ugid) !== user.id)
  access.changed()
  return null
}

async function setPassword(call: ApiCall): Promise<null> {
  const user = userOf(call)
  if (call.authid !== 'root@pam') {
    const given = call.text('confirmation-password')
    if (given === undefined) throw badParamsError({ 'confirmation-password': 'password is required to modify user' })
    if (given !== call.world.access.users.get(call.authid)?.password)
      throw serverError(call.authid.endsWith('@pam') ? 'Authentication failure' : 'invalid credentials')
    if (user.id !== call.authid && user.id.endsWith('@pam')) throw permissionError()
  }
  await requireWritableUserConfig(call, 'change password failed')
  user.password = call.needed('password')
  // PVE logs root@pam regardless of the caller.
  call.world.record(call.node.name, { user: 'root@pam', msg: `changed password for user '${user.id}'` })
  return null
}

function unlock(call: ApiCall): number {
  const user = userOf(call)
  const wasLocked = isTotpLocked(user)
  user.totpFailures = 0
  return Number(wasLocked)
}

function tokenOf(call: ApiCall): Token {
  const token = userOf(call).tokens.get(call.needed('tokenid'))
  if (!token) throw serverError(`no such token '${call.needed('tokenid')}' for user '${call.needed('userid')}'`)
  return token
}

async function addToken(call: ApiCall): Promise<Row> {
  const user = userOf(call)
  const id = call.needed('tokenid')
  await requireWritableUserConfig(call, 'generating token failed')
  if (user.tokens.has(id)) throw badParamsError({ tokenid: 'Token already exists.' })
  const privsep = call.params.privsep === undefined || call.flag('privsep')
  const token: Token = {
    privsep,
    expire: call.number('expire') || defaultTokenExpiry(call.world),
    comment: call.text('comment'),
    value: seededUuid(hash(`${user.id} ${id} ${call.world.now()} ${Math.random()}`)),
  }
  requireTokenPolicy(call.world, token)
  user.tokens.set(id, token)
  call.world.access.changed()
  const info = {
    // A parameter is returned as it was sent, and its default as a number.
    privsep: call.params.privsep === undefined ? 1 : privsep ? '1' : '0',
    ...(token.comment === undefined ? {} : { comment: token.comment }),
    ...(token.expire > 0 ? { expire: call.number('expire') ? String(token.expire) : token.expire } : {}),
  }
  return { value: token.value, 'full-tokenid': `${user.id}!${id}`, info }
}

async function setToken(call: ApiCall): Promise<Row> {
  const token = tokenOf(call)
  await requireWritableUserConfig(call, 'updating token info failed')
  const wanted = {
    privsep: call.params.privsep === undefined ? token.privsep : call.flag('privsep'),
    expire: call.number('expire') ?? token.expire,
  }
  requireTokenPolicy(call.world, wanted, { ...token, isRegenerated: call.flag('regenerate') })
  Object.assign(token, wanted)
  // PVE 8.4 ignores an empty comment.
  if (call.world.pve !== '8.4' || call.text('comment')) token.comment = call.text('comment') ?? token.comment
  if (call.flag('regenerate')) token.value = seededUuid(hash(`${call.world.now()} ${Math.random()}`))
  call.world.access.changed()
  return {
    ...tokenRow(token),
    ...(call.flag('regenerate')
      ? { value: token.value, 'full-tokenid': `${call.needed('userid')}!${call.needed('tokenid')}` }
      : {}),
  }
}

async function removeToken(call: ApiCall): Promise<null> {
  tokenOf(call)
  await requireWritableUserConfig(call, 'deleting token failed')
  userOf(call).tokens.delete(call.needed('tokenid'))
  const full = `${call.needed('userid')}!${call.needed('tokenid')}`
  call.world.access.acl = call.world.access.acl.filter((entry) => entry.ugid !== full)
  call.world.access.changed()
  return null
}

async function addRole(call: ApiCall): Promise<null> {
  const id = call.needed('roleid')
  await requireWritableUserConfig(call, 'create role failed')
  if (call.world.access.roles.has(id)) throw serverError(`create role failed: role '${id}' already exists`)
  call.world.access.roles.set(id, { privs: new Set(call.list('privs')), special: false })
  call.world.access.changed()
  return null
}

async function setRole(call: ApiCall): Promise<null> {
  const id = call.needed('roleid')
  await requireWritableUserConfig(call, 'modify role failed')
  const role = call.world.access.roles.get(id)
  if (!role) throw serverError(`modify role failed: role '${id}' does not exist`)
  if (role.special) throw serverError(`auto-generated role '${id}' cannot be modified`)
  role.privs = new Set([...(call.flag('append') ? role.privs : []), ...call.list('privs')])
  call.world.access.changed()
  return null
}

async function removeRole(call: ApiCall): Promise<null> {
  const id = call.needed('roleid')
  await requireWritableUserConfig(call, 'delete role failed')
  const role = call.world.access.roles.get(id)
  if (!role) throw serverError(`delete role failed: role '${id}' does not exist`)
  if (role.special) throw serverError(`auto-generated role '${id}' cannot be deleted`)
  call.world.access.roles.delete(id)
  call.world.access.changed()
  return null
}

const roles = (call: ApiCall): Row[] =>
  [...call.world.access.roles].map(([roleid, role]) => ({
    roleid,
    privs: [...role.privs].toSorted().join(','),
    ...(role.special ? { special: 1 } : {}),
  }))

function roleOf(call: ApiCall): Row {
  const role = call.world.access.roles.get(call.needed('roleid'))
  if (!role) throw serverError(`role '${call.needed('roleid')}' does not exist`)
  return Object.fromEntries([...role.privs].map((name) => [name, 1]))
}

function acl(call: ApiCall): Row[] {
  const audit = call.may('/access', 'Sys.Audit', 'Permissions.Modify')
  return call.world.access.acl
    .filter((entry) => audit || call.may(entry.path, 'Permissions.Modify'))
    .map((entry) => ({
      path: entry.path,
      ugid: entry.ugid,
      roleid: entry.roleid,
      type: entry.type,
      propagate: entry.propagate ? 1 : 0,
    }))
}

async function setAcl(call: ApiCall): Promise<null> {
  const { access } = call.world
  await requireWritableUserConfig(call, 'ACL update failed')
  const kinds = [
    ['users', 'user'],
    ['groups', 'group'],
    ['tokens', 'token'],
  ] as const
  for (const roleid of call.list('roles')) {
    if (!access.roles.has(roleid)) throw serverError(`ACL update failed: role '${roleid}' does not exist`)
    const path = call.needed('path')
    const hasAll = [...(access.roles.get(roleid)?.privs ?? [])].every((name) => call.may(path, name))
    if (!call.may(path, 'Permissions.Modify') && (roleid === 'NoAccess' || !hasAll))
      throw serverError(`ACL update failed: role '${roleid}' requires 'Permissions.Modify'`)
    for (const [param, type] of kinds) for (const ugid of call.list(param)) setEntry(call, { roleid, type, ugid })
  }
  access.changed()
  return null
}

function setEntry(call: ApiCall, entry: { roleid: string; type: 'user' | 'group' | 'token'; ugid: string }): void {
  const { access } = call.world
  const path = call.needed('path')
  const known = entry.type === 'group' ? access.groups.has(entry.ugid) : access.users.has(tokenOwnerOf(entry.ugid))
  if (!known) throw serverError(`ACL update failed: ${entry.type} '${entry.ugid}' does not exist`)
  if (call.flag('delete'))
    access.acl = access.acl.filter(
      (candidate) => !(candidate.path === path && candidate.ugid === entry.ugid && candidate.roleid === entry.roleid),
    )
  else access.addAcl({ ...entry, path, propagate: call.params.propagate === undefined || call.flag('propagate') })
}

function tfa(call: ApiCall): Row[] {
  const all = call.may('/access/groups', 'User.Modify', 'Sys.Audit')
  return [...call.world.access.users.values()]
    .filter(
      (user) => (all || user.id === call.authid) && (user.totpSecret !== undefined || user.recoveryCodes.length > 0),
    )
    .map((user) => ({ userid: user.id, entries: entriesOf(user) }))
}

const entriesOf = (user: User): Row[] => [
  ...(user.totpSecret === undefined
    ? []
    : [{ id: 'totp-1', type: 'totp', description: 'phone', created: 1_760_000_000, enable: 1 }]),
  ...(user.recoveryCodes.length === 0
    ? []
    : [{ id: 'recovery', type: 'recovery', description: '', created: 1_760_000_000, enable: 1 }]),
]

function tfaTypes(call: ApiCall): Row {
  const user = userOf(call)
  if (user.totpSecret === undefined) return {}
  return {
    realm: null,
    user: 'oath',
    ...(call.flag('multiple') ? { types: entriesOf(user).map((entry) => entry.type) } : {}),
  }
}

/**
 * Users change their own second factor with their password, which is not simulated, so permissions on the realm are not
 * enough.
 */
const notPlayed = (): never => {
  throw permissionError('second factors cannot be changed in the simulator')
}

export const accessHandlers: Handlers = {
  'GET /access': () =>
    ['users', 'groups', 'roles', 'acl', 'domains', 'ticket', 'password', 'permissions', 'tfa'].map((subdir) => ({
      subdir,
    })),
  'GET /access/users': users,
  'POST /access/users': addUser,
  'GET /access/users/{userid}': (call) => ({
    ...userRow(userOf(call)),
    groups: [...userOf(call).groups],
    tokens: Object.fromEntries([...userOf(call).tokens].map(([id, token]) => [id, tokenRow(token)])),
  }),
  'PUT /access/users/{userid}': setUser,
  'DELETE /access/users/{userid}': removeUser,
  'GET /access/users/{userid}/tfa': tfaTypes,
  'GET /access/users/{userid}/token': (call) => tokenRows(userOf(call)),
  'GET /access/users/{userid}/token/{tokenid}': (call) => tokenRow(tokenOf(call)),
  'POST /access/users/{userid}/token/{tokenid}': addToken,
  'PUT /access/users/{userid}/token/{tokenid}': setToken,
  'DELETE /access/users/{userid}/token/{tokenid}': removeToken,
  'GET /access/roles': roles,
  'GET /access/roles/{roleid}': roleOf,
  'POST /access/roles': addRole,
  'PUT /access/roles/{roleid}': setRole,
  'DELETE /access/roles/{roleid}': removeRole,
  'GET /access/acl': acl,
  'PUT /access/acl': setAcl,
  'GET /access/tfa': tfa,
  'GET /access/tfa/{userid}': (call) => entriesOf(userOf(call)),
  'POST /access/tfa/{userid}': notPlayed,
  'PUT /access/password': setPassword,
  'PUT /access/users/{userid}/unlock-tfa': unlock,
}
