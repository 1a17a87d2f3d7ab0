import type { IncomingMessage, ServerResponse } from 'node:http'
import type { Duplex } from 'node:stream'
import { currentAddresses, hasNoNetwork } from '../symptoms/network.ts'
import { isBooted, isRunning } from '../world/guest.ts'
import type { World } from '../world/world.ts'
import { simulateWebResponse } from './web.ts'

/**
 * Whether a request is for the simulated internet, for which the control port acts as an HTTP proxy. Proxy requests
 * contain an absolute URL.
 */
export const isProxyRequest = ({ url }: IncomingMessage): boolean => /^https?:\/\//.test(url ?? '')

export function serveProxyRequest(world: World, request: IncomingMessage, response: ServerResponse): void {
  // Accepts and discards messages to notification services.
  if (request.method === 'POST') return void response.writeHead(200).end('ok')
  const answer = simulateWebResponse(world, request.url ?? '')
  if (answer === 'slow') return
  if (answer === 'broken') return void response.destroy()
  if (answer.start && request.headers.range !== undefined)
    return void response.writeHead(206, { 'Content-Length': answer.start.length }).end(answer.start)
  response.writeHead(answer.status, answer.headers)
  response.end(request.method === 'HEAD' ? '' : answer.body)
}

/** A guest that has booted sends an SSH greeting on port 22. Other addresses do not answer. */
export function serveProxyConnect(world: World, { url = '' }: IncomingMessage, socket: Duplex): void {
  // A client that only tests the port resets the connection.
  socket.on('error', () => socket.destroy())
  const [, address, port] = /^\[?(.+?)\]?:(\d+)$/.exec(url) ?? []
  // Every host in the network that is not a node runs a qnetd, which waits for the client to speak first.
  if (port === '5403' && ![...world.nodes.values()].some(({ ip }) => ip === address))
    return void socket.write('HTTP/1.1 200 Connected\r\n\r\n')
  const owners = [...world.guests.values()].filter(
    (candidate) =>
      isRunning(candidate) &&
      [...candidate.addresses, ...currentAddresses(world, candidate)].includes(address ?? '') &&
      isBooted(candidate, world.now(), world.scheduler.speed),
  )
  const guest = owners.find((owner) => !hasNoNetwork(world, owner) && !owner.faults.vpnRoute)
  if (!guest && owners.length > 0) return void socket.end('HTTP/1.1 504 No answer\r\n\r\n')
  if (port === '8123' && String(guest?.config.description).includes('haos'))
    return void socket.end('HTTP/1.1 200 Connected\r\n\r\n')
  if (!guest || port !== '22') return void socket.end('HTTP/1.1 502 Connection refused\r\n\r\n')
  socket.write('HTTP/1.1 200 Connected\r\n\r\n')
  socket.end('SSH-2.0-OpenSSH_10.0p2 Debian-7\r\n')
}
