import type { ClusterState } from '@steward/cluster-state'
import { PveError, type PveApi } from '@steward/pve-client'
import { parseDisks, type ConfigValues } from '@steward/pve-format'
import type { RoundResults } from '../round-results.ts'
import { readGuestConfigSummaries } from '../../../backups/readers/job-volumes.ts'

/** Keeps of the stored versions what a repair needs, because PVE cannot read the configurations of a dead node. */
export function restoreLastKnownGuests(
  gathered: RoundResults,
  stored: readonly { subject: string; readAt: number; settings: ConfigValues }[],
): void {
  for (const { subject, readAt, settings } of stored) {
    const keys = new Set(['protection', ...parseDisks(settings).map(({ key }) => key)])
    const values = Object.fromEntries(Object.entries(settings).filter(([key]) => keys.has(key)))
    gathered.lastKnownGuests.set(subject, { name: settings['name'] ?? settings['hostname'] ?? null, values, readAt })
  }
}

/** Asks another node for the names of a dead node's guests that Steward has never seen, once for each guest. */
export async function readMissingNames(
  api: PveApi,
  gathered: RoundResults,
  { guests, nodes }: ClusterState,
): Promise<boolean> {
  if (![...nodes.values()].some(({ state }) => state === 'offline')) return false
  const nameless = [...guests.values()].filter(
    ({ id, name, unknown }) => name === null && unknown === 'node-offline' && !gathered.lastKnownGuests.has(id),
  )
  if (nameless.length === 0) return false
  const found = await readGuestConfigSummaries(api).catch((error: unknown) => {
    if (error instanceof PveError) return null
    throw error
  })
  for (const { id, vmid } of nameless)
    gathered.lastKnownGuests.set(id, { name: found?.get(vmid)?.name ?? null, readAt: gathered.nowSec() })
  return true
}
