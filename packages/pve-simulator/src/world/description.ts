import { z } from 'zod'
import { FirewallFile } from '../firewall/file.ts'
import { GuestFaults } from '../symptoms/description.ts'
import { Ceph } from './description-ceph.ts'
import { nonNegativeNumber, Node, optionValuesSchema, type ReadonlyInferred } from './description-node.ts'
import { PublishedImage } from './description-docker.ts'
import { GuestSystem } from './description-system.ts'
import type { pveVersions } from './pve-versions.ts'

/**
 * This file describes a world as plain data, for scenarios, world files and the conformance test. Optional fields
 * default to values that fit a home lab. The types are inferred from these schemas, and docs/world-file.md documents
 * the file format.
 */
export type PveVersion = (typeof pveVersions)[number]
export type * from './description-ceph.ts'
export type * from './description-node.ts'

export const storageKinds = [
  'dir',
  'nfs',
  'cifs',
  'cephfs',
  'btrfs',
  'lvm',
  'lvmthin',
  'zfspool',
  'zfs',
  'rbd',
  'iscsi',
  'pbs',
] as const
export type StorageKind = (typeof storageKinds)[number]

const vmid = z.int().min(100).max(999_999_999)

const Cluster = z.strictObject({
  name: z.string(),
  version: nonNegativeNumber.exactOptional(),
  /** corosync.conf has `ringnumber` for `linknumber`, as in clusters that were created before PVE 6. */
  ringnumbers: z.boolean().exactOptional(),
  qdevice: z
    .strictObject({
      host: z.string(),
      connected: z.boolean().exactOptional(),
    })
    .exactOptional(),
  /** The value of `pvecm expected`, if it was set on an online node since the last change of members. */
  expected: nonNegativeNumber.exactOptional(),
})

/** An SDN VNet that has been applied. */
const Vnet = z.strictObject({
  vnet: z.string(),
  zone: z.string(),
  tag: nonNegativeNumber.exactOptional(),
  alias: z.string().exactOptional(),
  vlanaware: z.boolean().exactOptional(),
  /** The nodes of its zone; by default all. */
  nodes: z.array(z.string()).exactOptional(),
})
export type VnetDescription = ReadonlyInferred<typeof Vnet>

const MappingList = z.array(z.strictObject({ id: z.string(), map: z.array(z.string()) }))
const Mappings = z.strictObject({ usb: MappingList, pci: MappingList, dir: MappingList.exactOptional() })
export type MappingsDescription = ReadonlyInferred<typeof Mappings>

const Volume = z.strictObject({
  /** In the name of a backup, `{time}` stands for when it was created. */
  name: z.string(),
  node: z.string().exactOptional(),
  content: z.string(),
  format: z.string(),
  size: nonNegativeNumber,
  used: nonNegativeNumber.exactOptional(),
  vmid: vmid.exactOptional(),
  /** Seconds since the volume was created. */
  age: nonNegativeNumber.exactOptional(),
  parent: z.string().exactOptional(),
  notes: z.string().exactOptional(),
  protected: z.boolean().exactOptional(),
  /** The guest's configuration in a backup; by default the current configuration of the guest with the same id. */
  archived: optionValuesSchema.exactOptional(),
  /** For Proxmox Backup Server: the fingerprint of the key, and the result of the last verification. */
  encrypted: z.string().exactOptional(),
  verification: z
    .strictObject({
      state: z.enum(['ok', 'failed']),
      upid: z.string(),
    })
    .exactOptional(),
  /** For Proxmox Backup Server: by default the account and the namespace that its storage has at the beginning. */
  owner: z.string().exactOptional(),
  namespace: z.string().exactOptional(),
  /** A backup that cannot be restored. */
  damaged: z.boolean().exactOptional(),
  /** The content of a snippet. */
  text: z.string().exactOptional(),
})
export type VolumeDescription = ReadonlyInferred<typeof Volume>

const BackupServer = z.strictObject({
  /** By the storage option `username`. An account that is not listed has all rights. */
  accounts: z
    .record(
      z.string(),
      z.strictObject({
        role: z.enum(['DatastoreAdmin', 'DatastorePowerUser', 'DatastoreBackup']),
        /** The account has its role only there. */
        namespace: z.string().exactOptional(),
      }),
    )
    .exactOptional(),
  /** By default, every namespace exists unless its name contains `missing`. */
  namespaces: z.array(z.string()).exactOptional(),
})

