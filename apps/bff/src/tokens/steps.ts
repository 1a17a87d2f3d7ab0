import { isDeepStrictEqual } from 'node:util'
import type { PlannedCall } from '@steward/contracts'
import { PveError, type PveApi } from '@steward/pve-client'
import { shellWord } from '@steward/runbooks'
import { readRoles, type RolePrivileges } from '../pve/permissions/grants.ts'
import { requestToken } from './request-token.ts'

/** A call that creates or removes an account: the description shown to the user, and how to send it. */
export type AccountStep = {
  planned: PlannedCall
  run: (api: PveApi) => Promise<{ message?: string; token?: string; existed?: true } | undefined>
}

/** `propagate`: the grant also covers everything below the path. */
export type Grant = { path: string; role: string; propagate: boolean }

const nothing = () => undefined

/** `words` follow `pveum`. The parameters that are not among them become options. */
function describeCall(
  purpose: PlannedCall['purpose'],
  [method, path]: [PlannedCall['method'], string],
  parameters: Record<string, string>,
  words: readonly string[],
): PlannedCall {
  const options = Object.entries(parameters).flatMap(([name, value]) =>
    words.includes(value) ? [] : [`--${name}`, value],
  )
  const command = ['pveum', ...words, ...options].map((word) => shellWord(word)).join(' ')
  return { purpose, method, path: `/api2/json${path}`, parameters, command }
}

export function splitTokenId(token: string): { userid: string; tokenid: string } {
  const at = token.lastIndexOf('!')
  return { userid: token.slice(0, at), tokenid: token.slice(at + 1) }
}

/** A token that was removed in PVE, with or without its user, needs no removal. */
function unlessGone(error: unknown): undefined {
  if (!(error instanceof PveError && /no such (?:token|user)/.test(error.reason))) throw error
}

export const createUserStep = (userid: string, comment: string): AccountStep => ({
  planned: describeCall('create-user', ['POST', '/access/users'], { userid, comment }, ['user', 'add', userid]),
  run: (api) => api.call('userCreate', { userid, comment }).then(nothing),
})

export const createPoolStep = (poolid: string, comment: string): AccountStep => ({
  planned: describeCall('create-pool', ['POST', '/pools'], { poolid, comment }, ['pool', 'add', poolid]),
  run: (api) => api.callRaw({ method: 'POST', path: '/pools', args: { poolid, comment } }).then(nothing),
})

/** A role that somebody has edited could give a new token more than its plan shows. */
export const isRoleEdited = (role: string, privileges: readonly string[], existing: RolePrivileges): boolean =>
  existing.has(role) && !isDeepStrictEqual(existing.get(role), new Set(privileges))

export const editedRoleMessage = (role: string): string =>
  `The role ${role} has other privileges than Steward gave it. Restore or remove it in PVE.`

/** With `optional`, a role that exists is completed, and a new one also gets those of them that PVE knows. */
export function createRoleStep(roleid: string, required: readonly string[], optional?: readonly string[]): AccountStep {
  const privs = [...required, ...(optional ?? [])]
  const purpose = optional ? 'create-role' : 'create-limited-role'
  return {
    planned: describeCall(purpose, ['POST', '/access/roles'], { roleid, privs: privs.join() }, ['role', 'add', roleid]),
    async run(api) {
      const existing = await readRoles(api)
      const held = existing.get(roleid)
      if (held) {
        if (!optional && isRoleEdited(roleid, required, existing)) throw new Error(editedRoleMessage(roleid))
        const missing = required.filter((privilege) => !held.has(privilege))
        if (missing.length === 0) return { existed: true }
        await extendRoleStep(roleid, missing).run(api)
        return { message: `the role already exists, and now includes ${missing.join(', ')}`, existed: true }
      }
      const unknown = (optional ?? []).filter((privilege) => existing.get('Administrator')?.has(privilege) === false)
      await api.call('roleCreate', { roleid, privs: privs.filter((privilege) => !unknown.includes(privilege)) })
      return unknown.length > 0 ? { message: `made without ${unknown.join()}, which this version does not know` } : {}
    },
  }
}

