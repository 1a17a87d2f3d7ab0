import { z } from 'zod'

/** The type that a schema accepts, read-only: the world never changes a description. */
export type ReadonlyInferred<Schema extends z.ZodType> = Frozen<z.infer<Schema>>
type Frozen<T> = T extends readonly (infer One)[]
  ? readonly Frozen<One>[]
  : T extends object
    ? { readonly [Key in keyof T]: Frozen<T[Key]> }
    : T

export const nonNegativeNumber = z.number().min(0)

/** Option values in PVE's format, such as `onboot: 1` or `memory: "2048"`. */
export const optionValuesSchema = z.record(z.string(), z.union([z.string(), z.number()]))

/** PVE's own repositories: true if enabled, false if disabled, and omitted if not configured. */
const Repositories = z.strictObject({
  enterprise: z.boolean().exactOptional(),
  noSubscription: z.boolean().exactOptional(),
  test: z.boolean().exactOptional(),
  /** The release in Debian's repository; by default that of this PVE. */
  debianSuite: z.string().exactOptional(),
  /** The release in PVE's repositories; by default that of this PVE. */
  pveSuite: z.string().exactOptional(),
  /** Files that PVE cannot read. */
  broken: z
    .array(
      z.strictObject({
        path: z.string(),
        error: z.string(),
      }),
    )
    .exactOptional(),
})
export type RepositoriesDescription = ReadonlyInferred<typeof Repositories>

export const DiskSchema = z.strictObject({
  devpath: z.string(),
  size: nonNegativeNumber,
  model: z.string().exactOptional(),
  serial: z.string().exactOptional(),
  type: z.enum(['ssd', 'hdd', 'nvme', 'usb', 'unknown']).exactOptional(),
  used: z.string().exactOptional(),
  health: z.enum(['PASSED', 'OK', 'FAILED', 'UNKNOWN']).exactOptional(),
  wearout: z.union([z.number(), z.literal('N/A')]).exactOptional(),
  /** The id of the SMART attribute `Media_Wearout_Indicator`, if `wearout` is its value. */
  wearoutAttribute: nonNegativeNumber.exactOptional(),
  badSectors: nonNegativeNumber.exactOptional(),
  powerOnHours: nonNegativeNumber.exactOptional(),
  /** The PCI address of its controller. */
  controller: z.string().exactOptional(),
  /** Its ZFS pool. A pool that no disk names takes those with `used: 'ZFS'`. */
  pool: z.string().exactOptional(),
  /** False for a disk of `rpool` without boot partitions. */
  boots: z.boolean().exactOptional(),
  /** Its volume group, other than the installer's. */
  group: z.string().exactOptional(),
  /** Where its file system belongs: with a mount unit below /mnt/pve, and in /etc/fstab elsewhere. */
  mount: z.string().exactOptional(),
  /** False if the node does not know of that file system. */
  mounted: z.boolean().exactOptional(),
  /** The file systems on partitions that the node does not use. */
  partitions: z.array(z.string()).exactOptional(),
})
export type DiskDescription = ReadonlyInferred<typeof DiskSchema>

export const ZfsSchema = z.strictObject({
  name: z.string(),
  size: nonNegativeNumber,
  alloc: nonNegativeNumber,
  /** Fragmentation in percent. */
  frag: nonNegativeNumber.exactOptional(),
  health: z.string().exactOptional(),
  /** Several disks are a mirror by default. */
  layout: z.enum(['mirror', 'stripe', 'raidz1', 'raidz2']).exactOptional(),
  mountpoint: z.string().exactOptional(),
  /** False for a pool of another installation. */
  imported: z.boolean().exactOptional(),
  /** Seconds since the last scrub; null if there was none. */
  scrubAge: nonNegativeNumber.nullable().exactOptional(),
  /** Bytes that the last scrub has repaired. */
  repaired: nonNegativeNumber.exactOptional(),
  /** Bytes of plain files in its top directory. */
  files: nonNegativeNumber.exactOptional(),
  /** What `zpool status -v` lists as damaged. */
  damaged: z.array(z.string()).exactOptional(),
  /** Snapshots with a hold, as `DATASET@NAME`. */
  held: z.array(z.string()).exactOptional(),
  /** By dataset, the bytes that the oldest snapshot of another tool holds. */
  snapshotBytes: z.record(z.string(), nonNegativeNumber).exactOptional(),
  status: z.string().exactOptional(),
  action: z.string().exactOptional(),
  errors: z.string().exactOptional(),
  children: z
    .array(
      z.strictObject({
        name: z.string(),
        state: z.string(),
        msg: z.string().exactOptional(),
        /** The error counters of `zpool status`. */
        read: nonNegativeNumber.exactOptional(),
        write: nonNegativeNumber.exactOptional(),
        cksum: nonNegativeNumber.exactOptional(),
      }),
    )
    .exactOptional(),
})
export type ZfsDescription = ReadonlyInferred<typeof ZfsSchema>

const ThinPool = z.strictObject({
  lv: z.string(),
  vg: z.string(),
  size: nonNegativeNumber,
  used: nonNegativeNumber,
  metadataSize: nonNegativeNumber,
  metadataUsed: nonNegativeNumber,
})

const Package = z.strictObject({
  Package: z.string(),
  Version: z.string(),
  /** Omitted if the package is not installed yet. */
  OldVersion: z.string().exactOptional(),
  Title: z.string().exactOptional(),
  Origin: z.string().exactOptional(),
  /** Lines of the changelog. */
  changes: z.array(z.string()).exactOptional(),
  /** A configuration file of the package that was changed on the node. */
  changed: z.string().exactOptional(),
})
export type PackageDescription = ReadonlyInferred<typeof Package>

