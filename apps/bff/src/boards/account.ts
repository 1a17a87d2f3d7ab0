import type { PveApi } from '@steward/pve-client'
import { shellWord, toWireRequest, type Act } from '@steward/runbooks'
import { createOwnToken } from '../clusters/connections/create-token.ts'
import {
  createUserStep,
  describeAccountCall,
  withoutResultMessage,
  type AccountStep,
} from '../clusters/connections/reader-account.ts'
import type { PermissionMap } from '../pve/permissions/visibility.ts'

/** The owner of all boards' tokens. It has no password, and each token has only its own permissions. */
const user = 'steward-board@pve'
const role = 'StewardBoard'
const privileges = ['VM.Audit', 'VM.PowerMgmt']
const comment = 'household boards of Steward'

export const isBoardToken = (identity: string): boolean => identity.startsWith(`${user}!`)

/** The calls that create a token which may only start and shut down these guests. */
export function boardTokenCreationSteps(tokenId: string, guests: readonly string[]): AccountStep[] {
  const token = `${user}!${tokenId}`
  const privs = privileges.join(',')
  return [
    {
      planned: describeAccountCall(
        'create-power-role',
        'POST',
        '/access/roles',
        { roleid: role, privs },
        `pveum role add ${role} --privs ${privs}`,
      ),
      run: async (api) => withoutResultMessage(api.call('roleCreate', { roleid: role, privs: privileges })),
    },
    createUserStep(user, comment),
    {
      planned: describeAccountCall(
        'create-token',
        'POST',
        `/access/users/${user}/token/${tokenId}`,
        { privsep: '1', comment },
        `pveum user token add ${user} ${tokenId} --privsep 1 --comment '${comment}'`,
      ),
      run: async (api) => ({
        message: null,
        token: await createOwnToken(api, { userid: user, tokenid: tokenId, comment }),
      }),
    },
    ...guests.map((guest): AccountStep => {
      const path = `/vms/${guest}`
      return {
        // A token has only permissions that its user has too.
        planned: describeAccountCall(
          'grant-guest',
          'PUT',
          '/access/acl',
          { path, users: user, tokens: token, roles: role },
          `pveum acl modify ${path} --users ${user} --tokens ${shellWord(token)} --roles ${role}`,
        ),
        run: async (api) =>
          withoutResultMessage(api.call('aclUpdate', { path, users: [user], tokens: [token], roles: [role] })),
      }
    }),
  ]
}

export const removeBoardToken = (api: PveApi, identity: string) =>
  api.call('tokenDelete', { userid: user, tokenid: identity.slice(user.length + 1) })

/** The permissions that the token lacks on these guests, and those it has beyond them. */
export function compareBoardTokenPermissions(
  permissions: PermissionMap,
  guests: readonly string[],
): { missing: string[]; excess: string[] } {
  const required = new Set(guests.map((guest) => `/vms/${guest}`))
  const missing = guests.filter((guest) => !privileges.every((name) => name in (permissions[`/vms/${guest}`] ?? {})))
  const excess = Object.entries(permissions).flatMap(([path, held]) =>
    Object.keys(held).some((name) => !required.has(path) || !privileges.includes(name)) ? [path] : [],
  )
  return { missing, excess }
}

/**
 * PVE's permission to start and shut down includes stop and reset, so Steward decides here which calls a board's token
 * sends.
 */
export function mayBoardSend(act: Act): boolean {
  if (act.kind !== 'pve' || act.method !== 'POST') return false
  const { path, parameters } = toWireRequest(act, () => '')
  // Shutdown with `forceStop` ends in a stop.
  return (
    /^\/nodes\/[^/]+\/(qemu|lxc)\/\d+\/status\/(start|shutdown|reboot)$/.test(path) &&
    Object.keys(parameters).length === 0
  )
}