export function extendRoleStep(roleid: string, privs: readonly string[]): AccountStep {
  const parameters = { append: '1', privs: privs.join() }
  return {
    planned: describeCall('extend-role', ['PUT', `/access/roles/${roleid}`], parameters, ['role', 'modify', roleid]),
    run: (api) => api.call('roleUpdate', { roleid, privs: [...privs], append: true }).then(nothing),
  }
}

export function createTokenStep(token: string, comment: string): AccountStep {
  const { userid, tokenid } = splitTokenId(token)
  const path = `/access/users/${userid}/token/${tokenid}`
  const words = ['user', 'token', 'add', userid, tokenid]
  return {
    planned: describeCall('create-token', ['POST', path], { privsep: '1', comment }, words),
    async run(api) {
      // PVE shows a secret only once, so a token from an earlier attempt is of no use.
      const existing = (await api.call('tokens', { userid })).data
      if (existing.some((other) => other.tokenid === tokenid)) await api.call('tokenDelete', { userid, tokenid })
      return { token: await requestToken(api, { userid, tokenid, comment }) }
    },
  }
}

/** `user`: a user that exists only for this token. A token has only permissions that its user has too. */
export function grantStep({ path, role, propagate }: Grant, token: string, user?: string): AccountStep {
  const parameters = {
    path,
    ...(user && { users: user }),
    tokens: token,
    roles: role,
    propagate: propagate ? '1' : '0',
  }
  const args = { path, tokens: [token], roles: [role], propagate, ...(user && { users: [user] }) }
  return {
    planned: describeCall('grant-path', ['PUT', '/access/acl'], parameters, ['acl', 'modify', path]),
    run: (api) => api.call('aclUpdate', args).then(nothing),
  }
}

/**
 * PVE keeps the ACL entries of a removed token until the next change of permissions, and warns about them each time it
 * reads them (seen on 9.2). So they are removed first, as far as the user may.
 */
async function removeGrants(api: PveApi, token: string): Promise<void> {
  try {
    for (const { path, ugid, roleid } of (await api.call('acl', {})).data)
      if (ugid === token) await api.call('aclUpdate', { path, tokens: [token], roles: [roleid], delete: true })
  } catch (error) {
    // The other entries would fail in the same way, perhaps each after a time-out.
    if (!(error instanceof PveError)) throw error
  }
}

export function removeTokenStep(token: string): AccountStep {
  const { userid, tokenid } = splitTokenId(token)
  const words = ['user', 'token', 'remove', userid, tokenid]
  return {
    planned: describeCall('remove-token', ['DELETE', `/access/users/${userid}/token/${tokenid}`], {}, words),
    async run(api) {
      await removeGrants(api, token)
      await api.call('tokenDelete', { userid, tokenid }).catch(unlessGone)
      return {}
    },
  }
}

/** PVE removes the user's permissions with it. */
export const removeUserStep = (userid: string): AccountStep => ({
  planned: describeCall('remove-user', ['DELETE', `/access/users/${userid}`], {}, ['user', 'delete', userid]),
  async run(api) {
    const left = await api.call('tokens', { userid }).catch(unlessGone)
    if (!left) return { message: 'the user does not exist' }
    if (left.data.length > 0) return { message: 'kept: another token of this user is in use' }
    await api.call('userDelete', { userid })
    return {}
  },
})

export const removeRoleStep = (roleid: string): AccountStep => ({
  planned: describeCall('remove-role', ['DELETE', `/access/roles/${roleid}`], {}, ['role', 'delete', roleid]),
  async run(api) {
    const isThisRole = (entry: { roleid: string }) => entry.roleid === roleid
    if ((await api.call('acl', {})).data.some(isThisRole))
      return { message: 'kept: the role is still granted to somebody' }
    if (!(await api.call('roles', {})).data.some(isThisRole)) return { message: 'the role does not exist' }
    await api.call('roleDelete', { roleid })
    return {}
  },
})
