import { certificateOfReinstalled, hasOwnAuthority } from './cluster/reinstall.ts'
import { worldSeenBy } from './cluster/standalone.ts'
import { FaultInjector } from './control/fault-injector.ts'
import { RequestLog } from './control/request-log.ts'
import { type SimulatorOptions } from './options.ts'
import { UsageError } from './usage-error.ts'
import { readFileSync } from 'node:fs'
import { startHa } from './cluster/ha-manager.ts'
import { NodeHttpsListener } from './protocol/listener.ts'
import { ReverseProxy } from './protocol/reverse-proxy.ts'
import { scenarioPveVersions, scenarios } from './scenarios/index.ts'
import { SshPort } from './shell/ssh-port.ts'
import { accountNotes, demoPassword, demoRecoveryCodes, demoTotpSecret, readingToken } from './world/accounts.ts'
import { startBackgroundActivity, defaultBackgroundActivity } from './world/background-activity.ts'
import { startJobScheduler } from './world/job-scheduler.ts'
import { buildWorld } from './world/build.ts'
import { certificateFor } from './world/certificates.ts'
import type { PveVersion, WorldDescription } from './world/description.ts'
import type { Node } from './world/node.ts'
import { pveVersions } from './world/pve-versions.ts'
import type { World } from './world/world.ts'
import type { LoadedWorld } from './world/world-file.ts'

/** Jobs that are due earlier start late, so that a world begins in the same way at any time of day. */
const undisturbedSec = 45 * 60

export interface SimulatorInfo {
  readonly ready: true
  readonly control: string
  readonly scenario: string
  readonly pve: PveVersion
  /** False if the nodes do not know each other. */
  readonly isCluster: boolean
  readonly withPast: boolean
  readonly nodes: readonly {
    name: string
    host: string
    port: number
    fingerprint: string
    sshPort: number | null
  }[]
  /** The only address that clients use, if the nodes are behind a reverse proxy. */
  readonly proxy: { host: string; port: number; fingerprint: string } | null
  readonly accounts: readonly object[]
  readonly readingToken: string
}

export interface ScenarioChange {
  readonly speed?: number | undefined
  /** Null returns to the version that a new simulator would have. By default, the last one that was named stays. */
  readonly pve?: PveVersion | null | undefined
  readonly description?: WorldDescription | undefined
  readonly quiet?: boolean
  /** Where the new world's clock is held, or null to let it run. By default, a held clock stays where it is. */
  readonly heldAt?: number | null | undefined
}

/** The simulated world and its ports. */
export class Simulator {
  readonly log = new RequestLog()
  readonly disturbances = new FaultInjector()
  control = ''
  /** The programs of shell commands that wait for something in the world. */
  waitingPrograms = 0
  #world: World
  #listeners: NodeHttpsListener[] = []
  #proxy: ReverseProxy | null = null
  readonly #sshPorts = new Map<string, SshPort>()
  readonly #dispatcher: string | undefined
  #isHeld = false
  /** Changes of ports and certificates that are still under way. */
  readonly #changes = new Set<Promise<void>>()
  #speed: number
  #pve: PveVersion
  readonly #firstPort: number
  readonly #guests: number | undefined
  readonly withPast: boolean
  readonly #given: LoadedWorld | undefined

  constructor(options: SimulatorOptions) {
    this.#speed = options.speed
    this.#pve = options.pve
    this.#firstPort = options.port
    this.#guests = options.guests
    this.withPast = options.withPast ?? false
    this.#given = options.given
    this.#dispatcher = options.dispatcher === undefined ? undefined : readFileSync(options.dispatcher, 'utf8')
    this.#world = this.#build(options.scenario, { quiet: options.quiet ?? false, heldAt: options.heldAt })
  }

  get world(): World {
    return this.#world
  }

