import { createServer, type Server } from 'node:net'
import { listen as listenOnReservedPort } from '../../../../packages/pve-simulator/src/protocol/ports.ts'

/** Opens a server on a free port of this machine, and returns the port. */
export async function listenOnFreePort(server: Server): Promise<number> {
  await new Promise<void>((done) => server.listen(0, '127.0.0.1', done))
  const address = server.address()
  if (typeof address !== 'object' || address === null) throw new Error('the server has no port')
  return address.port
}

/** A port on which nothing listens, and which no other test or outgoing connection takes. */
export async function freePort(): Promise<number> {
  const server = createServer()
  const port = await listenOnReservedPort(server, 0)
  await new Promise((done) => server.close(done))
  return port
}
