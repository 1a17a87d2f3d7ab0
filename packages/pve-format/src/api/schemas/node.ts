import * as z from 'zod'
import { flag, tolerantList, optionalKey, numeric, text } from '../reply-schemas.ts'

const usage = z.object({
  total: optionalKey(numeric),
  used: optionalKey(numeric),
  free: optionalKey(numeric),
  available: optionalKey(numeric),
  avail: optionalKey(numeric),
})

export const NodeStatus = z.object({
  uptime: numeric,
  /** Fractions 0…1. */
  cpu: optionalKey(numeric),
  wait: optionalKey(numeric),
  /** Load averages over 1, 5 and 15 minutes, which PVE sends as strings. */
  loadavg: z.array(numeric),
  kversion: optionalKey(text),
  pveversion: text,
  'current-kernel': optionalKey(
    z.object({
      release: optionalKey(text),
      version: optionalKey(text),
      machine: optionalKey(text),
      sysname: optionalKey(text),
    }),
  ),
  'boot-info': optionalKey(z.object({ mode: optionalKey(text), secureboot: optionalKey(flag) })),
  cpuinfo: optionalKey(
    z.object({
      cpus: optionalKey(numeric),
      cores: optionalKey(numeric),
      sockets: optionalKey(numeric),
      model: optionalKey(text),
      mhz: optionalKey(numeric),
      vendor: optionalKey(text),
      flags: optionalKey(text),
      hvm: optionalKey(text),
    }),
  ),
  memory: optionalKey(usage),
  swap: optionalKey(usage),
  rootfs: optionalKey(usage),
  ksm: optionalKey(z.object({ shared: optionalKey(numeric) })),
})

export const Service = z.object({
  service: text,
  name: text,
  desc: optionalKey(text),
  state: text,
  'active-state': optionalKey(text),
  'unit-state': optionalKey(text),
})

export const Disk = z.object({
  devpath: text,
  size: optionalKey(numeric),
  used: optionalKey(text),
  gpt: optionalKey(flag),
  mounted: optionalKey(flag),
  health: optionalKey(text),
  /** Remaining life in percent, or 'N/A'. */
  wearout: optionalKey(z.union([z.number(), z.string()])),
  type: optionalKey(text),
  model: optionalKey(text),
  serial: optionalKey(text),
  vendor: optionalKey(text),
  wwn: optionalKey(text),
  rpm: optionalKey(numeric),
  osdid: optionalKey(numeric),
  by_id_link: optionalKey(text),
  /** The disk of a partition. */
  parent: optionalKey(text),
})

/** `attributes` for ATA disks, `text` for all others: the output of smartctl. */
export const DiskSmart = z.looseObject({
  health: optionalKey(text),
  text: optionalKey(text),
  attributes: optionalKey(
    tolerantList(
      z.looseObject({
        id: optionalKey(text),
        name: optionalKey(text),
        raw: optionalKey(text),
        value: optionalKey(numeric),
      }),
    ),
  ),
})

export const ZfsPool = z.object({
  name: text,
  health: text,
  size: optionalKey(numeric),
  alloc: optionalKey(numeric),
  free: optionalKey(numeric),
  frag: optionalKey(numeric),
  dedup: optionalKey(numeric),
})

const Vdev = z.object({
  name: text,
  state: optionalKey(text),
  read: optionalKey(numeric),
  write: optionalKey(numeric),
  cksum: optionalKey(numeric),
  msg: optionalKey(text),
  get children() {
    return z.array(Vdev).optional()
  },
})

/** The output of `zpool status`. `errors` is a sentence, such as "No known data errors". */
export const ZfsPoolStatus = z.object({
  errors: optionalKey(text),
  scan: optionalKey(text),
  /** Replaces `scan` after a scrub of only the damaged blocks. */
  scrub: optionalKey(text),
  checkpoint: optionalKey(text),
  remove: optionalKey(text),
  children: optionalKey(z.array(Vdev)),
})

/** An LVM thin pool, from the only API call that reports its metadata usage. */
export const ThinPool = z.object({
  lv: text,
  vg: text,
  lv_state: optionalKey(text),
  lv_size: optionalKey(numeric),
  used: optionalKey(numeric),
  metadata_size: optionalKey(numeric),
  metadata_used: optionalKey(numeric),
})

export const VolumeGroups = z.object({
  children: tolerantList(
    z.object({
      name: text,
      size: numeric,
      free: numeric,
      children: optionalKey(tolerantList(z.object({ name: text }))),
    }),
  ),
})

