import type { LocalizedText, PlannedGuest } from '@steward/contracts'
import { isSettingEnabled, type ConfigValues } from '@steward/pve-format'
import { networkFaultsOf, type NetworkFault, type Topology, type TopologyGuest } from '@steward/verdicts/dependencies'
import { describeNetworkFault } from './network/setting-faults.ts'

export type PlannedNetworkFault = { id: NetworkFault['id']; title: LocalizedText; detail: LocalizedText }

/** The faults of its network that a guest would have after a change, and does not have before it. */
export function forecastNetworkFaults(
  { vmid, kind, node, before, after }: PlannedGuest,
  topology: Topology,
): PlannedNetworkFault[] {
  if (isSettingEnabled(after, 'template')) return []
  const guestWith = (config: ConfigValues, on: string): TopologyGuest => ({
    vmid,
    kind,
    config,
    node: on,
    name: String(vmid),
    isHidden: false,
    isStopped: false,
    state: 'ok',
    addresses: [],
  })
  const presentNode = topology.guests.find((other) => other.vmid === vmid)?.node ?? node
  const known = before ? networkFaultsOf(guestWith(before, presentNode), topology) : []
  const guest = guestWith(after, node)
  return networkFaultsOf(guest, topology)
    .filter(({ id, card }) => !known.some((fault) => fault.id === id && fault.card.key === card.key))
    .map((fault) => {
      const { title, detail } = describeNetworkFault(fault, { guest, topology })
      return { id: fault.id, title, detail }
    })
}
