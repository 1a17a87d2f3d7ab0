import { makeSystem, type SystemState } from '../guest-system/state.ts'
import { simulateGuestBoot } from '../guests/identity.ts'
import { meanLoad } from '../sim/activity.ts'
import { hash, noise } from '../sim/random.ts'
import { bootFailureOf } from '../symptoms/boot.ts'
import type { GuestFaults } from '../symptoms/description.ts'
import { Flock } from '../tasks/flock.ts'
import type { GuestPowerBehaviour, GuestDescription, RunState } from './description.ts'

export type ConfigValue = string | number
export type Config = Record<string, ConfigValue>

export interface Snapshot {
  readonly name: string
  description: string
  readonly snaptime: number
  readonly vmstate: boolean
  parent: string | undefined
  snapstate: string | undefined
  readonly config: Config
  readonly system: SystemState
}

export interface Guest {
  readonly vmid: number
  readonly type: 'qemu' | 'lxc'
  node: string
  /** The node with the guest's local volumes. Differs from `node` if the configuration was moved by hand. */
  disksOn: string
  config: Config
  pending: Config
  pendingDelete: Set<string>
  snapshots: Snapshot[]
  /** The snapshot on which the current state is based. */
  parent: string | undefined
  state: RunState
  /** The time of the start in milliseconds. */
  startedAt: number
  pid: number
  behaviour: GuestPowerBehaviour
  bootTime: number
  agent: 'alive' | 'refuses' | 'dead'
  /** The agent's device exists only if the option was set when the guest started. */
  agentDevice: boolean
  load: number
  memoryUse: number
  diskUsed: number
  netRate: number
  diskRate: number
  dailyPeak: { hour: number; load: number; diskRate: number } | undefined
  counters: { netin: number; netout: number; diskread: number; diskwrite: number; at: number }
  /** How much longer than usual its reads and writes have taken since the start. */
  delayNs: { read: number; write: number }
  faults: GuestFaults
  failedWrites: number
  readonly createdAt: number
  readonly seed: number
  readonly flock: Flock
  fsinfo: GuestDescription['fsinfo']
  /** The size of file systems whose disk has grown. In cloud images they grow at the next boot. */
  smaller: Map<string, number>
  kernel: string | undefined
  addresses: readonly string[]
  /** Jobs started by `agent/exec`. */
  execs: Map<number, { until: number; status: number; output: string }>
  lastExecPid: number
  /** The agent does not answer until this time, because it restarts. */
  agentAwayUntil: number
  system: SystemState
  /** Files in the guest that tests or Steward read. */
  files: Map<string, string>
  /** Whether the process is saving or loading memory, and so does not respond. */
  busy: boolean
  /** Whether the file systems are frozen by `fsfreeze-freeze`. */
  frozen: boolean
}

const minutes = 60

