import type { GuestKind } from '@steward/contracts'
import {
  normalizeAddress,
  type ConfigValues,
  type NetworkInterface,
  type NodeLink,
  type StorageConfig,
} from '@steward/pve-format'
import { addressedCardsOf } from './cards.ts'
import { memoizeByObject } from '../memoize.ts'

export type DependencyState = 'ok' | 'failed' | 'unknown'

export type TopologyGuest = {
  vmid: number
  kind: GuestKind
  node: string
  name: string
  /** The user may not see it, so no result may name it or repeat its settings. */
  isHidden: boolean
  /** `ok`: its system runs. */
  state: DependencyState
  isStopped: boolean
  config: ConfigValues | null
  /** Those that it last reported. */
  addresses: readonly string[]
}

/** null: not known, or hidden from the user. */
export type TopologyNode = {
  state: DependencyState
  interfaces: readonly NetworkInterface[] | null
  nameservers: readonly string[] | null
  links: readonly Pick<NodeLink, 'name' | 'hasCarrier'>[] | null
}

/** What is known about a cluster, as far as guests depend on it. It has no templates. */
export type Topology = {
  guests: readonly TopologyGuest[]
  nodes: ReadonlyMap<string, TopologyNode>
  storages: readonly StorageConfig[]
  /** By `node/storage`. */
  storageStates: ReadonlyMap<string, DependencyState>
}

function indexByAddress(guests: Topology['guests']): Map<string | null, TopologyGuest[]> {
  const index = new Map<string | null, TopologyGuest[]>()
  for (const guest of guests) {
    const configured = addressedCardsOf(guest.config).flatMap(({ ip }) => ip.flatMap(({ cidr }) => cidr ?? []))
    for (const address of new Set([...configured, ...guest.addresses].flatMap((text) => normalizeAddress(text) ?? [])))
      index.set(address, [...(index.get(address) ?? []), guest])
  }
  return index
}

const indexOf = memoizeByObject(indexByAddress)

const hostOf = (name: string): string => name.toLowerCase().replace(/\..*/, '')
const indexOfNames = memoizeByObject((guests: Topology['guests']) => Map.groupBy(guests, ({ name }) => hostOf(name)))

/** The guests whose name is this host name, without its domain. */
export const guestsNamed = (host: string, { guests }: Topology): readonly TopologyGuest[] =>
  indexOfNames(guests).get(hostOf(host)) ?? []

export const guestsAt = (address: string, { guests }: Topology): readonly TopologyGuest[] =>
  indexOf(guests).get(normalizeAddress(address)) ?? []
