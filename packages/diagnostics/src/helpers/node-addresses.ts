import { isIpAddress, normalizeAddress, parseNodeInterface } from '@steward/pve-format'
import type { NodeNetwork, PveConfigNode } from '../engine/rule-input.ts'

/** Host names are skipped, because only the nodes can resolve them. */
export const corosyncAddressesOf = (member: PveConfigNode): string[] =>
  Object.entries(member).flatMap(([key, value]) =>
    /^ring\d_addr$/.test(key) && typeof value === 'string' && isIpAddress(value) ? [value] : [],
  )

/** A node's configured addresses; null if the list may be incomplete, because DHCP is used or changes are pending. */
export function ownAddresses({ interfaces, changes }: NodeNetwork): Set<string | null> | null {
  const all = interfaces.map(parseNodeInterface)
  if (changes || all.some(({ automatic, automatic6 }) => automatic || automatic6)) return null
  const cidrs = all.flatMap(({ settings }) => [settings['cidr'] ?? [], settings['cidr6'] ?? []].flat())
  return new Set(cidrs.map((cidr) => normalizeAddress(cidr.split('/')[0] ?? '')))
}
