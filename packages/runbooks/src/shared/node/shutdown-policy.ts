import type { PveReader } from '../../pve-reader.ts'

const shutdownPolicies = ['conditional', 'freeze', 'failover', 'migrate'] as const
export type ShutdownPolicy = (typeof shutdownPolicies)[number]

/** How HA treats the guests of a node that shuts down; null without Sys.Audit, when PVE returns only the tags. */
export async function readShutdownPolicy(pve: PveReader): Promise<ShutdownPolicy | null> {
  const options = await pve.get('/cluster/options')
  if (options.mac_prefix === undefined) return null
  // PVE's default, also used for an unknown value (pve-ha-manager: src/PVE/HA/LRM.pm).
  return shutdownPolicies.find((policy) => policy === options.ha?.shutdown_policy) ?? 'conditional'
}
