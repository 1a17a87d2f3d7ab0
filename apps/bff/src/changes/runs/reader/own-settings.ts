import type { PveApi } from '@steward/pve-client'
import type { LocalSettingNames } from '@steward/runbooks'

export async function readOwnSettings(api: PveApi): Promise<LocalSettingNames> {
  const [users, groups, roles, acl, pools, jobs] = await Promise.all([
    api.call('users', {}),
    api.call('groups', {}),
    api.call('roles', {}),
    api.call('acl', {}),
    api.call('pools', {}),
    api.call('clusterBackup', {}),
  ])
  return {
    users: users.data.map(({ userid }) => userid),
    groups: groups.data.map(({ groupid }) => groupid),
    roles: roles.data.flatMap(({ roleid, special }) => (special ? [] : [roleid])),
    permissions: acl.data.map(({ path, ugid, roleid }) => `${ugid} ${roleid} ${path}`),
    pools: pools.data.map(({ poolid }) => poolid),
    jobs: jobs.data.map(({ id, comment }) => (comment ? `${comment} (${id})` : id)),
  }
}