/** A node's name, which is also used in certificates and addresses. */
const nodeName = z.string().regex(/^[a-zA-Z0-9](?:[a-zA-Z0-9-]{0,61}[a-zA-Z0-9])?$/, 'a host name without dots')

/** Faults of a node that only its guests notice. */
export const NodeFaults = z.strictObject({
  /** The node forwards nothing for guests whose gateway it is. */
  noNat: z.boolean().exactOptional(),
  /** The speed of the node's network cards, instead of 1000. */
  linkMbit: nonNegativeNumber.exactOptional(),
  /** The cores that a backup takes for compression. */
  backupCores: nonNegativeNumber.exactOptional(),
})
export type NodeFaults = ReadonlyInferred<typeof NodeFaults>

export const Node = z.strictObject({
  name: nodeName,
  id: nonNegativeNumber.exactOptional(),
  ip: z.string().exactOptional(),
  /** The address in a second network for corosync. */
  secondIp: z.string().exactOptional(),
  /** The MAC address in the node's configuration, for wake on LAN. */
  wakeOnLan: z.string().exactOptional(),
  votes: nonNegativeNumber.exactOptional(),
  /** Seconds since the node booted. */
  uptime: nonNegativeNumber.exactOptional(),
  /** Seconds since the loss of power. */
  offFor: nonNegativeNumber.exactOptional(),
  /**
   * False for a node that was removed from corosync.conf (a ghost if guests are still listed on it), or that has yet to
   * join.
   */
  member: z.boolean().exactOptional(),
  cpus: nonNegativeNumber.exactOptional(),
  model: z.string().exactOptional(),
  /** The CPU flags, as in /proc/cpuinfo. */
  cpuFlags: z.string().exactOptional(),
  memory: nonNegativeNumber.exactOptional(),
  /** The memory that the node uses apart from its guests. */
  ownMemory: nonNegativeNumber.exactOptional(),
  /** The size of ZFS's cache, which Linux counts as used memory. */
  arc: nonNegativeNumber.exactOptional(),
  swap: nonNegativeNumber.exactOptional(),
  swapUsed: nonNegativeNumber.exactOptional(),
  root: nonNegativeNumber.exactOptional(),
  rootUsed: nonNegativeNumber.exactOptional(),
  /**
   * The node's CPU usage apart from its guests, as a fraction: `load` is the daily mean, and `cpu` the initial value.
   */
  load: nonNegativeNumber.exactOptional(),
  cpu: nonNegativeNumber.exactOptional(),
  bootMode: z.enum(['efi', 'legacy-bios']).exactOptional(),
  /** The running kernel. */
  kernel: z.string().exactOptional(),
  /** The installed kernels; by default those of a new installation. */
  kernels: z.array(z.string()).exactOptional(),
  manager: z.string().exactOptional(),
  services: z.record(z.string(), z.enum(['running', 'dead', 'failed'])).exactOptional(),
  disks: z.array(DiskSchema).exactOptional(),
  zfs: z.array(ZfsSchema).exactOptional(),
  /** Mount points, for storages that require one. */
  mounts: z.array(z.string()).exactOptional(),
  thinPools: z.array(ThinPool).exactOptional(),
  /** Rows of PVE's list. One with `families: ''` is an `iface` line without `inet`. */
  network: z.array(optionValuesSchema).exactOptional(),
  /** Network cards without a cable. */
  noCarrier: z.array(z.string()).exactOptional(),
  faults: NodeFaults.exactOptional(),
  networkChanges: z.string().exactOptional(),
  updates: z.array(Package).exactOptional(),
  /** Root has allowed Steward's dispatcher to update this node's containers. */
  guestUpdates: z.boolean().exactOptional(),
  /** The same for looking inside them. */
  guestInspection: z.boolean().exactOptional(),
  /** The same for testing their directories and devices. */
  guestTests: z.boolean().exactOptional(),
  /** The same for their Docker Compose projects. */
  guestApplications: z.boolean().exactOptional(),
  /** The owners of directories, by path. Any other exists too, and belongs to root. */
  directories: z
    .record(z.string(), z.strictObject({ uid: z.int(), gid: z.int(), mode: z.int().exactOptional() }))
    .exactOptional(),
  repositories: Repositories.exactOptional(),
  subscription: optionValuesSchema.exactOptional(),
  /** The name in a certificate from ACME, which pveproxy uses in place of its own. */
  acmeDomain: z.string().exactOptional(),
  /** Days until pveproxy's certificate expires. */
  certificateDays: z.number().exactOptional(),
  /** The options in /etc/vzdump.conf. */
  vzdumpDefaults: z.record(z.string(), z.string()).exactOptional(),
  timezone: z.string().exactOptional(),
  /** The text of /etc/hosts. By default it has all members. */
  hosts: z.string().exactOptional(),
  dns: z.record(z.string(), z.string()).exactOptional(),
  /** Seconds since the beginning of the maintenance. */
  maintenanceFor: nonNegativeNumber.exactOptional(),
  /** Seconds by which this node's clock is ahead. */
  clockAhead: z.number().exactOptional(),
  pci: z.array(optionValuesSchema).exactOptional(),
  usb: z.array(optionValuesSchema).exactOptional(),
})
export type NodeDescription = ReadonlyInferred<typeof Node>
