import os from 'node:os'
import { parseNetworks, type ConfigValues } from '@steward/pve-format'

/** Whether the guest has a network card of this machine. In a container engine inside a guest, none matches. */
export function isGuestRunningSteward(config: ConfigValues): boolean {
  const cards = new Set(parseNetworks(config).flatMap(({ mac }) => mac?.toUpperCase() ?? []))
  if (cards.size === 0) return false
  return Object.values(os.networkInterfaces())
    .flatMap((addresses) => addresses ?? [])
    .some(({ internal, mac }) => !internal && cards.has(mac.toUpperCase()))
}
