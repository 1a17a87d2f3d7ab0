import { createSocket } from 'node:dgram'
import { lookup } from 'node:dns/promises'
import { isIP } from 'node:net'
import { networkInterfaces } from 'node:os'
import { rangeContains } from '@steward/pve-format'

export async function resolveHost(host: string): Promise<string | null> {
  const name = host.replace(/^\[(.*)\]$/, '$1')
  return isIP(name) ? name : ((await lookup(name).catch(() => null))?.address ?? null)
}

/** The address from which this host sends to another. Connecting a UDP socket only asks the kernel, and sends nothing. */
export const routedSourceOf = (target: string): Promise<string | null> =>
  new Promise((resolve) => {
    const socket = createSocket(isIP(target) === 6 ? 'udp6' : 'udp4')
    const end = (address: string | null) => socket.close(() => resolve(address))
    socket.once('error', () => end(null))
    socket.once('connect', () => end(socket.address().address))
    socket.connect(9, target)
  })

/** This host's address in the network of another. No router lies between the two that could translate it. */
export const onLinkSourceOf = (target: string): string | null =>
  Object.values(networkInterfaces())
    .flat()
    .find((own) => own && !own.internal && rangeContains(own.cidr ?? '', target))?.address ?? null
