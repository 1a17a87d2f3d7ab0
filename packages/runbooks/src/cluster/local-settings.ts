import type { PveReader } from '../pve-reader.ts'

export type LocalSettingNames = Awaited<ReturnType<typeof readLocalSettings>>

/** The names in those files of `/etc/pve` that a joining node loses, apart from nodes, guests and storages. */
export const readLocalSettings = async (pve: PveReader) => ({
  users: (await pve.get('/access/users')).map(({ userid }) => userid),
  groups: (await pve.get('/access/groups')).map(({ groupid }) => groupid),
  roles: (await pve.get('/access/roles')).flatMap(({ roleid, special }) => (special ? [] : [roleid])),
  permissions: (await pve.get('/access/acl')).map(({ path, ugid, roleid }) => `${ugid} ${roleid} ${path}`),
  pools: await pve.cluster.pools(),
  jobs: (await pve.get('/cluster/backup')).map(({ id, comment }) => (comment ? `${comment} (${id})` : id)),
})
