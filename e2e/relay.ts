import { once } from 'node:events'
import { connect, createServer } from 'node:net'
import { pipeline } from 'node:stream'

let target: URL | undefined
const relay = createServer({ noDelay: true }, (client) => {
  const server = connect({ host: target?.hostname, port: Number(target?.port), noDelay: true })
  // The browser sees a failure of either side as a closed connection.
  pipeline(client, server, client, () => {})
}).unref()

/**
 * Forwards this worker's own port to a server, and returns the URL with that port. Each test has a new server, but a
 * browser reuses compiled code only for the same URL.
 */
export async function relayTo(url: string): Promise<string> {
  target = new URL(url)
  if (!relay.listening) await once(relay.listen(0, '127.0.0.1'), 'listening')
  const address = relay.address()
  if (address === null || typeof address === 'string') throw new Error('The relay has no port')
  return `${target.protocol}//127.0.0.1:${address.port}`
}
