import type { PveHaRow } from '@steward/pve-format'

/** The watchdog's 60 s without quorum, plus the time until the node is gone. */
export const resetWithinSec = 80

/**
 * Whether an HA status row shows an armed watchdog, as in "pve1 (active, watchdog active, …)". The master closes its
 * own watchdog when it loses quorum, and so does an agent in maintenance mode once its resources have left
 * (docs/dev/pve-behaviour.md §14.3).
 */
export const hasArmedWatchdog = ({ type, status = '' }: Pick<PveHaRow, 'type' | 'status'>): boolean =>
  type === 'lrm' && /\(active\b|watchdog active/.test(status)

export const isHaDisarmed = (rows: readonly PveHaRow[]): boolean =>
  rows.some((row) => row.type === 'fencing' && (row['armed-state'] ?? '').startsWith('disarm'))

/** The nodes that HA resets if they lose quorum. Soon after the loss, only their resources still show that. */
export function armedNodes(rows: readonly PveHaRow[]): string[] {
  if (isHaDisarmed(rows)) return []
  const armed = rows.filter(
    (row) =>
      hasArmedWatchdog(row) || (row.type === 'service' && row.state === 'started' && row.request_state !== 'ignored'),
  )
  return [...new Set(armed.flatMap(({ node }) => node ?? []))]
}

type HaPlacement = { resources: readonly { node: string }[]; watched: readonly string[] }

/** The online nodes that HA resets if quorum is lost with `node`. Its resources, and an offline node's, may first move to any. */
export function nodesResetWithout(
  node: string,
  online: readonly string[],
  { resources, watched }: HaPlacement,
): string[] {
  const hasResources = (name: string) => resources.some((resource) => resource.node === name)
  const mayMove = resources.some((resource) => resource.node === node || !online.includes(resource.node))
  return online.filter((name) => name !== node && (mayMove || hasResources(name) || watched.includes(name)))
}
