import { isHostAddress, isPrivateAddress, parseCidr } from '../addresses.ts'
import { parseProperty } from '../property.ts'
import type { GuestInterface } from '../replies.ts'
import type { ConfigValues } from './config.ts'
import { parseDisks } from './disks.ts'
import { isNetworkKey, parseNetwork } from './networks.ts'

/** The IPv4 address that PVE assigns to a guest: to a container directly, to a VM by cloud-init. */
export function staticIpv4Of(values: ConfigValues): string | null {
  const line = 'rootfs' in values ? values['net0'] : hasCloudInit(values) ? values['ipconfig0'] : undefined
  const { ip } = parseProperty(line ?? '').options
  return parseCidr(ip) === null ? null : (ip?.split('/')[0] ?? null)
}

/** All addresses that PVE assigns to a guest, in the order of its network cards. IPv4 first. */
export function staticIpsOf(values: ConfigValues): string[] {
  const key = 'rootfs' in values ? /^net\d+$/ : /^ipconfig\d+$/
  const keys = Object.keys(values).filter((candidate) => key.test(candidate))
  if (keys.length === 0 || !('rootfs' in values || hasCloudInit(values))) return []
  const cards = keys
    .toSorted((a, b) => a.length - b.length || (a < b ? -1 : 1))
    .map((candidate) => parseProperty(values[candidate] ?? '').options)
  return [...cards.map(({ ip }) => ip), ...cards.map(({ ip6 }) => ip6)].flatMap(reachable)
}

const hasCloudInit = (values: ConfigValues) => parseDisks(values).some(({ role }) => role === 'cloudinit')

/** Returns the address without its prefix length, or nothing if it is invalid or not reachable from other networks. */
function reachable(text: string | undefined): string[] {
  const address = /^[\da-f.:]+(?=$|[/%])/i.exec(text ?? '')?.[0] ?? ''
  return isHostAddress(address) && !/^(169\.254\.|fe[89ab].:)/i.test(address) ? [address] : []
}

/**
 * Matches guest-internal networks and tunnels. Docker's bridges are `br-` plus an ID, whereas OpenWrt's `br-lan` is a
 * real interface.
 */
const innerDevice =
  /^(lo\d*$|docker|br-[\da-f]{12}|veth|vEthernet \((WSL|Default)|virbr|lx[cd]br|incusbr|hassio|cni|flannel|cali|cilium|kube-|podman|tailscale|wg)/
/** The list is capped, because the guest controls what it reports and the result is sent to every browser. */
const maxAddresses = 8

/**
 * The externally reachable addresses that a container or guest agent reports. Sorted by IPv4 first, then configured
 * network cards, then private addresses, because a router is managed from its LAN side.
 */
export function reachableAgentAddresses(devices: readonly GuestInterface[], config: ConfigValues = {}): string[] {
  const macs = new Set(
    Object.entries(config).flatMap(([key, line]) =>
      isNetworkKey(key) ? (parseNetwork(key, line).mac?.toLowerCase() ?? []) : [],
    ),
  )
  const found = devices.flatMap((device) => {
    const isCard = macs.has((device['hardware-address'] ?? device.hwaddr ?? '').toLowerCase())
    if (!isCard && innerDevice.test(device.name)) return []
    const all = device['ip-addresses']?.map((address) => address['ip-address']) ?? [device.inet, device.inet6]
    return all.flatMap(reachable).map((address) => ({
      address,
      rank: (address.includes(':') ? 4 : 0) + (isCard ? 0 : 2) + (isPrivateAddress(address) ? 0 : 1),
    }))
  })
  return [...new Set(found.toSorted((a, b) => a.rank - b.rank).map(({ address }) => address))].slice(0, maxAddresses)
}
