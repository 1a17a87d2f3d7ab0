import type { RuleInput } from '../engine/rule-input.ts'
import { customPartsOf, driveOf, ipConfigsOf } from './cloud-init.ts'
import { type Network, plainAddress } from '@steward/pve-format'
import { remember } from '../engine/memoize.ts'
import { netsOf } from './guest-config.ts'
import type { Inspected } from './inspected-guests.ts'
import { scanContainers, scanVms, some, type Scanned } from './scan-configs.ts'

type Fixed = {
  key: string
  address: string
  /** One notation for each address. */ plain: string
  /** Bridge and VLAN. */ place: string
}
export type StaticAddress = Fixed & { item: Inspected }

function fixed(key: string, ip: string | null | undefined, net: Network | undefined): Fixed[] {
  const plain = ip?.includes('/') ? plainAddress(ip) : null
  if (net === undefined || plain === null) return []
  return [
    { key, plain, address: (ip ?? '').split('/')[0] ?? '', place: `${net.bridge ?? ''} ${net.options['tag'] ?? ''}` },
  ]
}

const ofMachines = scanVms((config) =>
  driveOf(config) === null || customPartsOf(config)['network'] !== undefined
    ? null
    : some(ipConfigsOf(config).flatMap(({ key, ip, ip6, net }) => [ip, ip6].flatMap((one) => fixed(key, one, net)))),
)
const ofContainers = scanContainers((config) =>
  some(netsOf(config).flatMap((net) => ['ip', 'ip6'].flatMap((option) => fixed(net.key, net.options[option], net)))),
)
const spread = remember((all: readonly Scanned<readonly Fixed[]>[]): readonly StaticAddress[] =>
  all.flatMap(({ item, held }) => held.map((one) => ({ ...one, item }))),
)

/** The static addresses that PVE assigns, to VMs by cloud-init and to containers directly, sorted by VMID. */
export const staticAddressesOf = (facts: Pick<RuleInput, 'guests' | 'guestConfigs'>): readonly StaticAddress[] =>
  [...spread(ofMachines(facts)), ...spread(ofContainers(facts))].toSorted(
    (a, b) => a.item.guest.vmid - b.item.guest.vmid,
  )
