import type { RuleInput, NetworkInterface, InputReading, NodeNetwork } from '../engine/rule-input.ts'
import type { GuestWithConfig } from './inspected-guests.ts'

type Interfaces = { part: InputReading<NodeNetwork>; find(name: string): NetworkInterface | undefined }

/**
 * The interfaces of a guest's node, if the list can be trusted for this guest. PVE's list includes pending changes, and
 * omits bridges from included files; a running guest proves that its bridges exist.
 */
export function nodeInterfacesForGuest(
  item: GuestWithConfig,
  { nodeNetwork }: Pick<RuleInput, 'nodeNetwork'>,
): Interfaces | null {
  if (item.guest.state !== 'stopped') return null
  const part = nodeNetwork.read.get(item.guest.node)
  if (!part || part.value.interfaces.length === 0 || (part.value.changes ?? '') !== '') return null
  return { part, find: (name) => part.value.interfaces.find((row) => row.iface === name) }
}
