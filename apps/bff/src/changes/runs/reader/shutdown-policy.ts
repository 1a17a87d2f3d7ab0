import type { PveApi } from '@steward/pve-client'
import type { ShutdownPolicy } from '@steward/runbooks'

const policies: readonly ShutdownPolicy[] = ['conditional', 'freeze', 'failover', 'migrate']

/** How HA treats the guests of a node that shuts down. Without Sys.Audit PVE returns only the tags. */
export async function readShutdownPolicy(api: PveApi): Promise<ShutdownPolicy | null> {
  const { data } = await api.call('clusterOptions', {})
  if (data.mac_prefix === undefined) return null
  // PVE's default, also used for an unknown value (pve-ha-manager: src/PVE/HA/LRM.pm).
  return policies.find((policy) => policy === data.ha?.shutdown_policy) ?? 'conditional'
}
