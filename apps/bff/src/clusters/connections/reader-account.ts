import type { CallResult, PlannedCall } from '@steward/contracts'
import { PveError, type PveApi } from '@steward/pve-client'
import { journalRole, shellWord } from '@steward/runbooks'
import { errorMessageOf } from '../../runtime/app-error.ts'
import { createOwnToken } from './create-token.ts'

/** Read-only permissions. VM.GuestAgent.Audit exists since PVE 9; on 8 the role is created without it. */
const privileges = [
  'VM.Audit',
  'Sys.Audit',
  'Sys.Syslog',
  'Datastore.Audit',
  'Pool.Audit',
  'SDN.Audit',
  'Mapping.Audit',
]
const since9 = 'VM.GuestAgent.Audit'
const role = 'StewardReader'
const user = 'steward@pve'

/** A call that creates or removes an account: the description shown to the user, and how to send it. */
export type AccountStep = {
  planned: PlannedCall
  run: (api: PveApi) => Promise<{ message: string | null; token?: string; existed?: true }>
}

/** The calls that create a reading account, in order. `tokenId` is the part after the "!". */
export function readerAccountCreationSteps(tokenId: string): AccountStep[] {
  const token = `${user}!${tokenId}`
  const privs = [...privileges, since9].join(',')
  return [
    {
      planned: describeAccountCall(
        'create-role',
        'POST',
        '/access/roles',
        { roleid: role, privs },
        `pveum role add ${role} --privs ${privs}`,
      ),
      run: createOrExtendRole,
    },
    createUserStep(user, 'reads for Steward'),
    {
      planned: describeAccountCall(
        'grant-user',
        'PUT',
        '/access/acl',
        { path: '/', users: user, roles: role },
        `pveum acl modify / --users ${user} --roles ${role}`,
      ),
      run: async (api) => withoutResultMessage(api.call('aclUpdate', { path: '/', users: [user], roles: [role] })),
    },
    {
      planned: describeAccountCall(
        'create-token',
        'POST',
        `/access/users/${user}/token/${tokenId}`,
        { privsep: '1', comment: 'reads for Steward' },
        `pveum user token add ${user} ${tokenId} --privsep 1`,
      ),
      run: async (api) => ({
        message: null,
        token: await createOwnToken(api, { userid: user, tokenid: tokenId, comment: 'reads for Steward' }),
      }),
    },
    {
      planned: describeAccountCall(
        'grant-token',
        'PUT',
        '/access/acl',
        { path: '/', tokens: token, roles: role },
        `pveum acl modify / --tokens ${shellWord(token)} --roles ${role}`,
      ),
      run: async (api) => withoutResultMessage(api.call('aclUpdate', { path: '/', tokens: [token], roles: [role] })),
    },
  ]
}

export const createUserStep = (userid: string, comment: string): AccountStep => ({
  planned: describeAccountCall(
    'create-user',
    'POST',
    '/access/users',
    { userid, comment },
    `pveum user add ${userid} --comment '${comment}'`,
  ),
  run: async (api) => withoutResultMessage(api.call('userCreate', { userid, comment })),
})

/** Adds what the role of an earlier release lacks. `held`: the token's privileges on `/`. */
export function extendReaderRoleSteps(held: ReadonlySet<string>): AccountStep[] {
  const missing = privileges.filter((privilege) => !held.has(privilege))
  // A token that has lost the role itself has a problem of its own.
  if (missing.length === 0 || !held.has('Sys.Audit')) return []
  const privs = missing.join()
  const command = `pveum role modify ${role} --append 1 --privs ${privs}`
  return [
    {
      planned: describeAccountCall('extend-role', 'PUT', `/access/roles/${role}`, { privs, append: '1' }, command),
      run: (api) => withoutResultMessage(api.call('roleUpdate', { roleid: role, privs: missing, append: true })),
    },
  ]
}

/** The role of an earlier release lacks Sys.Syslog. */
async function createOrExtendRole(api: PveApi): ReturnType<AccountStep['run']> {
  try {
    return await createRole(api)
  } catch (error) {
    if (!errorMessageOf(error).includes('already exists')) throw error
    await api.call('roleUpdate', { roleid: role, privs: ['Sys.Syslog'], append: true })
    return { message: 'the role already exists, and now includes Sys.Syslog', existed: true }
  }
}