const Storage = z.strictObject({
  id: z.string(),
  type: z.enum(storageKinds),
  content: z.string(),
  shared: z.boolean().exactOptional(),
  nodes: z.array(z.string()).exactOptional(),
  disabled: z.boolean().exactOptional(),
  total: nonNegativeNumber,
  /** The bytes used: in total for a shared storage, and otherwise on each node. */
  used: nonNegativeNumber.exactOptional(),
  /** The size by node, if a local storage differs between nodes. */
  totalOn: z.record(z.string(), nonNegativeNumber).exactOptional(),
  usedOn: z.record(z.string(), nonNegativeNumber).exactOptional(),
  /** Bytes by which the used space grows per day. */
  growth: nonNegativeNumber.exactOptional(),
  path: z.string().exactOptional(),
  /** Options of storage.cfg, such as `pool`, `sparse` or `snapshot-as-volume-chain`. */
  config: optionValuesSchema.exactOptional(),
  /** Seconds between the ZFS snapshots that another tool, such as sanoid, takes of every volume. PVE does not list them. */
  foreignSnapshotsEvery: z.number().positive().exactOptional(),
  /** Calls to the storage hang on these nodes. */
  hangsOn: z.array(z.string()).exactOptional(),
  /** Seconds since the storage began to hang. */
  hangingFor: nonNegativeNumber.exactOptional(),
  offlineOn: z.array(z.string()).exactOptional(),
  /** For the type `pbs`. A storage that is added later for the same server and datastore finds the same. */
  backupServer: BackupServer.exactOptional(),
  volumes: z.array(Volume).exactOptional(),
})
export type StorageDescription = ReadonlyInferred<typeof Storage>

const RunState = z.enum([
  'stopped',
  'running',
  'paused',
  'io-error',
  'prelaunch',
  'suspended',
  'internal-error',
  'guest-panicked',
  'shutdown',
  'postmigrate',
])
export type RunState = ReadonlyInferred<typeof RunState>
export const runStates: readonly RunState[] = RunState.options

/**
 * How a guest reacts to power actions:
 * - `obedient`: shuts down in a few seconds.
 * - `ignores-acpi`: the power button does nothing.
 * - `frozen-qemu`: the process is stopped and never responds.
 * - `writes-to-dead-storage`: only SIGKILL ends it.
 * - `powers-off`: shuts itself down soon after every start.
 */
const GuestPowerBehaviour = z.enum(['obedient', 'ignores-acpi', 'frozen-qemu', 'writes-to-dead-storage', 'powers-off'])
export type GuestPowerBehaviour = ReadonlyInferred<typeof GuestPowerBehaviour>

const Snapshot = z.strictObject({
  name: z.string(),
  description: z.string().exactOptional(),
  age: nonNegativeNumber.exactOptional(),
  vmstate: z.boolean().exactOptional(),
  parent: z.string().exactOptional(),
  snapstate: z.string().exactOptional(),
})

export const Guest = z.strictObject({
  vmid: vmid,
  type: z.enum(['qemu', 'lxc']).exactOptional(),
  node: z.string(),
  /** The node with the guest's local volumes, if the configuration was moved without them. */
  disksOn: z.string().exactOptional(),
  name: z.string().exactOptional(),
  config: optionValuesSchema.exactOptional(),
  /** A container's raw lines, such as `lxc.cgroup2.devices.allow: c 10:200 rwm`. */
  lxc: z.array(z.string().regex(/^lxc\.[\w.-]+\s*[:=].*$/, 'a line such as "lxc.cap.drop: sys_time"')).exactOptional(),
  /** If true, `config` is complete, and the default options of new guests are not added. */
  complete: z.boolean().exactOptional(),
  /** Default options of new guests that this guest does not have. */
  without: z.array(z.string()).exactOptional(),
  pending: optionValuesSchema.exactOptional(),
  /** Options that are removed at the next start. */
  pendingDelete: z.array(z.string()).exactOptional(),
  run: RunState.exactOptional(),
  uptime: nonNegativeNumber.exactOptional(),
  lock: z.string().exactOptional(),
  snapshots: z.array(Snapshot).exactOptional(),
  behaviour: GuestPowerBehaviour.exactOptional(),
  /** Seconds from the start until the guest reacts to the power button and the agent answers. */
  bootTime: nonNegativeNumber.exactOptional(),
  /** Whether the guest agent responds, responds but runs no commands, or is absent. */
  agent: z.enum(['alive', 'refuses', 'dead']).exactOptional(),
  /** The guest's CPU usage as a fraction: `load` is the daily mean, and `cpu` the initial value. */
  load: nonNegativeNumber.exactOptional(),
  cpu: nonNegativeNumber.exactOptional(),
  memoryUse: nonNegativeNumber.exactOptional(),
  /** The share of each disk that is used. A value above 1 is the used bytes of the boot disk. */
  diskUsed: nonNegativeNumber.exactOptional(),
  netRate: nonNegativeNumber.exactOptional(),
  diskRate: nonNegativeNumber.exactOptional(),
  /** Extra work every day, around this hour of the simulator's time zone. Only the charts show it. */
  dailyPeak: z
    .strictObject({ hour: nonNegativeNumber, load: nonNegativeNumber, diskRate: nonNegativeNumber })
    .exactOptional(),
  /** Seconds since the guest was created. */
  age: nonNegativeNumber.exactOptional(),
  fsinfo: z.array(optionValuesSchema).exactOptional(),
  /** The agent's `kernel-release`. */
  kernel: z.string().exactOptional(),
  addresses: z.array(z.string()).exactOptional(),
  system: GuestSystem.exactOptional(),
  faults: GuestFaults.exactOptional(),
})
export type GuestDescription = ReadonlyInferred<typeof Guest>

