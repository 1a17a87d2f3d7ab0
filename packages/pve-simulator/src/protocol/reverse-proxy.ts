import { once } from 'node:events'
import { pipeline } from 'node:stream'
import { connect, createServer, type Server, type TLSSocket } from 'node:tls'
import type { Certificate } from '../world/certificates.ts'

/**
 * A load balancer in front of the nodes, with a certificate of its own. It gives each connection to the next node that
 * is up. Its port is any free one, because 443 would need root.
 */
export class ReverseProxy {
  readonly fingerprint: string
  readonly #server: Server
  readonly #clients = new Set<TLSSocket>()
  #turn = 0

  constructor({ key, cert, fingerprint }: Certificate, portsOfNodes: () => readonly number[]) {
    this.fingerprint = fingerprint
    this.#server = createServer({ key, cert, noDelay: true }, (client) => this.#forward(client, portsOfNodes()))
  }

  get port(): number {
    const address = this.#server.address()
    return typeof address === 'object' && address !== null ? address.port : 0
  }

  async open(): Promise<void> {
    await once(this.#server.listen(0, '127.0.0.1'), 'listening')
  }

  close(): void {
    this.#server.close()
    for (const client of this.#clients) client.destroy()
  }

  #forward(client: TLSSocket, ports: readonly number[]): void {
    const port = ports[this.#turn % ports.length]
    this.#turn += 1
    if (port === undefined) return void client.destroy()
    // Verification is not needed, because the ports belong to this process.
    const node = connect({ host: '127.0.0.1', port, rejectUnauthorized: false }).setNoDelay()
    this.#clients.add(client)
    pipeline(client, node, client, () => {
      this.#clients.delete(client)
      node.destroy()
    })
  }
}
