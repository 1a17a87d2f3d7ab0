import { Permissions } from '../access/permissions.ts'
import { AccessStore } from '../access/store.ts'
import type { FirewallFile } from '../firewall/file.ts'
import type { Matcher, Webhook } from '../notifications/matcher.ts'
import { serverError } from '../protocol/errors.ts'
import type { Scheduler } from '../sim/scheduler.ts'
import { TaskStore } from '../tasks/store.ts'
import type { VendorFault } from '../vendors/faults.ts'
import type { Ceph } from './ceph.ts'
import type { PublishedImageDescription } from './description-docker.ts'
import type {
  BackupJobDescription,
  MappingsDescription,
  PveVersion,
  ReplicationDescription,
  VnetDescription,
} from './description.ts'
import { isRunning, type Guest } from './guest.ts'
import { isUp, isServiceRunning, type Node } from './node.ts'
import type { Storage } from './storage.ts'

/** A replication job with what the API can change. `syncedAt`: Unix seconds, 0 before its first run. */
export type ReplicationJob = ReplicationDescription & {
  rate?: number
  comment?: string
  remove_job?: 'full' | 'local'
  syncedAt?: number
  isDue?: true
}

interface Qdevice {
  readonly host: string
  connected: boolean
  /** Nodes whose own qdevice daemon is stopped. */
  readonly stoppedOn: Set<string>
}

export interface Cluster {
  readonly name: string
  version: number
  readonly ringnumbers?: boolean | undefined
  qdevice: Qdevice | undefined
  /** The version in /etc/pve/corosync.conf, while corosync runs with a newer local file. */
  sharedVersion?: number | undefined
}

export interface LogEntry {
  readonly uid: number
  readonly time: number
  readonly node: string
  readonly pri: number
  readonly user: string
  readonly tag: string
  readonly pid: number
  readonly msg: string
}

export interface HaService {
  readonly sid: string
  readonly vmid: number
  request: string
  crm: string
  node: string
  comment: string | undefined
  group?: string
  failback?: number
  maxRestart: number | undefined
  maxRelocate: number | undefined
  /** When the current state began, in milliseconds. */
  since: number
  /** The timeout of a stop request. */
  timeout: number | undefined
  target: string | undefined
  /** The local agent's running task for this service. */
  work: string | undefined
  failures: number
  /** The node to which the guest returns after the maintenance. */
  maintenanceNode?: string
  /** Whether the local agent has reported the guest as running. */
  running: boolean
  /** Whether the service was removed from the configuration without the manager having noticed yet. */
  deleted: boolean
}

/** The true state of the simulated cluster. Each node also has its own view of it. */
export class World {
  readonly scenario: string
  readonly pve: PveVersion
  /**
   * The version that the nodes report, if it is older than the simulated one. Such a release does not import disk
   * images.
   */
  older: string | undefined
  /** The world with all nodes. It is another one only for a reinstalled member (cluster/standalone.ts). */
  readonly outer: World
  readonly scheduler: Scheduler
  readonly access: AccessStore
  readonly permissions: Permissions
  readonly tasks: TaskStore
  readonly nodes = new Map<string, Node>()
  readonly guests = new Map<number, Guest>()
  /** The IDs of deleted guests, which the option `next-id` can keep from being used again. */
  readonly formerGuestIds = new Set<number>()
  readonly storages = new Map<string, Storage>()
  readonly services = new Map<string, HaService>()
  readonly fingerprints = new Map<string, string>()
  readonly certificates = new Map<string, string>()
  /** By `datacenter`, `node/NAME` or `guest/VMID`. */
  readonly firewalls = new Map<string, FirewallFile>()
  cluster: Cluster | undefined
  mappings: MappingsDescription = { usb: [], pci: [] }
  vnets: readonly VnetDescription[] = []
  proxyName: string | undefined
  jobs: BackupJobDescription[] = []
  /** `job/node` for each backup job whose last turn on that node failed or was missed. */
  readonly undeliveredJobs = new Set<string>()
  /** Storages that look fine, but refuse new backups. */
  readonly readOnlyStorages = new Set<string>()
  readonly webhooks = new Map<string, Webhook>()
  readonly matchers = new Map<string, Matcher>()
  replications: ReplicationJob[] = []
  haRules: Record<string, string | number>[] = []
  haGroups: Record<string, string | number>[] = []
  haDisarmMode = 'freeze'
  haArmed: 'armed' | 'disarming' | 'disarmed' = 'armed'
  haArmedSince = 0
  /** The time at which an HA manager was last active in milliseconds, and its node. */
  lastMaster: { readonly node: string; readonly at: number } | undefined
  options: Record<string, string> = {}
  /** The network group of each node. Nodes in different groups cannot reach each other. */
  readonly networkGroup = new Map<string, number>()
  readonly log: LogEntry[] = []
  /** The directories in /etc/pve/nodes of nodes that are no longer members. */
  readonly ghosts = new Set<string>()
  /** Nodes whose SSH key was removed from the cluster's list. */
  readonly keysRemoved = new Set<string>()
  /** Locks of the cluster file system that are held, such as `file-user_cfg`. */
  readonly heldLocks = new Set<string>()
  /** How often packages were installed in each guest. Tests count on it, so rollbacks and restores leave it. */
  readonly guestInstallations = new Map<number, number>()
  /** Docker's registries, by reference. */
  readonly registry = new Map<string, PublishedImageDescription>()
  /** Like `migrations` of a guest's Docker, for data that no rollback or restore reaches. */
  readonly migrationsOnShares = new Map<string, readonly string[]>()
  /** Undefined if Ceph is installed on no node. */
  cephCluster: Ceph | undefined
  /** Simulated faults at distributions' hosts, keyed by a substring of the URL. */
  readonly vendorTroubles = new Map<string, VendorFault>()
  /** Images with a new build under the same name. */
  readonly published = new Set<string>()
  /** Increases with each change in the cluster file system. Caches use it for invalidation. */
  configVersion = 0
  /** Called when a node's ports must open or close, or when its certificate changes. */
  onNodeChange: (node: Node) => void = () => {}
  sshServerOf: (node: string) => { readonly port: number; readonly fingerprint: string } | undefined = () => undefined
  #byNode: { version: number; guests: Map<string, Guest[]> } = { version: -1, guests: new Map() }

