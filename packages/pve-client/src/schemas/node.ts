import * as z from 'zod'
import { flag, list, maybe, numeric, text } from '../wire.ts'

const usage = z.object({
  total: maybe(numeric),
  used: maybe(numeric),
  free: maybe(numeric),
  available: maybe(numeric),
  avail: maybe(numeric),
})

export const NodeStatus = z.object({
  uptime: numeric,
  /** Fractions 0…1. */
  cpu: maybe(numeric),
  wait: maybe(numeric),
  /** Load averages over 1, 5 and 15 minutes, which PVE sends as strings. */
  loadavg: z.array(numeric),
  kversion: maybe(text),
  pveversion: text,
  'current-kernel': maybe(
    z.object({ release: maybe(text), version: maybe(text), machine: maybe(text), sysname: maybe(text) }),
  ),
  'boot-info': maybe(z.object({ mode: maybe(text), secureboot: maybe(flag) })),
  cpuinfo: maybe(
    z.object({
      cpus: maybe(numeric),
      cores: maybe(numeric),
      sockets: maybe(numeric),
      model: maybe(text),
      mhz: maybe(numeric),
      vendor: maybe(text),
      flags: maybe(text),
      hvm: maybe(text),
    }),
  ),
  memory: maybe(usage),
  swap: maybe(usage),
  rootfs: maybe(usage),
  ksm: maybe(z.object({ shared: maybe(numeric) })),
})

/** Times are in Unix seconds; `localtime` is `time` plus the time zone's offset. */
export const NodeTime = z.object({ time: numeric, localtime: numeric, timezone: text })

export const NodeConfig = z.looseObject({ description: maybe(text), digest: maybe(text) })
export const NodeDns = z.object({ search: maybe(text), dns1: maybe(text), dns2: maybe(text), dns3: maybe(text) })

export const NodeHosts = z.object({ data: text, digest: maybe(text) })

export const Service = z.object({
  service: text,
  name: text,
  desc: maybe(text),
  state: text,
  'active-state': maybe(text),
  'unit-state': maybe(text),
})

export const Disk = z.object({
  devpath: text,
  size: maybe(numeric),
  used: maybe(text),
  gpt: maybe(flag),
  mounted: maybe(flag),
  health: maybe(text),
  /** Remaining life in percent, or 'N/A'. */
  wearout: maybe(z.union([z.number(), z.string()])),
  type: maybe(text),
  model: maybe(text),
  serial: maybe(text),
  vendor: maybe(text),
  wwn: maybe(text),
  rpm: maybe(numeric),
  osdid: maybe(numeric),
})

/** `attributes` for ATA disks, `text` for all others: the output of smartctl. */
export const DiskSmart = z.looseObject({
  health: maybe(text),
  text: maybe(text),
  attributes: maybe(
    list(z.looseObject({ id: maybe(text), name: maybe(text), raw: maybe(text), value: maybe(numeric) })),
  ),
})

export const ZfsPool = z.object({
  name: text,
  health: text,
  size: maybe(numeric),
  alloc: maybe(numeric),
  free: maybe(numeric),
  frag: maybe(numeric),
  dedup: maybe(numeric),
})

const Vdev = z.object({
  name: text,
  state: maybe(text),
  read: maybe(numeric),
  write: maybe(numeric),
  cksum: maybe(numeric),
  get children() {
    return z.array(Vdev).optional()
  },
})

/** The output of `zpool status`. `errors` is a sentence, such as "No known data errors". */
export const ZfsPoolStatus = z.object({ errors: maybe(text), children: maybe(z.array(Vdev)) })

/** An LVM thin pool, from the only API call that reports its metadata usage. */
export const ThinPool = z.object({
  lv: text,
  vg: text,
  lv_size: maybe(numeric),
  used: maybe(numeric),
  metadata_size: maybe(numeric),
  metadata_used: maybe(numeric),
})

export const UrlMetadata = z.object({ filename: maybe(text), size: maybe(numeric), mimetype: maybe(text) })

/** A template that PVE can download. `template`: the name of its file. */
export const ListedTemplate = z.looseObject({ template: text, headline: maybe(text), section: maybe(text) })

export const NetworkInterface = z.looseObject({
  iface: text,
  type: text,
  active: maybe(flag),
  exists: maybe(flag),
  autostart: maybe(flag),
  method: maybe(text),
  method6: maybe(text),
  address: maybe(text),
  netmask: maybe(text),
  cidr: maybe(text),
  gateway: maybe(text),
  address6: maybe(text),
  cidr6: maybe(text),
  gateway6: maybe(text),
  bridge_ports: maybe(text),
  bridge_vlan_aware: maybe(flag),
  bridge_vids: maybe(text),
  slaves: maybe(text),
  bond_mode: maybe(text),
  'vlan-id': maybe(numeric),
  'vlan-raw-device': maybe(text),
  mtu: maybe(numeric),
  comments: maybe(text),
  priority: maybe(numeric),
  /** Only for a VNet. */
  vlanaware: maybe(flag),
})

export const Certificate = z.object({
  filename: text,
  fingerprint: maybe(text),
  subject: maybe(text),
  issuer: maybe(text),
  /** Unix seconds. */
  notbefore: maybe(numeric),
  notafter: maybe(numeric),
  san: maybe(z.array(text)),
  'public-key-type': maybe(text),
  'public-key-bits': maybe(numeric),
})

