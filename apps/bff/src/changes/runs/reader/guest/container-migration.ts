import { PveError, type PveApi } from '@steward/pve-client'
import type { MigrationNow } from '@steward/runbooks'

/**
 * HA's objections to a container's migration. PVE 8 does not have this call; objections because of disks are read
 * elsewhere.
 */
export async function readContainerMigration(
  api: PveApi,
  at: { node: string; vmid: number; target: string | undefined },
): Promise<MigrationNow | null> {
  try {
    const { target, ...place } = at
    const { data } = await api.call('lxcMigratePreconditions', { ...place, ...(target !== undefined && { target }) })
    const refused = Object.entries(data['not-allowed-nodes'] ?? {}).map(([node, why]) => [
      node,
      { storages: [], devices: [], ha: (why['blocking-ha-resources'] ?? []).map(({ sid }) => sid) },
    ])
    return {
      refused: Object.fromEntries(refused),
      localDisks: [],
      localDevices: [],
      mappedDevices: [],
      together: data['dependent-ha-resources'] ?? [],
    }
  } catch (error) {
    if (error instanceof PveError && error.kind === 'not-in-this-version') return null
    throw error
  }
}
