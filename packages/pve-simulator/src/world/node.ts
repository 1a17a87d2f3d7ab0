import type { NodeFaults } from './description-node.ts'
import { makeHardware } from '../disks/build.ts'
import type { Hardware } from '../disks/model.ts'
import { meanLoad } from '../sim/activity.ts'
import { hash, noise } from '../sim/random.ts'
import type { TaskRow } from '../tasks/store.ts'
import { aptSourceFilesOf } from './apt-sources.ts'
import type { NodeDescription, PackageDescription, PveVersion, VnetDescription } from './description.ts'
import { makeNodeSpace, type NodeSpace } from './node-space.ts'

/** An interface as `/nodes/{node}/network` lists it, without its up state. */
export type Interface = Record<string, string | number | (string | null)[]>

type ServiceState = 'running' | 'dead' | 'failed'

export interface GuestMetrics {
  readonly status: string
  readonly uptime: number
  readonly cpu: number
  readonly mem: number
  readonly memhost: number
  readonly disk: number
  readonly netin: number
  readonly netout: number
  readonly diskread: number
  readonly diskwrite: number
}

export interface StorageMetrics {
  readonly at: number
  readonly used: number
  readonly total: number
  readonly active: boolean
}

interface NodeFigures {
  readonly cpu: number
  readonly mem: number
  readonly disk: number
  readonly uptime: number
}

/** The last data that a node's pvestatd sent to the others. It is replaced, never changed. */
export interface PublishedMetrics {
  readonly at: number
  readonly node: NodeFigures
  readonly guests: ReadonlyMap<number, GuestMetrics>
  readonly storages: ReadonlyMap<string, StorageMetrics>
  /** pvestatd asks the storages last, and a hanging storage blocks it there. */
  readonly storagesAt: number
}

