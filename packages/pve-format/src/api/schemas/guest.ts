import * as z from 'zod'
import { flag, optionalKey, numeric, text, tolerantList } from '../reply-schemas.ts'

const pressure = {
  pressurecpusome: optionalKey(numeric),
  pressurecpufull: optionalKey(numeric),
  pressureiosome: optionalKey(numeric),
  pressureiofull: optionalKey(numeric),
  pressurememorysome: optionalKey(numeric),
  pressurememoryfull: optionalKey(numeric),
}

const common = {
  name: optionalKey(text),
  /** Only `running` or `stopped`. */
  status: text,
  lock: optionalKey(text),
  tags: optionalKey(text),
  template: optionalKey(flag),
  uptime: optionalKey(numeric),
  cpu: optionalKey(numeric),
  cpus: optionalKey(numeric),
  mem: optionalKey(numeric),
  maxmem: optionalKey(numeric),
  disk: optionalKey(numeric),
  maxdisk: optionalKey(numeric),
  netin: optionalKey(numeric),
  netout: optionalKey(numeric),
  diskread: optionalKey(numeric),
  diskwrite: optionalKey(numeric),
  pid: optionalKey(numeric),
  ...pressure,
}

const qemu = {
  ...common,
  qmpstatus: optionalKey(text),
  memhost: optionalKey(numeric),
  balloon: optionalKey(numeric),
  balloon_min: optionalKey(numeric),
  shares: optionalKey(numeric),
  freemem: optionalKey(numeric),
  ballooninfo: optionalKey(
    z.looseObject({
      actual: optionalKey(numeric),
      max_mem: optionalKey(numeric),
      free_mem: optionalKey(numeric),
      total_mem: optionalKey(numeric),
      mem_swapped_in: optionalKey(numeric),
      last_update: optionalKey(numeric),
    }),
  ),
  blockstat: optionalKey(
    z.record(
      z.string(),
      z.looseObject({
        rd_bytes: optionalKey(numeric),
        wr_bytes: optionalKey(numeric),
        rd_operations: optionalKey(numeric),
        failed_rd_operations: optionalKey(numeric),
        failed_wr_operations: optionalKey(numeric),
        account_failed: optionalKey(flag),
      }),
    ),
  ),
  nics: optionalKey(z.record(z.string(), z.looseObject({ netin: optionalKey(numeric), netout: optionalKey(numeric) }))),
  'running-machine': optionalKey(text),
  'running-qemu': optionalKey(text),
  serial: optionalKey(flag),
}

const container = { ...common, type: optionalKey(text), swap: optionalKey(numeric), maxswap: optionalKey(numeric) }

/** `managed`: HA manages the guest; `state` is HA's own state, not the guest's. */
const ha = optionalKey(
  z.looseObject({ managed: optionalKey(flag), state: optionalKey(text), group: optionalKey(text) }),
)

export const QemuStatus = z.object({
  vmid: numeric,
  ...qemu,
  ha,
  /** Whether the guest agent is enabled in the configuration, even if it does not respond. */
  agent: optionalKey(flag),
  spice: optionalKey(flag),
  clipboard: optionalKey(text),
})

export const LxcStatus = z.object({ vmid: optionalKey(numeric), ...container, ha })

/**
 * A configuration as in PVE's file: every value is a string, whatever its JSON type, so that VMs ("memory":"128") and
 * containers ("memory":64) are alike. `lxc` has the raw lxc.* lines of a container as pairs.
 */
export const GuestConfig = z.object({ lxc: optionalKey(z.array(z.array(text))) }).catchall(text)

export const FeatureSupport = z.looseObject({ hasFeature: flag })

export const Snapshots = tolerantList(
  z.object({
    name: text,
    description: optionalKey(text),
    parent: optionalKey(text),
    /** Unix seconds. */
    snaptime: optionalKey(numeric),
    vmstate: optionalKey(flag),
    running: optionalKey(flag),
    /** Set while the snapshot is being created or removed, and after that has failed. */
    snapstate: optionalKey(text),
    digest: optionalKey(text),
  }),
)

