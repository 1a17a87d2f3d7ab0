import type { BridgeGuests } from '@steward/contracts'
import { parseNetworks } from '@steward/pve-format'
import type { AccessFilter } from '../permissions/visibility.ts'
import type { ClusterPoller } from '../readers/cluster-poller.ts'

type Seen = { poller: Pick<ClusterPoller, 'clusterState' | 'gathered'>; view: { access: Pick<AccessFilter, 'row'> } }

/** The visible guests on each bridge of a node, according to their last known configurations. */
export function guestsByBridge({ poller, view }: Seen, node: string): BridgeGuests {
  // A bridge may have any name, also that of a property that every object has.
  const found = new Map<string, BridgeGuests[string]>()
  const configs = poller.gathered().inputs.guestConfigs.read
  for (const guest of poller.clusterState().guests.values()) {
    const config = guest.node === node && view.access.row.guests(guest) !== null ? configs.get(guest.id) : undefined
    const bridges = new Set(parseNetworks(config?.value.values ?? {}).flatMap(({ bridge }) => bridge ?? []))
    for (const bridge of bridges) found.set(bridge, [...(found.get(bridge) ?? []), { id: guest.id, name: guest.name }])
  }
  return Object.fromEntries(found)
}