/** A mount unit below /mnt/pve. It need not be mounted. */
export const MountUnit = z.object({
  path: text,
  device: text,
  type: optionalKey(text),
  options: optionalKey(text),
  unitfile: optionalKey(text),
})

/** A template that PVE can download. `template`: the name of its file. */
export const DownloadableTemplate = z.looseObject({
  template: text,
  headline: optionalKey(text),
  section: optionalKey(text),
})

export const NetworkInterface = z.looseObject({
  iface: text,
  type: text,
  active: optionalKey(flag),
  exists: optionalKey(flag),
  autostart: optionalKey(flag),
  method: optionalKey(text),
  method6: optionalKey(text),
  address: optionalKey(text),
  netmask: optionalKey(text),
  cidr: optionalKey(text),
  gateway: optionalKey(text),
  address6: optionalKey(text),
  cidr6: optionalKey(text),
  gateway6: optionalKey(text),
  bridge_ports: optionalKey(text),
  bridge_vlan_aware: optionalKey(flag),
  bridge_vids: optionalKey(text),
  slaves: optionalKey(text),
  bond_mode: optionalKey(text),
  'vlan-id': optionalKey(numeric),
  'vlan-raw-device': optionalKey(text),
  mtu: optionalKey(numeric),
  comments: optionalKey(text),
  priority: optionalKey(numeric),
  /** Only for a VNet. */
  vlanaware: optionalKey(flag),
})

export const Certificate = z.object({
  filename: text,
  fingerprint: optionalKey(text),
  subject: optionalKey(text),
  issuer: optionalKey(text),
  /** Unix seconds. */
  notbefore: optionalKey(numeric),
  notafter: optionalKey(numeric),
  san: optionalKey(z.array(text)),
  'public-key-type': optionalKey(text),
  'public-key-bits': optionalKey(numeric),
})

/** `proxmox-ve` has RunningKernel, `pve-manager` has ManagerVersion. */
export const PackageVersion = z.object({
  Package: text,
  Version: optionalKey(text),
  OldVersion: optionalKey(text),
  CurrentState: optionalKey(text),
  RunningKernel: optionalKey(text),
  ManagerVersion: optionalKey(text),
  Title: optionalKey(text),
  Origin: optionalKey(text),
  Priority: optionalKey(text),
  Section: optionalKey(text),
  Arch: optionalKey(text),
})

export const UsbDevice = z.object({
  vendid: text,
  prodid: text,
  busnum: optionalKey(numeric),
  usbpath: optionalKey(text),
  class: optionalKey(numeric),
  product: optionalKey(text),
  manufacturer: optionalKey(text),
})
export const PciDevice = z.object({
  id: text,
  class: text,
  /** -1: the node has no active IOMMU. */
  iommugroup: numeric,
  vendor: optionalKey(text),
  device: optionalKey(text),
  vendor_name: optionalKey(text),
  device_name: optionalKey(text),
})
const MappingChecks = optionalKey(z.array(z.object({ severity: text, message: text })))
/** USB mappings have their checks in `errors`. */
export const Mapping = z.looseObject({
  id: text,
  map: optionalKey(z.array(text)),
  checks: MappingChecks,
  errors: MappingChecks,
})

export const PackageUpdate = z.object({
  Package: text,
  Version: text,
  OldVersion: optionalKey(text),
  Title: optionalKey(text),
  Origin: optionalKey(text),
  Priority: optionalKey(text),
  Section: optionalKey(text),
  Arch: optionalKey(text),
})

const Repository = z.looseObject({
  Enabled: optionalKey(flag),
  Types: optionalKey(z.array(text)),
  URIs: optionalKey(z.array(text)),
  Suites: optionalKey(z.array(text)),
  Components: optionalKey(z.array(text)),
  Comment: optionalKey(text),
})

export const Repositories = z.object({
  digest: optionalKey(text),
  errors: tolerantList(z.object({ path: text, error: text })),
  files: tolerantList(
    z.object({
      path: text,
      'file-type': optionalKey(text),
      digest: optionalKey(z.unknown()),
      repositories: tolerantList(Repository),
    }),
  ),
  infos: tolerantList(z.object({ path: text, index: numeric, kind: text, message: text, property: optionalKey(text) })),
  /** `status`: 1 enabled, 0 configured but disabled, absent: not configured. */
  'standard-repos': tolerantList(
    z.object({ handle: text, name: text, description: optionalKey(text), status: optionalKey(flag) }),
  ),
})