/** `proxmox-ve` has RunningKernel, `pve-manager` has ManagerVersion. */
export const PackageVersion = z.object({
  Package: text,
  Version: maybe(text),
  OldVersion: maybe(text),
  CurrentState: maybe(text),
  RunningKernel: maybe(text),
  ManagerVersion: maybe(text),
  Title: maybe(text),
  Origin: maybe(text),
  Priority: maybe(text),
  Section: maybe(text),
  Arch: maybe(text),
})

export const UsbDevice = z.object({
  vendid: text,
  prodid: text,
  class: maybe(numeric),
  product: maybe(text),
  manufacturer: maybe(text),
})
export const PciDevice = z.object({
  id: text,
  class: text,
  iommugroup: numeric,
  vendor_name: maybe(text),
  device_name: maybe(text),
})
const MappingChecks = maybe(z.array(z.object({ severity: text, message: text })))
/** USB mappings have their checks in `errors`. */
export const Mapping = z.object({ id: text, map: maybe(z.array(text)), checks: MappingChecks, errors: MappingChecks })

export const PackageUpdate = z.object({
  Package: text,
  Version: text,
  OldVersion: maybe(text),
  Title: maybe(text),
  Origin: maybe(text),
  Priority: maybe(text),
  Section: maybe(text),
  Arch: maybe(text),
})

const Repository = z.looseObject({
  Enabled: maybe(flag),
  Types: maybe(z.array(text)),
  URIs: maybe(z.array(text)),
  Suites: maybe(z.array(text)),
  Components: maybe(z.array(text)),
  Comment: maybe(text),
})

export const Repositories = z.object({
  digest: maybe(text),
  errors: list(z.object({ path: text, error: text })),
  files: list(
    z.object({ path: text, 'file-type': maybe(text), digest: maybe(z.unknown()), repositories: list(Repository) }),
  ),
  infos: list(z.object({ path: text, index: numeric, kind: text, message: text, property: maybe(text) })),
  /** `status`: 1 enabled, 0 configured but disabled, absent: not configured. */
  'standard-repos': list(z.object({ handle: text, name: text, description: maybe(text), status: maybe(flag) })),
})

export const Subscription = z.object({
  status: text,
  level: maybe(text),
  productname: maybe(text),
  message: maybe(text),
  nextduedate: maybe(text),
  regdate: maybe(text),
  checktime: maybe(numeric),
  sockets: maybe(numeric),
  serverid: maybe(text),
  key: maybe(text),
  url: maybe(text),
})

export const ReplicationJob = z.looseObject({
  id: text,
  guest: maybe(numeric),
  source: maybe(text),
  target: maybe(text),
  schedule: maybe(text),
  disable: maybe(flag),
  last_sync: maybe(numeric),
  last_try: maybe(numeric),
  next_sync: maybe(numeric),
  duration: maybe(numeric),
  fail_count: maybe(numeric),
  error: maybe(text),
  pid: maybe(numeric),
})

/** One point in time; an absent key is a gap, not zero. Rates are bytes per second. */
export const RrdPoint = z.object({ time: numeric }).catchall(maybe(numeric))

export const NodeStorage = z.object({
  storage: text,
  type: text,
  content: maybe(text),
  enabled: maybe(flag),
  active: maybe(flag),
  shared: maybe(flag),
  total: maybe(numeric),
  used: maybe(numeric),
  avail: maybe(numeric),
  used_fraction: maybe(numeric),
})

export const StorageStatus = NodeStorage.omit({ storage: true, used_fraction: true })

export const StorageConfig = z.looseObject({
  storage: text,
  type: text,
  content: maybe(text),
  path: maybe(text),
  nodes: maybe(text),
  shared: maybe(flag),
  disable: maybe(flag),
  server: maybe(text),
  export: maybe(text),
  is_mountpoint: maybe(text),
  'snapshot-as-volume-chain': maybe(flag),
  'prune-backups': maybe(z.union([text, z.record(z.string(), text)])),
  digest: maybe(text),
})

export const BackupDefaults = z.looseObject({
  storage: maybe(text),
  'prune-backups': maybe(z.union([text, z.record(z.string(), text)])),
})

export const VolumeInfo = z.looseObject({ path: text, format: text, size: numeric, used: maybe(numeric) })

/** The settings for creating a guest from an appliance. Only VMs have been observed. */
export const ImportMetadata = z.looseObject({
  'create-args': z.record(z.string(), z.unknown()),
  disks: maybe(z.record(z.string(), z.unknown())),
  net: maybe(z.record(z.string(), z.unknown())),
})

const listed = z.looseObject({
  volid: text,
  content: text,
  format: maybe(text),
  size: maybe(numeric),
  /** Replaces `size` if the exact size takes long to read (pve-storage 9.1.5). */
  'approximate-size': maybe(numeric),
  used: maybe(numeric),
  vmid: maybe(numeric),
  /** Unix seconds. */
  ctime: maybe(numeric),
  parent: maybe(text),
  subtype: maybe(text),
  notes: maybe(text),
  protected: maybe(flag),
  encrypted: maybe(text),
  verification: maybe(z.looseObject({ state: maybe(text), upid: maybe(text) })),
})
export const StorageVolume = listed.transform((volume) => ({
  ...volume,
  size: volume.size ?? volume['approximate-size'],
}))

export const TaskStatus = z.object({
  upid: z.string(),
  node: text,
  type: text,
  id: maybe(text),
  user: text,
  tokenid: maybe(text),
  starttime: numeric,
  /** `running` or `stopped`. */
  status: text,
  /** Only set once the task has stopped. */
  exitstatus: maybe(text),
  pid: maybe(numeric),
  pstart: maybe(numeric),
})

/** Line number from 1, and its text. */
export const TaskLog = list(z.object({ n: numeric, t: text }))

export const SyslogLine = z.object({ t: text })