export function makeGuest(given: GuestDescription, now: number): Guest {
  const type = given.type ?? 'qemu'
  const seed = hash(`guest ${given.vmid} ${given.name ?? ''}`)
  const config: Config = { ...(given.complete ? {} : defaults(given, type, seed)), ...given.config }
  for (const key of given.without ?? []) delete config[key]
  if (given.name !== undefined) config[type === 'lxc' ? 'hostname' : 'name'] = given.name
  if (given.lxc !== undefined) config.lxc = given.lxc.join('\n')
  if (given.lock !== undefined) config.lock = given.lock
  const state = given.run ?? 'running'
  const uptime =
    state === 'stopped' || state === 'suspended' ? 0 : (given.uptime ?? 3 * 86400 + Math.floor(noise(seed, 1) * 86400))
  const netRate = given.netRate ?? 2000 + noise(seed, 2) * 40_000
  const diskRate = given.diskRate ?? 4000 + noise(seed, 3) * 60_000
  const counted = Math.min(uptime, 40 * 86400)
  const system = makeSystem(given.system ?? {}, now - uptime * 1e3)
  const guest: Guest = {
    vmid: given.vmid,
    type,
    node: given.node,
    disksOn: given.disksOn ?? given.node,
    config,
    seed,
    state,
    netRate,
    diskRate,
    dailyPeak: given.dailyPeak,
    pending: { ...given.pending },
    pendingDelete: new Set(given.pendingDelete),
    snapshots: (given.snapshots ?? []).map((snapshot) => ({
      name: snapshot.name,
      description: snapshot.description ?? '',
      snaptime: Math.floor(now / 1e3) - (snapshot.age ?? 7 * 86400),
      vmstate: snapshot.vmstate ?? false,
      parent: snapshot.parent,
      snapstate: snapshot.snapstate,
      config: { ...config },
      system,
    })),
    parent: given.snapshots?.at(-1)?.name,
    startedAt: now - uptime * 1e3,
    pid: state === 'stopped' ? 0 : 1200 + Math.floor(noise(seed, 4) * 6e4),
    behaviour: given.behaviour ?? 'obedient',
    bootTime: given.bootTime ?? (type === 'lxc' ? 1 : 8),
    agent: given.agent ?? 'alive',
    agentDevice: isAgentEnabled(config),
    load: meanLoad(given.cpu, seed, now) ?? given.load ?? 0.02 + noise(seed, 5) * 0.12,
    memoryUse: given.memoryUse ?? 0.35 + noise(seed, 6) * 0.4,
    diskUsed: given.diskUsed ?? 0.3 + noise(seed, 8) * 0.4,
    counters: {
      netin: Math.floor(netRate * counted),
      netout: Math.floor(netRate * counted * 0.4),
      diskread: type === 'lxc' ? 0 : Math.floor(diskRate * counted * 0.5),
      diskwrite: Math.floor(diskRate * counted),
      at: now,
    },
    delayNs: { read: 0, write: 0 },
    faults: given.faults ?? {},
    failedWrites: state === 'io-error' ? 3 : 0,
    createdAt: now - (given.age ?? 400 * 86400) * 1e3,
    flock: new Flock(),
    fsinfo: given.fsinfo,
    smaller: new Map(),
    kernel: given.kernel,
    addresses: given.addresses ?? [staticAddressOf(config) ?? `192.168.1.${20 + (given.vmid % 200)}`],
    execs: new Map(),
    lastExecPid: 1999,
    agentAwayUntil: 0,
    system,
    files: new Map(),
    busy: false,
    frozen: false,
  }
  if (guest.diskUsed > 1) guest.diskUsed = Math.min(1, guest.diskUsed / Math.max(1, bootDiskBytes(guest)))
  // A template has no identity yet, so each of its clones makes its own.
  if (!isTemplate(guest)) simulateGuestBoot(guest)
  return guest
}

function defaults(given: GuestDescription, type: 'qemu' | 'lxc', seed: number): Config {
  const mac = `BC:24:11:${[1, 2, 3]
    .map((step) =>
      Math.floor(noise(seed, 10 + step) * 256)
        .toString(16)
        .toUpperCase()
        .padStart(2, '0'),
    )
    .join(':')}`
  if (type === 'lxc')
    return {
      arch: 'amd64',
      ostype: 'debian',
      memory: 512,
      swap: 512,
      cores: 1,
      rootfs: `local-lvm:vm-${given.vmid}-disk-0,size=8G`,
      net0: `name=eth0,bridge=vmbr0,hwaddr=${mac},ip=dhcp,type=veth`,
    }
  return {
    boot: 'order=scsi0;net0',
    cores: 2,
    memory: '2048',
    meta: `creation-qemu=10.0.13,ctime=${1_760_000_000 + given.vmid}`,
    net0: `virtio=${mac},bridge=vmbr0,firewall=1`,
    ostype: 'l26',
    scsi0: `local-lvm:vm-${given.vmid}-disk-0,discard=on,iothread=1,size=32G`,
    scsihw: 'virtio-scsi-single',
    smbios1: `uuid=${hexUuid(seed)}`,
    sockets: 1,
    vmgenid: hexUuid(seed + 1),
  }
}

function hexUuid(seed: number): string {
  const part = (step: number, digits: number): string =>
    Math.floor(noise(seed, step) * 16 ** digits)
      .toString(16)
      .padStart(digits, '0')
  return `${part(1, 8)}-${part(2, 4)}-4${part(3, 3)}-a${part(4, 3)}-${part(5, 6)}${part(6, 6)}`
}

/**
 * A container's raw lines are kept as one value, `lxc`, so that snapshots, clones and backups copy them with the rest.
 * The API sends them as pairs.
 */
export function withRawLxcPairs(config: Config): Record<string, unknown> {
  const { lxc, ...rest } = config
  if (lxc === undefined) return rest
  const lines = String(lxc).split('\n')
  return { ...rest, lxc: lines.map((line) => /^([^\s:=]+)\s*[:=]\s*(.*)$/.exec(line)?.slice(1) ?? [line, '']) }
}

export const isAgentEnabled = (config: Config): boolean => /^(?:enabled=)?1/.test(String(config.agent ?? ''))

export const isRunning = (guest: Guest): boolean => guest.state !== 'stopped' && guest.state !== 'suspended'

export const nameOf = (guest: Guest): string =>
  String(
    (guest.type === 'lxc' ? guest.config.hostname : guest.config.name) ??
      (guest.type === 'lxc' ? `CT${guest.vmid}` : `VM ${guest.vmid}`),
  )

