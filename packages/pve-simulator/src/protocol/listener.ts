import { createServer, type Server } from 'node:https'
import type { IncomingMessage, ServerResponse } from 'node:http'
import type { Socket } from 'node:net'
import type { Duplex } from 'node:stream'
import { gzipSync } from 'node:zlib'
import { WebSocketServer } from 'ws'
import { wakeOnLan } from '../cluster/boot.ts'
import { worldSeenBy } from '../cluster/standalone.ts'
import type { FaultInjector } from '../control/fault-injector.ts'
import type { RequestLog } from '../control/request-log.ts'
import { serveVncScreen } from '../screen/rfb.ts'
import { serveTerminal } from '../screen/termproxy.ts'
import { claimConsole } from '../screen/waiting-consoles.ts'
import type { Certificate } from '../world/certificates.ts'
import { isUp, isServiceRunning, type Node } from '../world/node.ts'
import type { World } from '../world/world.ts'
import { handleRequest, type ApiResponse } from './pipeline.ts'
import { listen } from './ports.ts'
import { openWakePort } from './wake-port.ts'

export interface CallEnvironment {
  readonly log: RequestLog
  readonly disturbances: FaultInjector
}

/**
 * The HTTPS port of a node. It opens and closes with the node's power and daemons, and uses a renewed certificate for
 * new connections.
 */
export class NodeHttpsListener {
  readonly name: string
  #port: number
  #world: World
  #server: Server | undefined
  #wakePort: ReturnType<typeof openWakePort> | undefined
  readonly #sockets = new Set<Socket>()
  /** Connections with an open request. */
  readonly #waiting = new Set<Socket>()
  readonly #around: CallEnvironment
  #certificate: Certificate
  readonly #consoles = new WebSocketServer({ noServer: true })

  constructor(given: { world: World; name: string; port: number; certificate: Certificate; around: CallEnvironment }) {
    this.#world = given.world
    this.name = given.name
    this.#port = given.port
    this.#certificate = given.certificate
    this.#around = given.around
  }

  /** 0 until the system has chosen a port. */
  get port(): number {
    return this.#port
  }

  get isOpen(): boolean {
    return this.#server !== undefined
  }

  get fingerprint(): string {
    return this.#certificate.fingerprint
  }

  get world(): World {
    return this.#world
  }

