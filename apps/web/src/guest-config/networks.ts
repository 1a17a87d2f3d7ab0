import type { GuestKind } from '@steward/contracts'
import { isPveTrue, parseNetworks, parseProperty } from '@steward/pve-format'

export type Network = {
  slot: string
  /** The interface name inside the guest; only known for containers. */
  name: string | null
  model: string | null
  mac: string | null
  bridge: string | null
  vlan: string | null
  firewall: boolean
  linkDown: boolean
  /** The rate limit in MB/s, as PVE stores it. */
  rate: string | null
  mtu: string | null
  /** A container's own settings, or cloud-init's: "10.0.0.5/24", "dhcp". */
  addresses: readonly string[]
  raw: string
}

export function readNetworks(config: Readonly<Record<string, string>>, kind: GuestKind): Network[] {
  return parseNetworks(config).map(({ key, model, mac, bridge, options }) => {
    const cloud = kind === 'qemu' ? parseProperty(config[key.replace('net', 'ipconfig')] ?? '').options : options
    return {
      slot: key,
      name: kind === 'lxc' ? (options['name'] ?? null) : null,
      model: model ?? (kind === 'lxc' ? 'veth' : null),
      mac,
      bridge,
      vlan: options['tag'] ?? null,
      firewall: isPveTrue(options['firewall']),
      linkDown: isPveTrue(options['link_down']),
      rate: options['rate'] ?? null,
      mtu: options['mtu'] ?? null,
      addresses: [cloud['ip'] ?? '', cloud['ip6'] ?? ''].filter((address) => address !== ''),
      raw: `${key}: ${config[key] ?? ''}`,
    }
  })
}