export const lockOf = (guest: Guest): string | undefined =>
  guest.config.lock === undefined ? undefined : String(guest.config.lock)

export const isTemplate = (guest: Guest): boolean => Number(guest.config.template ?? 0) === 1

export const maxMemory = (guest: Guest): number =>
  (Number.parseInt(String(guest.config.memory ?? 512).replace(/^current=/, ''), 10) || 512) * 1024 * 1024

export const maxCpu = (guest: Guest): number => Number(guest.config.cores ?? 1) * Number(guest.config.sockets ?? 1)

export const uptimeOf = (guest: Guest, now: number): number =>
  isRunning(guest) ? Math.max(0, Math.floor((now - guest.startedAt) / 1000)) : 0

/** The IPv4 address that cloud-init gives to a VM, or PVE to a container. */
export const staticAddressOf = ({ ipconfig0, net0 }: Guest['config']): string | undefined =>
  /(?:^|,)ip=([\d.]+)\//.exec(String(ipconfig0 ?? net0 ?? ''))?.[1]

/** Whether the guest has been up long enough to react to the power button and to agent calls. */
export const isBooted = (guest: Guest, now: number, speed: number): boolean =>
  isRunning(guest) &&
  !bootFailureOf(guest) &&
  ((now - guest.startedAt) / 1000) * speed >= Math.min(guest.bootTime, 30 * minutes)

const units: Record<string, number> = { K: 1024, M: 1024 ** 2, G: 1024 ** 3, T: 1024 ** 4 }

/** Parses a size such as `32G` into bytes. */
export function parsePveSize(size: string): number {
  const [, number, unit] = /^(\d+(?:\.\d+)?)([KMGT]?)$/.exec(size) ?? []
  return number === undefined ? 0 : Math.round(Number(number) * (units[unit ?? ''] ?? 1))
}

/** Formats bytes as PVE does, such as `32G`, with the largest unit that divides evenly. */
export function formatPveSize(bytes: number): string {
  const unit = ['T', 'G', 'M', 'K'].find((other) => bytes >= (units[other] ?? 1) && bytes % (units[other] ?? 1) === 0)
  return unit === undefined ? String(bytes) : `${bytes / (units[unit] ?? 1)}${unit}`
}

export interface Drive {
  readonly key: string
  readonly volid: string
  readonly storage: string | undefined
  readonly size: number
  readonly cdrom: boolean
  readonly options: string
}

const driveKey = /^(?:(?:scsi|virtio|sata|ide|efidisk|tpmstate|mp)\d+|rootfs|unused\d+)$/

export function parseDrive(key: string, value: ConfigValue): Drive {
  const [first = '', ...rest] = String(value).split(',')
  const volid = first.replace(/^(?:file|volume)=/, '')
  const size = rest.find((part) => part.startsWith('size='))?.slice(5) ?? '0'
  return {
    key,
    volid,
    storage: volid.includes(':') ? volid.split(':')[0] : undefined,
    size: parsePveSize(size),
    cdrom: rest.includes('media=cdrom'),
    options: rest.join(','),
  }
}

/** Whether a volume is a cloud-init drive. An ISO image that merely has the word in its name does not count. */
export const isCloudInitVolume = (volid: string): boolean =>
  /(?::|vm-\d+-)cloudinit(?:\.(?:raw|qcow2|vmdk))?$/.test(volid)

export const drivesOf = (config: Config): Drive[] =>
  Object.entries(config)
    .filter(([key]) => driveKey.test(key))
    .map(([key, value]) => parseDrive(key, value))

/** A guest's drives including pending ones, whose volumes are allocated immediately. */
export const allocatedDrives = ({ config, pending }: Guest): Drive[] => {
  const present = drivesOf(config)
  return [...present, ...drivesOf(pending).filter(({ volid }) => !present.some((volume) => volume.volid === volid))]
}

export function bootDiskBytes(guest: Guest): number {
  const drives = drivesOf(guest.config).filter(
    (drive) => !drive.cdrom && !/^(?:unused|efidisk|tpmstate)/.test(drive.key),
  )
  if (guest.type === 'lxc') return drives.find((drive) => drive.key === 'rootfs')?.size ?? 0
  const order = /order=([^,]*)/.exec(String(guest.config.boot ?? ''))?.[1]?.split(';') ?? []
  const boot = order.map((key) => drives.find((drive) => drive.key === key)).find((drive) => drive !== undefined)
  return (boot ?? (guest.config.boot === undefined ? drives[0] : undefined))?.size ?? 0
}