  async open(): Promise<void> {
    if (this.#server) return
    this.#closeWakePort()
    const server = createServer(
      {
        key: this.#certificate.key,
        cert: this.#certificate.cert,
        // The same curves that pveproxy negotiates, unless OpenSSL is configured otherwise, as it is for tests.
        ...(!process.env['OPENSSL_CONF'] && { ecdhCurve: 'X25519MLKEM768:X25519:P-256:P-384:P-521' }),
        keepAliveTimeout: 60_000,
        requestTimeout: 0,
      },
      (request, response) => void this.#serve(request, response),
    )
    server.on('upgrade', (request, socket, head) => void this.#upgrade(request, socket, head))
    server.on('connection', (socket: Socket) => {
      this.#sockets.add(socket)
      socket.on('close', () => this.#sockets.delete(socket))
    })
    this.#server = server
    this.#port = await listen(server, this.#port)
  }

  close(): void {
    this.#server?.close()
    this.#server = undefined
    for (const socket of this.#sockets) socket.destroy()
    this.#sockets.clear()
    this.#closeWakePort()
  }

  #closeWakePort(): void {
    this.#wakePort?.close()
    this.#wakePort = undefined
  }

  /**
   * Hands this listener to the same node in a new world, and closes connections with open requests. Returns false if
   * the node differs.
   */
  enter(world: World, name: string, { fingerprint }: Certificate): boolean {
    if (!this.#server || name !== this.name || fingerprint !== this.fingerprint) return false
    for (const socket of this.#waiting) socket.destroy()
    this.#world = world
    return true
  }

  /** Opens or closes the port according to the node's state. */
  async follow(node: Node): Promise<void> {
    const shouldAnswer =
      node.power === 'on' && !node.cutOff && node.apiOpen && (node.hung || isServiceRunning(node, 'pveproxy'))
    if (shouldAnswer) return this.open()
    if (node.power === 'off' && this.#wakePort) return
    this.close()
    const mac = node.description.wakeOnLan
    if (mac && node.power === 'off') this.#wakePort = openWakePort(this.#port, mac, () => wakeOnLan(this.#world, node))
  }

  renew(certificate: Certificate): void {
    this.#certificate = certificate
    this.#server?.setSecureContext({ key: certificate.key, cert: certificate.cert })
    // pveproxy is restarted: connections end after their current answer, and new ones get the new certificate.
    this.#server?.closeIdleConnections()
    for (const socket of this.#sockets) socket.destroy()
  }

  /**
   * Upgrades a request to a console websocket: the call checks the ticket, and the console waiting at the port provides
   * the screen.
   */
  async #upgrade(request: IncomingMessage, socket: Duplex, head: Buffer): Promise<void> {
    const node = this.#world.nodes.get(this.name)
    if (!node || node.hung || node.frozen.has('pveproxy')) return
    const result = await handleRequest(worldSeenBy(this.#world, node), node, request)
    const port = new URL(request.url ?? '', 'https://node').searchParams.get('port')
    const offer = result.status === 200 ? claimConsole(worldSeenBy(this.#world, node), Number(port)) : undefined
    if (!offer) return void socket.end(`HTTP/1.1 ${result.status === 200 ? 500 : result.status} refused\r\n\r\n`)
    const { screen, ticket } = offer
    this.#consoles.handleUpgrade(request, socket, head, (console) =>
      screen.terminal
        ? serveTerminal(console, { ...screen.terminal, ticket, isOn: screen.isOn })
        : serveVncScreen(console, screen),
    )
  }

  async #serve(request: IncomingMessage, response: ServerResponse): Promise<void> {
    this.#waiting.add(request.socket)
    response.on('close', () => this.#waiting.delete(request.socket))
    const node = this.#world.nodes.get(this.name)
    if (!node) return
    // Requests that arrived while the process was stopped are answered when it continues.
    while (node.hung || node.frozen.has('pveproxy')) await this.#world.scheduler.sleep(0.2)
    if (response.destroyed || !isUp(node)) return
    const at = this.#world.now()
    const path = request.url ?? ''
    const latencyMs = this.#around.disturbances.latencyMs(this.name, path)
    if (latencyMs > 0) await this.#world.scheduler.delay(latencyMs)
    if (this.#around.disturbances.spoil(this.name, path, response)) return
    if (/^\/(?:pve2|novnc|xtermjs)?\/?(?:\?.*)?$/.test(path)) return page(response)
    const result = await handleRequest(worldSeenBy(this.#world, node), node, request)
    this.#around.log.add({
      at,
      node: this.name,
      method: request.method ?? '',
      path,
      auth: result.authid,
      status: result.status,
      key: result.key,
    })
    send(request, response, result)
  }
}

function page(response: ServerResponse): void {
  response.writeHead(200, { Server: 'pve-api-daemon/3.0', 'Content-Type': 'text/html; charset=utf-8' })
  response.end('<!doctype html><title>Simulated Proxmox VE</title><p>This is a simulator; its API is under /api2/json.')
}

/** An error closes the connection. The status line may contain any text, so it is written as raw bytes. */
function send(request: IncomingMessage, response: ServerResponse, result: ApiResponse): void {
  const headers: Record<string, string | number> = { Server: 'pve-api-daemon/3.0' }
  headers['Cache-Control'] = 'max-age=0'
  headers.Pragma = 'no-cache'
  headers.Connection = result.status >= 400 ? 'close' : 'Keep-Alive'
  if (result.download) {
    response.writeHead(200, { ...headers, Connection: 'close', 'Content-Type': 'application/octet-stream' })
    response.end(result.download)
    return
  }
  let body: Buffer | undefined
  if (result.body !== undefined) {
    body = Buffer.from(result.body)
    headers['Content-Type'] = result.contentType ?? 'application/json;charset=UTF-8'
    // The journal is piped through gzip, whatever the client accepts (API2/Nodes.pm).
    const isJournal = result.status === 200 && /\/nodes\/[^/]+\/journal(\?|$)/.test(request.url ?? '')
    if (isJournal || (body.length > 1024 && /\bgzip\b/.test(String(request.headers['accept-encoding'] ?? '')))) {
      body = gzipSync(body, { level: 1 })
      headers['Content-Encoding'] = 'gzip'
    }
  }
  headers['Content-Length'] = body?.length ?? 0
  const reason = Buffer.from(result.reason)
    .toString('latin1')
    .replace(/[^\t\x20-\x7e\x80-\xff]/g, '')
  response.writeHead(result.status, reason, headers)
  response.end(body)
}