async function createRole(api: PveApi) {
  try {
    return await withoutResultMessage(api.call('roleCreate', { roleid: role, privs: [...privileges, since9] }))
  } catch (error) {
    if (
      !(error instanceof PveError) ||
      error.kind !== 'bad-request' ||
      !Object.values(error.fields ?? {}).some((text) => text.includes(since9))
    )
      throw error
    await api.call('roleCreate', { roleid: role, privs: privileges })
    return { message: `made without ${since9}, which this version does not know` }
  }
}

/** The calls that remove the account. User and role stay if another token still uses them. */
export function readerAccountRemovalSteps(fullTokenId: string): AccountStep[] {
  const [userid = user, tokenid = ''] = fullTokenId.split('!')
  return [
    {
      planned: describeAccountCall(
        'remove-token',
        'DELETE',
        `/access/users/${userid}/token/${tokenid}`,
        {},
        `pveum user token remove ${shellWord(userid)} ${shellWord(tokenid)}`,
      ),
      run: async (api) => withoutResultMessage(api.call('tokenDelete', { userid, tokenid })),
    },
    removeUserStep(userid),
    ...[role, journalRole].map(removeRoleStep),
  ]
}

/** PVE removes the user's permissions with it. */
export const removeUserStep = (userid: string): AccountStep => ({
  planned: describeAccountCall(
    'remove-user',
    'DELETE',
    `/access/users/${userid}`,
    {},
    `pveum user delete ${shellWord(userid)}`,
  ),
  async run(api) {
    const left = await api.call('tokens', { userid }).catch(unlessTokenIsGone)
    if (!left) return { message: 'the user does not exist' }
    if (left.data.length > 0) return { message: 'kept: another token of this user is in use' }
    return withoutResultMessage(api.call('userDelete', { userid }))
  },
})

export const removeRoleStep = (roleid: string): AccountStep => ({
  planned: describeAccountCall('remove-role', 'DELETE', `/access/roles/${roleid}`, {}, `pveum role delete ${roleid}`),
  async run(api) {
    const isThisRole = (entry: { roleid: string }) => entry.roleid === roleid
    if ((await api.call('acl', {})).data.some(isThisRole))
      return { message: 'kept: the role is still granted to somebody' }
    if (!(await api.call('roles', {})).data.some(isThisRole)) return { message: 'the role does not exist' }
    return withoutResultMessage(api.call('roleDelete', { roleid }))
  },
})

/** A token that was removed in PVE, with or without its user, needs no removal. */
export function unlessTokenIsGone(error: unknown): undefined {
  if (!(error instanceof PveError && /no such (?:token|user)/.test(error.reason))) throw error
}

/** Runs the steps in order and stops at the first that fails. An existing user or role is not a failure. */
export async function runAccountSteps(
  steps: readonly AccountStep[],
  api: PveApi,
): Promise<{ results: CallResult[]; token: string | null }> {
  const results: CallResult[] = []
  let token: string | null = null
  let broken = false
  for (const { planned, run } of steps) {
    if (broken) {
      results.push({ call: planned, outcome: 'not-tried', message: null })
      continue
    }
    try {
      const done = await run(api)
      token = done.token ?? token
      results.push({ call: planned, outcome: done.existed ? 'already-there' : 'done', message: done.message })
    } catch (error) {
      const there = /already exists/.test(errorMessageOf(error)) && planned.purpose !== 'create-token'
      results.push({ call: planned, outcome: there ? 'already-there' : 'failed', message: errorMessageOf(error) })
      broken = !there
    }
  }
  return { results, token: broken ? null : token }
}

export const withoutResultMessage = async (call: Promise<unknown>) => {
  await call
  return { message: null }
}

export function describeAccountCall(
  purpose: PlannedCall['purpose'],
  method: PlannedCall['method'],
  path: string,
  parameters: Record<string, string>,
  command: string,
): PlannedCall {
  return { purpose, method, path: `/api2/json${path}`, parameters, command }
}
