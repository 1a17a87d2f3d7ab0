import type { GuestWithoutMetrics } from '@steward/contracts'
import type { NodeDns, NodeNetwork } from '@steward/pve-format'
import { guestVerdict, hasStorageFailed, isStorageActive, reachOf } from '@steward/verdicts'
import type { Topology, TopologyGuest, TopologyNode } from '@steward/verdicts/dependencies'
import {
  isMissingInput,
  type InputReading,
  type KeyedReadings,
  type MissingInput,
  type RuleInputs,
} from '../engine/rule-input.ts'

/** The inputs of `topologyOf` besides `guests`. */
export const topologyInputs = ['guestConfigs', 'nodes', 'nodeNetwork', 'nodeDns', 'storages', 'storageConfig'] as const
export type TopologyInputs = Pick<RuleInputs, 'guests' | (typeof topologyInputs)[number]>

/** What a user may see. `guest` returns the row as it is shown to them. */
export type Visibility = {
  guest(id: string): Pick<GuestWithoutMetrics, 'addresses'> | null
  node(name: string): boolean
}

export const listOf = <Item>(input: InputReading<readonly Item[]> | MissingInput): readonly Item[] =>
  isMissingInput(input) ? [] : input.value

export const readingOf = <Value>(input: KeyedReadings<Value> | MissingInput, key: string): Value | undefined =>
  isMissingInput(input) ? undefined : input.read.get(key)?.value

/** With pending changes, PVE lists the future interfaces instead of those that exist. */
export const nodeSettingsOf = (network: NodeNetwork | undefined, dns?: NodeDns): Omit<TopologyNode, 'state'> => ({
  interfaces: network && !network.changes ? network.interfaces : null,
  nameservers: dns ? [dns.dns1, dns.dns2, dns.dns3].flatMap((address) => address ?? []) : null,
  links: null,
})

/** A guest whose web page is down may still route or resolve names. */
function stateOf(row: GuestWithoutMetrics): TopologyGuest['state'] {
  const { state } = guestVerdict({ ...row, pageCheck: null, brokenByUpdate: false, obstacle: null })
  return state === 'works' ? 'ok' : state === 'down' || state === 'off' ? 'failed' : 'unknown'
}

export const topologyGuestsOf = (
  inputs: Pick<RuleInputs, 'guests' | 'guestConfigs'>,
  visible?: Visibility,
): TopologyGuest[] =>
  listOf(inputs.guests)
    .filter(({ template }) => !template)
    .map((row): TopologyGuest => {
      const shown = visible ? visible.guest(row.id) : row
      return {
        vmid: row.vmid,
        kind: row.kind,
        node: row.node,
        name: row.name ?? row.id,
        isHidden: shown === null,
        state: stateOf(row),
        isStopped: row.state === 'stopped' && row.unknown === null,
        config: readingOf(inputs.guestConfigs, row.id)?.values ?? null,
        addresses: (shown ?? row).addresses.map(({ text }) => text),
      }
    })

export function topologyOf(inputs: TopologyInputs, visible?: Visibility): Topology {
  return {
    guests: topologyGuestsOf(inputs, visible),
    nodes: new Map(
      listOf(inputs.nodes).map(({ name, ...node }): [string, TopologyNode] => [
        name,
        {
          state: reachOf(node).isMember ? 'ok' : node.state === 'offline' ? 'failed' : 'unknown',
          ...(visible?.node(name) === false
            ? nodeSettingsOf(undefined)
            : nodeSettingsOf(readingOf(inputs.nodeNetwork, name), readingOf(inputs.nodeDns, name))),
        },
      ]),
    ),
    storages: listOf(inputs.storageConfig),
    storageStates: new Map(
      listOf(inputs.storages).map((row) => [
        row.id,
        hasStorageFailed(row) ? 'failed' : isStorageActive(row) ? 'ok' : 'unknown',
      ]),
    ),
  }
}
