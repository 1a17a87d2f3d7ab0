import { propertiesOf } from '@steward/contracts'
import type { PveReader } from '../../pve-reader.ts'
import { readEntries, type PveList } from '../../resource/entries.ts'
import { permissionId, splitCommaList, type AccessConfig } from './config.ts'

type Reader = Pick<PveReader, 'get'>

export const readUserRows = (pve: Reader) => pve.get('/access/users', { full: true })

export const userList = {
  path: '/access/users',
  entryPath: '/access/users/{userid}',
  idKey: 'userid',
  readRows: async (pve) =>
    (await readUserRows(pve)).map((row) => ({ ...row, groups: splitCommaList(row.groups).toSorted().join() })),
  computed: ['tokens', 'realm-type', 'totp-locked', 'tfa-locked-until'],
  defaults: { enable: '1', expire: '0' },
  clearsWithEmpty: true,
} as const satisfies PveList

export const tokenList = {
  path: '/access/users',
  entryPath: '/access/users/{userid}/token/{tokenid}',
  idKey: 'id',
  readRows: async (pve) =>
    (await readUserRows(pve)).flatMap(({ userid, tokens }) =>
      (tokens ?? []).map(({ tokenid, ...settings }) => ({ id: `${userid}!${tokenid}`, ...settings })),
    ),
  defaults: { privsep: '1', expire: '0' },
  clearsWithEmpty: true,
} as const satisfies PveList

export const groupList = {
  path: '/access/groups',
  entryPath: '/access/groups/{groupid}',
  idKey: 'groupid',
  clearsWithEmpty: true,
} as const satisfies PveList

export const roleList = {
  path: '/access/roles',
  entryPath: '/access/roles/{roleid}',
  idKey: 'roleid',
  computed: ['special'],
  clearsWithEmpty: true,
} as const satisfies PveList

export const permissionList = {
  path: '/access/acl',
  entryPath: '/access/acl',
  idKey: 'id',
  readRows: async (pve) =>
    (await pve.get('/access/acl')).map(({ type, ugid, path, roleid, propagate = 1 }) => ({
      id: permissionId({ holder: type === 'group' ? `@${ugid}` : ugid, path, role: roleid }),
      propagate: String(propagate),
    })),
} as const satisfies PveList

/** The ACL paths of a pool's guests and storages. */
export async function readPoolMembers(poolid: string, pve: Reader): Promise<string[]> {
  const [pool] = await pve.get('/pools', { poolid })
  return (pool?.members ?? []).map(({ vmid, storage }) => (vmid === undefined ? `/storage/${storage}` : `/vms/${vmid}`))
}

async function readAllMembers(pve: Reader): Promise<AccessConfig['pool-member']> {
  const members = new Map<string, Record<string, string>>()
  for (const { poolid } of await pve.get('/pools'))
    for (const path of await readPoolMembers(poolid, pve)) members.set(`${poolid} ${path}`, {})
  return members
}

export async function readAccess(pve: Reader): Promise<AccessConfig> {
  const read = async (list: PveList) =>
    new Map((await readEntries(list, pve)).map(({ id, settings }) => [id, settings]))
  const [user, token, group, role, acl, members] = await Promise.all([
    read(userList),
    read(tokenList),
    read(groupList),
    read(roleList),
    permissionList.readRows(pve),
    readAllMembers(pve),
  ])
  const permission = new Map(acl.map(({ id, propagate }) => [id, { propagate }]))
  return { user, 'api-token': token, group, role, permission, 'pool-member': members }
}

/** Without these privileges, PVE silently lists only a part. */
export const seesAllAccess = (pve: Pick<PveReader, 'may'>): boolean =>
  pve.may('/access', 'Sys.Audit') && pve.may('/access/groups', 'Sys.Audit') && pve.may('/pool', 'Pool.Audit')

/** PVE's own answer. */
export async function readPrivileges(userid: string, path: string, pve: Reader): Promise<Set<string>> {
  const byPath = propertiesOf(await pve.get('/access/permissions', { userid, path }))
  return new Set(Object.keys(byPath[path] ?? {}))
}

export const readLockedUsers = async (pve: Pick<PveReader, 'get' | 'now'>): Promise<Set<string>> =>
  new Set(
    (await readUserRows(pve)).flatMap((row) =>
      row['totp-locked'] || (row['tfa-locked-until'] ?? 0) > pve.now() ? row.userid : [],
    ),
  )
