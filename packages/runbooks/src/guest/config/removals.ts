import type { GuestKind } from '@steward/contracts'
import { parseBootOrder, printBootOrder } from '@steward/pve-format'
import type { ConfigNow } from '../../pve-reader.ts'
import { isCdrom } from '../../shared/guest/drive-line.ts'

type Lines = Readonly<Record<string, string | null | undefined>>

/**
 * PVE takes a removed device out of the boot order, and does not put it back with the device (qemu-server:
 * src/PVE/API2/Qemu.pm). The exception is a CD drive, which it appends, whatever order the same call sets.
 */
export function shortenedBootOrder(now: Lines, wanted: Lines): { from: string; to: string | null } | null {
  const from = now['boot'] ?? ''
  const order = parseBootOrder(from) ?? []
  const removed = order.filter((device) => wanted[device] === null)
  if ('boot' in wanted || removed.length === 0 || removed.some((device) => isCdrom(now[device] ?? ''))) return null
  const left = order.filter((device) => !removed.includes(device))
  return { from, to: left.length > 0 ? printBootOrder(left) : null }
}

/**
 * The keys that PVE only removes with `revert`: a container ignores `delete` for a line that has never applied
 * (pve-container: src/PVE/LXC/Config.pm, update_pct_config).
 */
export const keysToRevert = (kind: GuestKind, { values, pending }: ConfigNow): string[] =>
  kind === 'lxc' ? Object.keys(pending).filter((key) => !(key in values)) : []
