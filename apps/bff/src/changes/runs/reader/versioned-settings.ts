import type { PveApi } from '@steward/pve-client'
import { aclByPath, settingsById, type StoredSettings } from '@steward/pve-format'

const lists = {
  storage: async (api: PveApi) => settingsById((await api.call('storageConfig', {})).data, 'storage'),
  ha: async (api: PveApi) => settingsById((await api.call('haResources', {})).data, 'sid'),
  job: async (api: PveApi) => settingsById((await api.call('clusterBackup', {})).data, 'id'),
  acl: async (api: PveApi) => aclByPath((await api.call('acl', {})).data),
}

export const readVersionedSettings = async (
  api: PveApi,
  kind: keyof typeof lists,
  id: string,
): Promise<StoredSettings | null> => (await lists[kind](api)).get(id) ?? null

export async function readAccessNames(api: PveApi): Promise<string[]> {
  const [users, groups, roles] = await Promise.all([
    api.call('users', {}),
    api.call('groups', {}),
    api.call('roles', {}),
  ])
  return [
    ...users.data.map(({ userid }) => userid),
    ...groups.data.map(({ groupid }) => `@${groupid}`),
    ...roles.data.map(({ roleid }) => roleid),
  ]
}