export interface Node {
  readonly name: string
  description: NodeDescription
  readonly seed: number
  /** The content of /etc/pve/nodes/…/config: notes, and the delay before guests start. */
  config: Readonly<Record<string, string>>
  /** The settings in /etc/vzdump.conf. */
  vzdumpDefaults: Readonly<Record<string, string>>
  id: number
  ip: string
  /** The address of link 0 in corosync.conf, once it has been set apart from `ip`. */
  ringIp?: string
  /** /etc/hosts, once it has been written. */
  hostsFile?: string
  /** The address on the cluster's second link, if there is one. */
  secondIp: string | undefined
  /** How often the node has lost power. A change aborts a reboot or boot in progress. */
  powerCuts: number
  /** The `config_version` that the node's corosync keeps until a restart, after refusing a newer file. */
  corosyncVersion?: number | undefined
  votes: number
  /** The node's own /etc/pve/corosync.conf since it lost the others; undefined if it is the same as theirs. */
  corosyncShared?: string | undefined
  /** Whether the node is listed in corosync.conf. */
  member: boolean
  /** For a removed node: the former members, which it still considers its cluster. */
  former: readonly string[] | undefined
  /** For a removed node: the directories of nodes that had been removed before it. */
  formerGhosts: readonly string[]
  power: 'on' | 'off' | 'booting'
  /** Whether the node has no power at all, so that it ignores Wake-on-LAN. */
  isUnplugged?: boolean
  hung: boolean
  /** Whether the API's port answers. A node that boots without quorum keeps it closed for 80 s. */
  apiOpen: boolean
  bootedAt: number
  lostAt: number
  readonly services: Map<string, ServiceState>
  /** The data that this node has received, by node. */
  readonly heard: Map<string, PublishedMetrics>
  readonly heardTasks: Map<string, readonly TaskRow[]>
  /** Corosync's members in this node's view. */
  members: Set<string>
  quorate: boolean
  /** The quorum in /cluster/status, which is updated with the members only, not with the votes. */
  shownQuorate: boolean
  /** Set by `pvecm expected`, and reset when nodes join. */
  expected: number | undefined
  readonly hanging: Set<string>
  /** Whether the node's SSH server rejects the other nodes' keys, as after a reinstallation. */
  refusesPeers: boolean
  /** Whether `virt-fw-vars`, which writes keys into an EFI disk, is missing. */
  lacksFirmwareTool: boolean
  /** Whether pvestatd is waiting for a hanging storage. */
  statisticsStuck: boolean
  /** Daemons that run but do nothing, as after SIGSTOP. */
  readonly frozen: Set<string>
  /** pveproxy's workers that wait for a hanging pmxcfs. */
  readonly blockedWorkers: Set<symbol>
  /** pvedaemon's busy workers, and the calls that wait for a free one. */
  busyWorkers: number
  readonly waitingCalls: (() => void)[]
  /** Changes with every renewal of the certificate. */
  certificateSerial: number
  /** How often PVE was installed again. */
  installations: number
  /** The cluster whose keys sign this node's tickets. */
  keys: string
  networkChanges: string | undefined
  network: Interface[]
  readonly noCarrier: Set<string>
  faults: NodeFaults
  /** Cards that were plugged in after pveproxy had read its list. */
  unlistedCards?: string[]
  /** The VNets whose zone includes this node. */
  vnets: readonly VnetDescription[]
  /** The interfaces in interfaces.new; empty if the file does not exist. */
  stagedNetwork: Interface[]
  /** Whether PVE has written /etc/network/interfaces since the installation. */
  networkByPve: boolean
  /** If true, the next network reload fails after PVE has written the changes to the file. */
  networkReloadFails: boolean
  /** The interfaces before a change that disconnected the node. */
  networkBefore: Interface[] | undefined
  /** The network settings to which a timer on the node rolls back, unless a user confirms the new ones. */
  heldNetwork:
    | {
        readonly id: string
        readonly digest: string
        readonly before: Interface[]
        readonly byPve: boolean
        state: 'waiting' | 'returned'
      }
    | undefined
  /** Whether the node's address has lost its network card. */
  cutOff: boolean
  maintenance: boolean
  maintenanceSince: number
  /** Whether the node has ever been in maintenance: the manager then keeps an empty request. */
  maintenanceAsked: boolean
  /** The last state that the local HA agent carried out, by service. */
  readonly haResults: Map<string, string>
  /** When the local HA agent last had a service to manage; null if it has had none since the node booted. */
  haServedAt: number | null
  cpus: number
  memory: number
  root: number
  rootUsed: number
  readonly space: NodeSpace
  readonly hardware: Hardware
  readonly load: number
  /** The text of each list of package sources, by path. */
  readonly sources: Map<string, string>
  updates: readonly PackageDescription[]
  /** The versions of upgraded packages. */
  readonly installed: Map<string, string>
  /** Each update of QEMU, with its time in milliseconds. */
  readonly qemuUpdates: { at: number; version: string }[]
  /** The last upgrade that was started in the node's shell. `isOver` is set once the log in the shell is complete. */
  upgrade: { readonly log: string[]; status: number | undefined; isOver: boolean } | undefined
  /** The error of the next upgrade. */
  upgradeFails: string | undefined
  /** Whether the dispatcher may run its update script in containers. */
  guestUpdates: boolean
  guestInspection: boolean
  guestTests: boolean
  guestApplications: boolean
  /** True from the start, so that tests and the demo need no installation. */
  acceptsStewardKey: boolean
  /** Whether the node is unable to reach any package repository. */
  isOffline: boolean
  kernel: string
  /** The kernel of the next boot. */
  nextKernel: string
  /** corosync's local file, if it differs from that of the cluster. */
  corosyncFile: string | undefined
}

export const serviceNames = [
  'chrony',
  'corosync',
  'cron',
  'ksmtuned',
  'lxcfs',
  'postfix',
  'proxmox-firewall',
  'pve-cluster',
  'pve-firewall',
  'pve-ha-crm',
  'pve-ha-lrm',
  'pvedaemon',
  'pvefw-logger',
  'pveproxy',
  'pvescheduler',
  'pvestatd',
  'qmeventd',
  'spiceproxy',
  'sshd',
  'syslog',
  'systemd-journald',
  'systemd-timesyncd',
]

const gib = 1024 ** 3

export interface NodePlacement {
  readonly index: number
  readonly clustered: boolean
  readonly now: number
  readonly pve: PveVersion
}

