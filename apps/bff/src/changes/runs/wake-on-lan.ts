import { createSocket } from 'node:dgram'
import { once } from 'node:events'
import { isIPv4 } from 'node:net'
import { networkInterfaces, type NetworkInterfaceInfo } from 'node:os'

type Destination = { host: string; port: number }
type Network = Pick<NetworkInterfaceInfo, 'address' | 'netmask' | 'internal'>

/** The port that PVE uses too. A card recognises the packet on any port. */
const discardPort = 9

const magicPacket = (mac: string): Buffer => Buffer.from('ff'.repeat(6) + mac.replaceAll(':', '').repeat(16), 'hex')

const bytesOf = (address: string): number[] => address.split('.').map(Number)

function broadcastOf(address: string, netmask: string): string {
  const mask = bytesOf(netmask)
  return bytesOf(address)
    .map((byte, at) => byte | (~(mask[at] ?? 0) & 0xff))
    .join('.')
}

/**
 * Where a node's packet goes: to the broadcast address of the subnet that Steward shares with it, and to its own address,
 * which works through a router that still knows the MAC address.
 */
export function wakeDestinationsOf(node: Destination, networks: readonly Network[]): Destination[] {
  const broadcasts = networks
    .filter(({ address, internal }) => !internal && isIPv4(address) && isIPv4(node.host))
    .flatMap(({ address, netmask }) => {
      const host = broadcastOf(address, netmask)
      return host === broadcastOf(node.host, netmask) ? { host, port: discardPort } : []
    })
  return [...broadcasts, { host: node.host, port: node.port }]
}

/** Sends Wake-on-LAN packets while no node is on to do it. Nothing confirms that one has arrived. */
export async function wakeNodes(
  nodes: readonly { name: string; mac: string }[],
  endpoints: readonly (Destination & { node: string | null })[],
): Promise<void> {
  const networks = Object.values(networkInterfaces()).flatMap((own) => own ?? [])
  const socket = createSocket('udp4')
  try {
    await once(socket.bind(), 'listening')
    socket.setBroadcast(true)
    for (const { name, mac } of nodes) {
      const own = endpoints.filter(({ node }) => node === name)
      // The nodes of a cluster usually share a subnet.
      const places = own.length > 0 ? own : endpoints
      // One destination without a route must not keep the others from their packets.
      for (const { host, port } of places.flatMap((endpoint) => wakeDestinationsOf(endpoint, networks)))
        await new Promise((resolve) => socket.send(magicPacket(mac), port, host, resolve))
    }
  } finally {
    socket.close()
  }
}