export const Subscription = z.object({
  status: text,
  level: optionalKey(text),
  productname: optionalKey(text),
  message: optionalKey(text),
  nextduedate: optionalKey(text),
  regdate: optionalKey(text),
  checktime: optionalKey(numeric),
  sockets: optionalKey(numeric),
  serverid: optionalKey(text),
  key: optionalKey(text),
  url: optionalKey(text),
})

export const ReplicationJob = z.looseObject({
  id: text,
  guest: optionalKey(numeric),
  source: optionalKey(text),
  target: optionalKey(text),
  schedule: optionalKey(text),
  disable: optionalKey(flag),
  last_sync: optionalKey(numeric),
  last_try: optionalKey(numeric),
  next_sync: optionalKey(numeric),
  duration: optionalKey(numeric),
  fail_count: optionalKey(numeric),
  error: optionalKey(text),
  pid: optionalKey(numeric),
})

/** One point in time; an absent key is a gap, not zero. Rates are bytes per second. */
export const RrdPoint = z.object({ time: numeric }).catchall(optionalKey(numeric))

export const NodeStorage = z.object({
  storage: text,
  type: text,
  content: optionalKey(text),
  enabled: optionalKey(flag),
  active: optionalKey(flag),
  shared: optionalKey(flag),
  total: optionalKey(numeric),
  used: optionalKey(numeric),
  avail: optionalKey(numeric),
  used_fraction: optionalKey(numeric),
})

export const StorageStatus = NodeStorage.omit({ storage: true, used_fraction: true })

export const StorageConfig = z.looseObject({
  storage: text,
  type: text,
  content: optionalKey(text),
  path: optionalKey(text),
  nodes: optionalKey(text),
  shared: optionalKey(flag),
  disable: optionalKey(flag),
  server: optionalKey(text),
  export: optionalKey(text),
  share: optionalKey(text),
  datastore: optionalKey(text),
  pool: optionalKey(text),
  vgname: optionalKey(text),
  thinpool: optionalKey(text),
  is_mountpoint: optionalKey(text),
  'encryption-key': optionalKey(text),
  'snapshot-as-volume-chain': optionalKey(flag),
  'prune-backups': optionalKey(z.union([text, z.record(z.string(), text)])),
  digest: optionalKey(text),
})

export const BackupDefaults = z.looseObject({
  storage: optionalKey(text),
  dumpdir: optionalKey(text),
  tmpdir: optionalKey(text),
  mode: optionalKey(text),
  remove: optionalKey(numeric),
  script: optionalKey(text),
  'prune-backups': optionalKey(z.union([text, z.record(z.string(), text)])),
})

export const VolumeInfo = z.looseObject({
  path: text,
  format: text,
  size: numeric,
  used: optionalKey(numeric),
  notes: optionalKey(text),
})

/** The settings for creating a guest from an appliance. Only VMs have been observed. */
export const ImportMetadata = z.looseObject({
  'create-args': z.record(z.string(), z.unknown()),
  disks: optionalKey(z.record(z.string(), z.unknown())),
  net: optionalKey(z.record(z.string(), z.unknown())),
})

const listed = z.looseObject({
  volid: text,
  content: text,
  format: optionalKey(text),
  size: optionalKey(numeric),
  /** Replaces `size` if the exact size takes long to read (pve-storage 9.1.5). */
  'approximate-size': optionalKey(numeric),
  used: optionalKey(numeric),
  vmid: optionalKey(numeric),
  /** Unix seconds. */
  ctime: optionalKey(numeric),
  parent: optionalKey(text),
  subtype: optionalKey(text),
  notes: optionalKey(text),
  protected: optionalKey(flag),
  encrypted: optionalKey(text),
  verification: optionalKey(z.looseObject({ state: optionalKey(text), upid: optionalKey(text) })),
})
export const StorageVolume = listed.transform((volume) => ({
  ...volume,
  size: volume.size ?? volume['approximate-size'],
}))

export const TaskStatus = z.object({
  upid: z.string(),
  node: text,
  type: text,
  id: optionalKey(text),
  user: text,
  tokenid: optionalKey(text),
  starttime: numeric,
  /** `running` or `stopped`. */
  status: text,
  /** Only set once the task has stopped. */
  exitstatus: optionalKey(text),
  pid: optionalKey(numeric),
  pstart: optionalKey(numeric),
})