const Pool = z.strictObject({
  poolid: z.string(),
  comment: z.string().exactOptional(),
  guests: z.array(vmid).exactOptional(),
  storages: z.array(z.string()).exactOptional(),
})

const Token = z.strictObject({
  tokenid: z.string(),
  value: z.string(),
  privsep: z.boolean().exactOptional(),
  expire: nonNegativeNumber.exactOptional(),
  comment: z.string().exactOptional(),
})

const User = z.strictObject({
  userid: z.string(),
  password: z.string().exactOptional(),
  enable: z.boolean().exactOptional(),
  expire: nonNegativeNumber.exactOptional(),
  comment: z.string().exactOptional(),
  email: z.string().exactOptional(),
  groups: z.array(z.string()).exactOptional(),
  totpSecret: z.string().exactOptional(),
  totpLocked: z.boolean().exactOptional(),
  recoveryCodes: z.array(z.string()).exactOptional(),
  tokens: z.array(Token).exactOptional(),
})
export type UserDescription = ReadonlyInferred<typeof User>

const Acl = z.strictObject({
  path: z.string(),
  ugid: z.string(),
  roleid: z.string(),
  type: z.enum(['user', 'group', 'token']).exactOptional(),
  propagate: z.boolean().exactOptional(),
})
export type AclDescription = ReadonlyInferred<typeof Acl>

const Access = z.strictObject({
  /** If true, only these accounts and root@pam exist, without the demo accounts and the read token. */
  bare: z.boolean().exactOptional(),
  users: z.array(User).exactOptional(),
  roles: z.record(z.string(), z.array(z.string())).exactOptional(),
  groups: z.record(z.string(), z.string()).exactOptional(),
  acl: z.array(Acl).exactOptional(),
  pools: z.array(Pool).exactOptional(),
  /** OpenID realms. Without an issuer, users sign in at a simulated provider. */
  realms: z
    .array(
      z.strictObject({
        realm: z.string(),
        comment: z.string().exactOptional(),
        issuer: z.string().exactOptional(),
        clientId: z.string(),
        autocreate: z.boolean().exactOptional(),
        usernameClaim: z.string().exactOptional(),
      }),
    )
    .exactOptional(),
  /** LDAP and Active Directory realms. Their users are listed in `users`, such as `anna@example.org@office`. */
  directories: z
    .array(
      z.strictObject({
        realm: z.string(),
        type: z.enum(['ldap', 'ad']),
        comment: z.string().exactOptional(),
        default: z.boolean().exactOptional(),
      }),
    )
    .exactOptional(),
  /** If true, the read token is privilege-separated and has no permissions of its own. */
  poorReadingToken: z.boolean().exactOptional(),
})

export type DirectoryDescription = NonNullable<ReadonlyInferred<typeof Access>['directories']>[number]

const HaResource = z.strictObject({
  sid: z.string(),
  state: z.string().exactOptional(),
  crm: z.string().exactOptional(),
  comment: z.string().exactOptional(),
  group: z.string().exactOptional(),
  max_restart: nonNegativeNumber.exactOptional(),
  max_relocate: nonNegativeNumber.exactOptional(),
})

const Ha = z.strictObject({
  /** HA is disabled for the whole cluster, as by `ha-manager crm-command disarm-ha freeze`. */
  disarmed: z.boolean().exactOptional(),
  /** Seconds since the last manager was active, if there is none. */
  masterGoneFor: nonNegativeNumber.exactOptional(),
  resources: z.array(HaResource).exactOptional(),
  /** With groups, PVE 9 refuses rules, as in a cluster that is half upgraded. */
  groups: z.array(optionValuesSchema).exactOptional(),
  rules: z.array(optionValuesSchema).exactOptional(),
})

