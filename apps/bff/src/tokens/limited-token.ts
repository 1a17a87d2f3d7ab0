import { isDeepStrictEqual } from 'node:util'
import type { RunCheck, TokenPlan } from '@steward/contracts'
import { PveError, type PveApi } from '@steward/pve-client'
import { block, say, shellWord } from '@steward/runbooks'
import { createOwnToken } from '../clusters/connections/create-token.ts'
import {
  describeAccountCall,
  unlessTokenIsGone,
  withoutResultMessage,
  type AccountStep,
} from '../clusters/connections/reader-account.ts'
import type { RolePrivileges } from '../pve/permissions/grants.ts'
import { AppError } from '../runtime/app-error.ts'
import { inEnglish } from '../changes/runs/english-messages.ts'

/** `propagate`: the grant also covers everything below the path. */
export type Grant = { path: string; role: string; propagate: boolean }

/** An API token that has only the listed permissions, and only as long as its user has them too. */
export type TokenSpec = {
  /** `user@realm!name` */
  token: string
  comment: string
  /** Steward's own roles, with their privileges. Other roles in `grants` are PVE's. */
  roles: Readonly<Record<string, readonly string[]>>
  grants: readonly Grant[]
}

export function splitTokenId(token: string): { userid: string; tokenid: string } {
  const at = token.lastIndexOf('!')
  return { userid: token.slice(0, at), tokenid: token.slice(at + 1) }
}

export function createTokenStep({ token, comment }: TokenSpec): AccountStep {
  const { userid, tokenid } = splitTokenId(token)
  return {
    planned: describeAccountCall(
      'create-token',
      'POST',
      `/access/users/${userid}/token/${tokenid}`,
      { privsep: '1', comment },
      `pveum user token add ${shellWord(userid)} ${tokenid} --privsep 1 --comment ${shellWord(comment)}`,
    ),
    async run(api) {
      // PVE shows a secret only once, so a token from an earlier attempt is of no use.
      const existing = (await api.call('tokens', { userid })).data
      if (existing.some((other) => other.tokenid === tokenid)) await api.call('tokenDelete', { userid, tokenid })
      return { message: null, token: await createOwnToken(api, { userid, tokenid, comment }) }
    },
  }
}

export const createRoleSteps = ({ roles }: TokenSpec, existing: RolePrivileges): AccountStep[] =>
  Object.entries(roles)
    .filter(([roleid]) => !existing.has(roleid))
    .map(([roleid, privs]) => ({
      planned: describeAccountCall(
        'create-limited-role',
        'POST',
        '/access/roles',
        { roleid, privs: privs.join(',') },
        `pveum role add ${roleid} --privs ${privs.join(',')}`,
      ),
      run: (api) => withoutResultMessage(api.call('roleCreate', { roleid, privs: [...privs] })),
    }))

/** `user`: a user that exists only for this token, and needs the permission too. */
export function grantStep({ path, role, propagate }: Grant, token: string, user?: string): AccountStep {
  const to = `${user === undefined ? '' : `--users ${user} `}--tokens ${shellWord(token)}`
  return {
    planned: describeAccountCall(
      'grant-path',
      'PUT',
      '/access/acl',
      {
        path,
        ...(user !== undefined && { users: user }),
        tokens: token,
        roles: role,
        propagate: propagate ? '1' : '0',
      },
      `pveum acl modify ${path} ${to} --roles ${role} --propagate ${Number(propagate)}`,
    ),
    run: (api) =>
      withoutResultMessage(
        api.call('aclUpdate', {
          path,
          tokens: [token],
          roles: [role],
          propagate,
          ...(user !== undefined && { users: [user] }),
        }),
      ),
  }
}

/** One of Steward's roles that was edited in PVE, and would give the token other permissions than the plan shows. */
export const editedRole = ({ roles }: TokenSpec, existing: RolePrivileges): string | null =>
  Object.entries(roles).find(
    ([role, privileges]) => existing.has(role) && !isDeepStrictEqual(existing.get(role), new Set(privileges)),
  )?.[0] ?? null

export function assertRolesUnedited(spec: TokenSpec, existing: RolePrivileges): void {
  const role = editedRole(spec, existing)
  if (role === null) return
  const message = inEnglish(say('schedule.role-differs', { role }))
  throw new AppError('token-refused', message, { reason: { key: 'role-edited', params: { role } } })
}

export const permissionsOf = ({ roles, grants }: TokenSpec, existing: RolePrivileges): TokenPlan['permissions'] =>
  grants.map(({ path, role }) => ({ path, privileges: [...(roles[role] ?? existing.get(role) ?? [])].toSorted() }))

/**
 * PVE keeps the ACL entries of a removed token until the next change of permissions, and warns about them each time it
 * reads them (seen on 9.2). So they are removed first, as far as the user may.
 */
export async function removeGrants(api: PveApi, token: string, grants: readonly Grant[]): Promise<void> {
  for (const { path, role } of grants) {
    try {
      await api.call('aclUpdate', { path, tokens: [token], roles: [role], delete: true })
    } catch (error) {
      if (!(error instanceof PveError)) throw error
      // The other entries would fail in the same way, perhaps each after a time-out.
      return
    }
  }
}

export function removeTokenStep(token: string, grants: readonly Grant[]): AccountStep {
  const { userid, tokenid } = splitTokenId(token)
  const command = `pveum user token remove ${shellWord(userid)} ${tokenid}`
  return {
    planned: describeAccountCall('remove-token', 'DELETE', `/access/users/${userid}/token/${tokenid}`, {}, command),
    async run(api) {
      await removeGrants(api, token, grants)
      return withoutResultMessage(api.call('tokenDelete', { userid, tokenid }).catch(unlessTokenIsGone))
    },
  }
}

/** A role that somebody has edited could give a new token more than its plan shows. */
export const editedRoleChecks = (role: string | null | undefined): RunCheck[] =>
  role ? [block('role', say('schedule.role-differs', { role }))] : []