  /**
   * The names of the available scenarios. A world from a file comes first, because its user will want to return to it.
   */
  get scenarios(): string[] {
    return [...(this.#given ? [this.#given.name] : []), ...Object.keys(scenarios)]
  }

  async start(): Promise<SimulatorInfo> {
    await this.#listen([])
    return this.ready()
  }

  /** Replaces the world. Ports are reused, and connections to a node that exists in both worlds stay open. */
  async change(name: string, more: ScenarioChange = {}): Promise<SimulatorInfo> {
    this.#speed = more.speed ?? this.#speed
    if (more.pve !== undefined) this.#pve = more.pve ?? pveVersions[0]
    const before = this.#world
    this.#world = this.#build(name, more)
    before.onNodeChange = () => {}
    before.scheduler.stop()
    this.disturbances.clear()
    for (const port of this.#sshPorts.values()) port.forget()
    const known = this.#listeners
    for (const gone of known.slice(this.#world.nodes.size)) gone.close()
    await this.#track(this.#listen(known))
    return this.ready()
  }

  #track(change: Promise<void>): Promise<void> {
    this.#changes.add(change)
    return change.finally(() => this.#changes.delete(change))
  }

  /** Resolves when the nodes' ports and certificates match the world. */
  async settled(): Promise<void> {
    await Promise.allSettled(this.#changes)
  }

  /** Whether work is in progress that ends without the clock being advanced any further. */
  isBusy(): boolean {
    const commands = [...this.#sshPorts.values()].filter(({ isRunning }) => isRunning).length
    return this.#changes.size > 0 || this.#world.scheduler.ahead() > 0 || commands > this.waitingPrograms
  }

  ready(): SimulatorInfo {
    return {
      ready: true,
      control: this.control,
      scenario: this.#world.scenario,
      pve: this.#world.pve,
      withPast: this.withPast,
      isCluster: this.#world.cluster !== undefined,
      nodes: this.#listeners.map(({ name, port, fingerprint }) => ({
        name,
        host: '127.0.0.1',
        port,
        fingerprint,
        sshPort: this.#sshPorts.get(name)?.port ?? null,
      })),
      proxy: this.#proxy && { host: '127.0.0.1', port: this.#proxy.port, fingerprint: this.#proxy.fingerprint },
      accounts: Object.entries(accountNotes).map(([username, note]) => ({
        username,
        password: demoPassword,
        note,
        ...(username === 'otto@pve'
          ? {
              totpSecret: demoTotpSecret,
              recoveryCodes: demoRecoveryCodes,
            }
          : {}),
      })),
      readingToken: `${readingToken.id}=${readingToken.value}`,
    }
  }

  stop(): void {
    this.#world.scheduler.stop()
    this.#proxy?.close()
    for (const listener of this.#listeners) listener.close()
    for (const port of this.#sshPorts.values()) port.close()
  }

  /** Gives a node a new SSH host key, as a reinstallation would. */
  async renewSshKey(name: string): Promise<void> {
    const port = this.#sshPorts.get(name)
    if (!port) throw new UsageError(`Node "${name}" has no SSH port.`)
    await port.renewKey()
  }

  #build(name: string, { description: sent, quiet = false, pve: wanted, heldAt }: ScenarioChange = {}): World {
    const file = sent === undefined && this.#given?.name === name ? this.#given : undefined
    const pve = wanted ?? file?.pve ?? scenarioPveVersions.get(name) ?? this.#pve
    const description =
      sent ?? file?.description ?? scenarios[name]?.({ pve, guests: this.#guests, withPast: this.withPast })
    if (!description) throw new UsageError(`There is no scenario "${name}".`)
    const beginsAt = heldAt === undefined && this.#isHeld ? this.#world.now() : (heldAt ?? null)
    this.#isHeld = beginsAt !== null
    const world = buildWorld(
      { ...(beginsAt !== null && { beginsAt }), ...description },
      { scenario: name, pve, speed: this.#speed },
    )
    world.proxyName = description.proxy
    startHa(world)
    if (!quiet) startJobScheduler(world, { afterSec: undisturbedSec })
    if (!quiet) startBackgroundActivity(world, description.life ?? (file ? defaultBackgroundActivity(description) : []))
    return world
  }

  async #listen(known: readonly NodeHttpsListener[]): Promise<void> {
    const world = this.#world
    const listeners: NodeHttpsListener[] = []
    for (const [index, node] of [...world.nodes.values()].entries()) {
      listeners.push(await this.#openNode(world, node, { known: known[index], index }))
    }
    this.#listeners = listeners
    await this.#openProxy(world)
    for (const node of world.nodes.values()) this.#addSshPort(node.name)
    for (const port of this.#sshPorts.values()) await port.follow()
    world.sshServerOf = (name) => this.#sshPorts.get(name)
    world.onNodeChange = (node) => void this.#track(this.#follow(world, node))
    for (const node of world.nodes.values()) await this.#follow(world, node)
  }

  async #openProxy({ scenario, proxyName }: World): Promise<void> {
    this.#proxy?.close()
    this.#proxy = null
    if (proxyName === undefined) return
    const open = () => this.#listeners.flatMap(({ isOpen, port }) => (isOpen ? [port] : []))
    this.#proxy = new ReverseProxy(await certificateFor(scenario, proxyName, 0, 90), open)
    await this.#proxy.open()
  }

  #addSshPort(name: string): void {
    if (this.#dispatcher === undefined || this.#sshPorts.has(name)) return
    const { control } = this
    this.#sshPorts.set(name, new SshPort({ name, control, dispatcher: this.#dispatcher, world: () => this.#world }))
  }

  async #openNode(
    world: World,
    node: Node,
    { known, index }: { known: NodeHttpsListener | undefined; index: number },
  ): Promise<NodeHttpsListener> {
    const certificate = await certificateFor(world.scenario, node.name, node.certificateSerial, certificateDaysOf(node))
    world.fingerprints.set(node.name, certificate.fingerprint)
    world.certificates.set(node.name, certificate.cert)
    if (known?.enter(world, node.name, certificate)) return known
    known?.close()
    const port = known?.port ?? (this.#firstPort === 0 ? 0 : this.#firstPort + index)
    const around = { log: this.log, disturbances: this.disturbances }
    const listener = new NodeHttpsListener({ world, name: node.name, port, certificate, around })
    try {
      await listener.open()
      return listener
    } catch (error) {
      const isTaken = error instanceof Error && 'code' in error && error.code === 'EADDRINUSE'
      // Another program took the port while this node was off.
      if (isTaken && known && this.#firstPort === 0) return this.#openNode(world, node, { known: undefined, index })
      if (isTaken)
        throw new UsageError(
          `Port ${port} for node ${node.name} is taken. Choose another --port, or none for free ones.`,
        )
      throw error
    }
  }

  async #follow(world: World, node: Node): Promise<void> {
    const listener = this.#listeners.find((candidate) => candidate.name === node.name)
    if (!listener || world !== this.#world) return
    const days = certificateDaysOf(node)
    const certificate = await (hasOwnAuthority(world, node)
      ? certificateOfReinstalled(world, node)
      : certificateFor(world.scenario, node.name, node.certificateSerial, days))
    // The world may have been replaced meanwhile, and the new one's listeners now own these ports.
    if (world !== this.#world) return
    if (certificate.fingerprint !== listener.fingerprint) {
      // The cluster keeps the certificate of the old installation.
      worldSeenBy(world, node).fingerprints.set(node.name, certificate.fingerprint)
      worldSeenBy(world, node).certificates.set(node.name, certificate.cert)
      listener.renew(certificate)
    }
    await listener.follow(node)
    await this.#sshPorts.get(node.name)?.follow()
  }
}

/** A renewed certificate lasts longer than the one that it replaces. */
function certificateDaysOf({ description, certificateSerial }: Node): number {
  return (description.certificateDays ?? 700) + 60 * certificateSerial
}