const BackupJob = z.strictObject({
  id: z.string(),
  schedule: z.string(),
  /** null leaves the option out, so that vzdump.conf decides. */
  storage: z.string().nullable(),
  enabled: z.boolean().exactOptional(),
  all: z.boolean().exactOptional(),
  vmid: z.string().exactOptional(),
  exclude: z.string().exactOptional(),
  /** `snapshot` by default; null leaves the option out. */
  mode: z.string().nullable().exactOptional(),
  comment: z.string().exactOptional(),
  more: optionValuesSchema.exactOptional(),
})
export type BackupJobDescription = ReadonlyInferred<typeof BackupJob>

const Replication = z.strictObject({
  id: z.string(),
  guest: vmid,
  source: z.string(),
  target: z.string(),
  // The interval in minutes. Other schedules count as 15 minutes.
  schedule: z.string().exactOptional(),
  disable: z.boolean().exactOptional(),
  fail_count: nonNegativeNumber.exactOptional(),
  error: z.string().exactOptional(),
  /** Seconds since the last success. */
  lastSyncAge: nonNegativeNumber.exactOptional(),
  /** Seconds since the last attempt. */
  lastTryAge: nonNegativeNumber.exactOptional(),
})
export type ReplicationDescription = ReadonlyInferred<typeof Replication>

const Task = z.strictObject({
  node: z.string(),
  type: z.string(),
  id: z.string().exactOptional(),
  user: z.string().exactOptional(),
  /** Seconds since the task began. */
  age: nonNegativeNumber,
  /** The duration in seconds; left out if the task is still running. */
  duration: nonNegativeNumber.exactOptional(),
  status: z.string().exactOptional(),
  log: z.array(z.string()).exactOptional(),
  /** Seconds until a running task ends; by default it never does. */
  remaining: nonNegativeNumber.exactOptional(),
  endsAs: z.string().exactOptional(),
  /** Whether the running task holds the guest's lock, as a waiting shutdown does. */
  holdsLock: z.boolean().exactOptional(),
})
export type TaskDescription = ReadonlyInferred<typeof Task>

/**
 * Background activity in a world:
 * - `backup`: a vzdump of one guest after another.
 * - `restart`: a reboot of a guest.
 * - `update`: a package refresh.
 * - `chore`: an open console, an image download and a package refresh in turn, for 30 seconds each.
 */
const Life = z.strictObject({
  kind: z.enum(['backup', 'restart', 'update', 'chore']),
  every: nonNegativeNumber,
  first: nonNegativeNumber.exactOptional(),
  vmids: z.array(vmid).exactOptional(),
  node: z.string().exactOptional(),
  storage: z.string().exactOptional(),
})
export type BackgroundActivityDescription = ReadonlyInferred<typeof Life>

export const World = z.strictObject({
  /** Omitted if the nodes are not a cluster, which normally means that there is only one. */
  cluster: Cluster.exactOptional(),
  nodes: z.array(Node).min(1),
  storages: z.array(Storage).exactOptional(),
  /** Removed objects to which configurations, jobs or replications still refer. */
  gone: z
    .strictObject({
      nodes: z.array(z.string()).exactOptional(),
      storages: z.array(z.string()).exactOptional(),
      guests: z.array(vmid).exactOptional(),
    })
    .exactOptional(),
  guests: z.array(Guest).exactOptional(),
  access: Access.exactOptional(),
  ha: Ha.exactOptional(),
  jobs: z.array(BackupJob).exactOptional(),
  replications: z.array(Replication).exactOptional(),
  /** By `datacenter`, `node/NAME` or `guest/VMID`. */
  firewalls: z.record(z.string(), FirewallFile).exactOptional(),
  /** Mappings of devices and directories. */
  mappings: Mappings.exactOptional(),
  /** By reference, what Docker's registries have if it is not the image that runs. */
  registry: z.record(z.string(), PublishedImage).exactOptional(),
  /** The name of a reverse proxy in front of all nodes. */
  proxy: z.string().exactOptional(),
  vnets: z.array(Vnet).exactOptional(),
  /** Omitted if Ceph is not installed. */
  ceph: Ceph.exactOptional(),
  options: z.record(z.string(), z.string()).exactOptional(),
  /** Past tasks, and tasks that are running at the beginning. */
  tasks: z.array(Task).exactOptional(),
  /** Groups of nodes that cannot reach each other. */
  cut: z.array(z.array(z.string())).exactOptional(),
  /** The time at which the world begins, in milliseconds since the epoch. Time then passes only when it is advanced. */
  beginsAt: z.number().exactOptional(),
  /** Tasks that come and go by themselves while the world runs. */
  life: z.array(Life).exactOptional(),
})
export type WorldDescription = ReadonlyInferred<typeof World>