  /** A world within another one shares its clock and its tasks. */
  constructor(scenario: string, pve: PveVersion, within: Scheduler | World) {
    this.scenario = scenario
    this.pve = pve
    this.outer = within instanceof World ? within : this
    this.scheduler = within instanceof World ? within.scheduler : within
    this.access = new AccessStore(pve)
    this.permissions = new Permissions(this.access)
    this.tasks =
      within instanceof World
        ? within.tasks
        : new TaskStore(this.scheduler, (name) => this.nodes.get(name)?.bootedAt ?? this.scheduler.now())
  }

  now(): number {
    return this.scheduler.now()
  }

  seconds(): number {
    return this.scheduler.seconds()
  }

  /** Simulated seconds since a timestamp. */
  age(since: number): number {
    return ((this.now() - since) / 1000) * this.scheduler.speed
  }

  touch(): void {
    this.configVersion += 1
  }

  guestsOn(node: string): readonly Guest[] {
    if (this.#byNode.version !== this.configVersion)
      this.#byNode = { version: this.configVersion, guests: Map.groupBy(this.guests.values(), (guest) => guest.node) }
    return this.#byNode.guests.get(node) ?? []
  }

  /** Whether the guest's local disks are on that node, or are replicated to it. */
  hasDisks(node: string, { vmid, disksOn }: Guest): boolean {
    return disksOn === node || this.replications.some((job) => job.guest === vmid && job.target === node)
  }

  node(name: string): Node {
    const node = this.nodes.get(name)
    if (!node) throw serverError(`no such cluster node '${name}'`)
    return node
  }

  /** Returns a guest. Throws PVE's error if its configuration is not on that node, including when it does not exist. */
  guest(node: string, vmid: number, type: Guest['type']): Guest {
    const guest = this.guests.get(vmid)
    if (guest?.node !== node || guest.type !== type) {
      const folder = type === 'qemu' ? 'qemu-server' : 'lxc'
      throw serverError(`Configuration file 'nodes/${node}/${folder}/${vmid}.conf' does not exist`)
    }
    return guest
  }

  storage(id: string): Storage {
    const storage = this.storages.get(id)
    if (!storage) throw serverError(`storage '${id}' does not exist`)
    return storage
  }

  /** The members in corosync.conf; without a cluster, all nodes. */
  members(): Node[] {
    const all = [...this.nodes.values()]
    return this.cluster ? all.filter((node) => node.member) : all
  }

  /** The nodes that this node knows. A removed node still knows its former cluster. */
  knownTo(viewer: Node): Node[] {
    if (this.cluster && viewer.member) return this.members()
    const former = new Set(viewer.former)
    return [...this.nodes.values()].filter((node) => node === viewer || former.has(node.name))
  }

  /** The directories in /etc/pve/nodes on this node. */
  foldersOf(viewer: Node): Set<string> {
    const known = this.knownTo(viewer).map((node) => node.name)
    return new Set([...known, ...(viewer.member && this.cluster ? this.ghosts : viewer.formerGhosts)])
  }

  /** Whether both nodes are on and can reach each other. */
  linked(a: Node, b: Node): boolean {
    if (!isUp(a) || !isUp(b) || a.cutOff || b.cutOff) return false
    return (this.networkGroup.get(a.name) ?? 0) === (this.networkGroup.get(b.name) ?? 0)
  }

  /** Whether one node's broadcasts reach the other. */
  hears(a: Node, b: Node): boolean {
    if (a === b) return isUp(a)
    return (
      this.linked(a, b) && a.member && b.member && isServiceRunning(a, 'corosync') && isServiceRunning(b, 'corosync')
    )
  }

  /** Whether this node can write to /etc/pve. */
  isWritable(node: Node): boolean {
    return node.quorate && isServiceRunning(node, 'pve-cluster')
  }

  haManaged(guest: Guest): HaService | undefined {
    const service = this.services.get(`${guest.type === 'lxc' ? 'ct' : 'vm'}:${guest.vmid}`)
    return service?.deleted ? undefined : service
  }

  /** Disarmed in this mode, HA keeps the last state of its services, and their guests are handled like any other. */
  haIgnoresAll(): boolean {
    return this.haArmed !== 'armed' && this.haDisarmMode === 'ignore'
  }

  record(node: string, entry: { user: string; msg: string; tag?: string; pri?: number }): void {
    this.log.push({
      uid: this.log.length + 1,
      time: this.seconds(),
      node,
      pri: entry.pri ?? 6,
      user: entry.user,
      tag: entry.tag ?? 'pvedaemon',
      pid: 1100 + (this.log.length % 3),
      msg: entry.msg,
    })
    if (this.log.length > 600) this.log.splice(0, 100)
  }

  /** Whether the storage hangs on that node, which blocks everything that uses it there. */
  hangs(node: string, storage: string): boolean {
    return this.nodes.get(node)?.hanging.has(storage) ?? false
  }

  isAlive(guest: Guest): boolean {
    const node = this.nodes.get(guest.node)
    return isRunning(guest) && node !== undefined && node.power !== 'off'
  }
}
