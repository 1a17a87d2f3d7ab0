import { spawn } from 'node:child_process'
import { createHash } from 'node:crypto'
import { createServer, type Server as NetServer } from 'node:net'
import ssh2, { type AuthContext, type Connection, type ServerChannel } from 'ssh2'
import { listen } from '../protocol/ports.ts'
import { isUp, isServiceRunning, type Node } from '../world/node.ts'
import type { World } from '../world/world.ts'
import { generateSshKeyPair } from './keys.ts'
import { NodeRootDirectory } from './root-directory.ts'

interface Given {
  readonly world: () => World
  readonly name: string
  readonly control: string
  /** The source of the dispatcher. */
  readonly dispatcher: string
}

/**
 * The SSH port of a node. It accepts root with any key until SSH access is removed, and each session runs the real
 * dispatcher and nothing else.
 */
export class SshPort {
  readonly name: string
  /** Whether a command is running. */
  isRunning = false
  readonly #given: Given
  readonly #connections = new Set<Connection>()
  #key = generateSshKeyPair()
  #listener: NetServer | undefined
  #server = this.#makeServer()
  #folder: NodeRootDirectory | undefined
  #port = 0
  /** Commands run one after the other, because they share the files. */
  #last: Promise<void> = Promise.resolve()

  constructor(given: Given) {
    this.#given = given
    this.name = given.name
  }

  get port(): number {
    return this.#port
  }

  get fingerprint(): string {
    const key = Buffer.from(this.#key.public.split(' ')[1] ?? '', 'base64')
    return `SHA256:${createHash('sha256').update(key).digest('base64').replace(/=+$/, '')}`
  }

  /** Opens or closes the port according to the node's state. Its number stays the same. */
  async follow(): Promise<void> {
    const node = this.#node()
    const answers = node !== undefined && isUp(node) && !node.cutOff && isServiceRunning(node, 'sshd')
    if (!answers) this.#shut()
    else if (!this.#listener) await this.#open()
  }

  /** Creates a new key, as a new installation of the node does. */
  async renewKey(): Promise<void> {
    this.#key = generateSshKeyPair()
    this.#server = this.#makeServer()
    this.#folder?.remove()
    this.#folder = undefined
    await this.#last
  }

  close(): void {
    this.#shut()
    this.forget()
  }

  /** Discards the files that commands have written, which belong to the previous world. */
  forget(): void {
    this.#folder?.remove()
    this.#folder = undefined
  }

  #node(): Node | undefined {
    return this.#given.world().nodes.get(this.name)
  }

  #shut(): void {
    this.#listener?.close()
    this.#listener = undefined
    for (const connection of this.#connections) connection.end()
    this.#connections.clear()
  }

  async #open(): Promise<void> {
    // Disables Nagle's algorithm, because SSH sends many small messages.
    this.#listener = createServer({ noDelay: true }, (socket) => this.#server.injectSocket(socket))
    this.#port = await listen(this.#listener, this.#port).catch((error: NodeJS.ErrnoException) => {
      // Another simulator took the port while this node was off.
      if (error.code === 'EADDRINUSE' && this.#listener) return listen(this.#listener, 0)
      throw error
    })
  }

  #makeServer(): ssh2.Server {
    return new ssh2.Server({ hostKeys: [this.#key.private] }, (connection) => this.#serve(connection))
  }

  #serve(connection: Connection): void {
    this.#connections.add(connection)
    connection.on('close', () => this.#connections.delete(connection))
    connection.on('error', () => connection.end())
    connection.on('authentication', (context) =>
      this.#node()?.acceptsStewardKey ? authenticate(context) : context.reject(['publickey']),
    )
    connection.on('session', (accept) => {
      const session = accept()
      session.on('exec', (take, _reject, { command }) => this.#queue(take(), command))
      session.on('shell', (take) => this.#queue(take(), ''))
      // sshd starts the forced command for a subsystem, too.
      session.on('subsystem', (take, _reject, { name }) => this.#queue(take(), name))
    })
  }

  #queue(channel: ServerChannel, command: string): void {
    this.#last = this.#last.then(() => this.#run(channel, command)).catch(() => channel.close())
  }

  async #run(channel: ServerChannel, command: string): Promise<void> {
    const world = this.#given.world()
    const node = this.#node()
    if (!node) {
      channel.close()
      return
    }
    const { control, dispatcher } = this.#given
    this.#folder ??= new NodeRootDirectory({ node: this.name, control, text: dispatcher, hostKey: this.#key.public })
    const folder = this.#folder
    folder.fill(world, node)
    this.isRunning = true
    const status = await dispatch(channel, folder.dispatcher, command).finally(() => (this.isRunning = false))
    await folder.takeOver(world, node)
    channel.exit(status)
    channel.end()
  }
}

/** Accepts any key that comes with a signature. A query whether a key would be accepted always gets a yes. */
function authenticate(context: AuthContext): void {
  if (context.method !== 'publickey' || context.username !== 'root') return context.reject(['publickey'])
  if (!context.signature || !context.blob) return context.accept()
  const key = ssh2.utils.parseKey(context.key.data)
  const holds = !(key instanceof Error) && key.verify(context.blob, context.signature, context.hashAlgo) === true
  if (holds) context.accept()
  else context.reject(['publickey'])
}

function dispatch(channel: ServerChannel, script: string, command: string): Promise<number> {
  return new Promise((resolve) => {
    const child = spawn('/bin/sh', [script], { env: { SSH_ORIGINAL_COMMAND: command } })
    channel.pipe(child.stdin)
    child.stdin.on('error', () => {})
    child.stdout.on('data', (chunk: Buffer) => channel.write(chunk))
    child.stderr.on('data', (chunk: Buffer) => channel.stderr.write(chunk))
    channel.on('close', () => child.kill())
    child.on('error', () => resolve(255))
    child.on('close', (status) => resolve(status ?? 255))
  })
}