export const MigratePreconditions = z.looseObject({
  running: flag,
  allowed_nodes: optionalKey(z.array(text)),
  not_allowed_nodes: optionalKey(
    z.record(
      z.string(),
      z.looseObject({
        unavailable_storages: optionalKey(z.array(text)),
        'unavailable-resources': optionalKey(z.array(text)),
        'blocking-ha-resources': optionalKey(z.array(z.looseObject({ sid: text }))),
      }),
    ),
  ),
  local_disks: z.array(
    z.looseObject({
      volid: text,
      size: optionalKey(numeric),
      cdrom: optionalKey(flag),
      drivename: optionalKey(text),
      is_unused: optionalKey(flag),
      is_vmstate: optionalKey(flag),
      is_cloudinit: optionalKey(flag),
      referenced_in_snapshot: optionalKey(z.record(z.string(), z.unknown())),
    }),
  ),
  local_resources: z.array(text),
  'dependent-ha-resources': optionalKey(z.array(text)),
  'mapped-resources': optionalKey(z.array(text)),
  'mapped-resource-info': optionalKey(z.record(z.string(), z.looseObject({ 'live-migration': optionalKey(flag) }))),
})

export const ContainerMigratePreconditions = z.looseObject({
  'not-allowed-nodes': optionalKey(
    z.record(
      z.string(),
      z.looseObject({ 'blocking-ha-resources': optionalKey(z.array(z.looseObject({ sid: text }))) }),
    ),
  ),
  'dependent-ha-resources': optionalKey(z.array(text)),
})

/** The agent's own errors arrive with status 200 (docs/dev/pve-behaviour.md §9.2). */
const AgentError = z.object({ error: z.looseObject({ class: optionalKey(text), desc: optionalKey(text) }) })

const agentReply = <S extends z.ZodType>(result: S) => z.object({ result: z.union([AgentError, result]) })

export const AgentPing = z.object({ result: z.looseObject({}) })

export const AgentInfo = agentReply(
  z.object({
    version: optionalKey(text),
    supported_commands: optionalKey(z.array(z.looseObject({ name: text, enabled: optionalKey(flag) }))),
  }),
)

/** Unlike other agent calls, this one reports errors as PVE does: a missing file is a 500. */
export const AgentExec = z.object({ pid: z.int() })

export const AgentOsinfo = agentReply(
  z.object({
    id: optionalKey(text),
    name: optionalKey(text),
    'pretty-name': optionalKey(text),
    version: optionalKey(text),
    'version-id': optionalKey(text),
    'kernel-release': optionalKey(text),
    'kernel-version': optionalKey(text),
    machine: optionalKey(text),
  }),
)

export const AgentFsinfo = agentReply(
  z.array(
    z.looseObject({
      name: text,
      mountpoint: optionalKey(text),
      type: optionalKey(text),
      'total-bytes': optionalKey(numeric),
      'used-bytes': optionalKey(numeric),
      disk: optionalKey(z.array(z.looseObject({ dev: optionalKey(text), serial: optionalKey(text) }))),
    }),
  ),
)

const IpAddress = z.looseObject({
  'ip-address': text,
  'ip-address-type': optionalKey(text),
  prefix: optionalKey(numeric),
})

export const AgentNetworkInterfaces = agentReply(
  z.array(
    z.looseObject({
      name: text,
      'hardware-address': optionalKey(text),
      'ip-addresses': optionalKey(z.array(IpAddress)),
    }),
  ),
)

export const LxcInterfaces = tolerantList(
  z.looseObject({
    name: text,
    hwaddr: optionalKey(text),
    inet: optionalKey(text),
    inet6: optionalKey(text),
    'hardware-address': optionalKey(text),
    'ip-addresses': optionalKey(z.array(IpAddress)),
  }),
)

/**
 * The port and ticket of a console, which waits ten seconds for a connection. `password` is for VNC; older releases use
 * the ticket instead.
 */
export const ConsoleTicket = z.object({ port: numeric, ticket: text, password: optionalKey(text) })
/** The port and ticket of a text console. The first line sent to it must be `user:ticket`. */
export const TerminalTicket = z.object({ port: numeric, ticket: text, user: text })