export function makeNode(given: NodeDescription, place: NodePlacement): Node {
  const seed = hash(`node ${given.name}`)
  const member = place.clustered && (given.member ?? true)
  const off = given.offFor !== undefined
  const kernel = given.kernel ?? (place.pve === '8.4' ? '6.8.12-15-pve' : '7.0.14-1-pve')
  const uptime = given.uptime ?? 12 * 86400 + Math.floor(noise(seed, 1) * 20 * 86400)
  return {
    name: given.name,
    description: given,
    seed,
    config: given.acmeDomain === undefined ? {} : { acmedomain0: given.acmeDomain },
    vzdumpDefaults: given.vzdumpDefaults ?? {},
    id: place.clustered ? (given.id ?? place.index + 1) : 0,
    secondIp: given.secondIp,
    powerCuts: 0,
    ip: given.ip ?? `192.168.1.${11 + place.index}`,
    votes: given.votes ?? 1,
    member,
    former: undefined,
    formerGhosts: [],
    power: off ? 'off' : 'on',
    hung: false,
    apiOpen: !off,
    bootedAt: place.now - uptime * 1000,
    lostAt: off ? place.now - (given.offFor ?? 0) * 1000 : 0,
    services: new Map(serviceNames.map((name) => [name, given.services?.[name] ?? usual(name, place.clustered)])),
    heard: new Map(),
    heardTasks: new Map(),
    members: new Set([given.name]),
    quorate: true,
    shownQuorate: true,
    expected: undefined,
    hanging: new Set(),
    refusesPeers: false,
    lacksFirmwareTool: false,
    statisticsStuck: false,
    frozen: new Set(),
    blockedWorkers: new Set(),
    busyWorkers: 0,
    waitingCalls: [],
    certificateSerial: 0,
    installations: 0,
    keys: member || !place.clustered ? '' : given.name,
    networkChanges: given.networkChanges,
    network: (given.network ?? []).map((row) => ({ ...row, families: [row.families === '' ? null : 'inet'] })),
    noCarrier: new Set(given.noCarrier),
    faults: given.faults ?? {},
    vnets: [],
    stagedNetwork: [],
    networkByPve: false,
    networkReloadFails: false,
    networkBefore: undefined,
    heldNetwork: undefined,
    cutOff: false,
    maintenance: given.maintenanceFor !== undefined,
    maintenanceSince: place.now - (given.maintenanceFor ?? 0) * 1000,
    maintenanceAsked: given.maintenanceFor !== undefined,
    haResults: new Map(),
    haServedAt: null,
    cpus: given.cpus ?? 8,
    memory: given.memory ?? 32 * gib,
    root: given.root ?? 96 * gib,
    space: makeNodeSpace(given),
    hardware: makeHardware(given, place.now),
    rootUsed: given.rootUsed ?? 22 * gib,
    load: meanLoad(given.cpu, seed, place.now) ?? given.load ?? 0.04 + noise(seed, 2) * 0.06,
    sources: aptSourceFilesOf(given.repositories, place.pve),
    updates: given.updates ?? [],
    installed: new Map(),
    qemuUpdates: [],
    upgrade: undefined,
    upgradeFails: undefined,
    guestUpdates: given.guestUpdates ?? false,
    guestInspection: given.guestInspection ?? false,
    guestTests: given.guestTests ?? false,
    guestApplications: given.guestApplications ?? false,
    acceptsStewardKey: true,
    isOffline: false,
    kernel,
    nextKernel: kernel,
    corosyncFile: undefined,
  }
}

function usual(name: string, clustered: boolean): ServiceState {
  if (name === 'corosync') return clustered ? 'running' : 'dead'
  return ['ksmtuned', 'syslog', 'systemd-timesyncd', 'proxmox-firewall'].includes(name) ? 'dead' : 'running'
}

export const isUp = (node: Node): boolean => node.power === 'on' && !node.hung

export const isServiceRunning = (node: Node, service: string): boolean =>
  isUp(node) && node.services.get(service) === 'running'

/**
 * Whether the cluster file systems of both nodes are connected. Without pmxcfs a node is shown as offline, although its
 * vote counts.
 */
export const isNodeVisibleTo = (viewer: Node, node: Node): boolean =>
  viewer.members.has(node.name) && (node.power !== 'on' || node.hung || isServiceRunning(node, 'pve-cluster'))

/** x86-64-v3, like most CPUs of the last ten years. */
const modern =
  'fpu vme de pse tsc msr pae mce cx8 apic sep mtrr pge mca cmov pat pse36 clflush mmx fxsr sse sse2 vmx pni ssse3 fma cx16 sse4_1 sse4_2 movbe popcnt aes xsave avx f16c lahf_lm abm bmi1 avx2 bmi2'

export const cpuFlagsOf = ({ description }: Node): string => description.cpuFlags ?? modern
export const hasKvm = (node: Node): boolean => /\b(?:vmx|svm)\b/.test(cpuFlagsOf(node))
