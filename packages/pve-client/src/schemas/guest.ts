import * as z from 'zod'
import { flag, maybe, numeric, text, list } from '../wire.ts'

const pressure = {
  pressurecpusome: maybe(numeric),
  pressurecpufull: maybe(numeric),
  pressureiosome: maybe(numeric),
  pressureiofull: maybe(numeric),
  pressurememorysome: maybe(numeric),
  pressurememoryfull: maybe(numeric),
}

const common = {
  name: maybe(text),
  /** Only `running` or `stopped`. */
  status: text,
  lock: maybe(text),
  tags: maybe(text),
  template: maybe(flag),
  uptime: maybe(numeric),
  cpu: maybe(numeric),
  cpus: maybe(numeric),
  mem: maybe(numeric),
  maxmem: maybe(numeric),
  disk: maybe(numeric),
  maxdisk: maybe(numeric),
  netin: maybe(numeric),
  netout: maybe(numeric),
  diskread: maybe(numeric),
  diskwrite: maybe(numeric),
  pid: maybe(numeric),
  ...pressure,
}

const qemu = {
  ...common,
  qmpstatus: maybe(text),
  memhost: maybe(numeric),
  balloon: maybe(numeric),
  balloon_min: maybe(numeric),
  shares: maybe(numeric),
  freemem: maybe(numeric),
  ballooninfo: maybe(
    z.looseObject({
      actual: maybe(numeric),
      max_mem: maybe(numeric),
      free_mem: maybe(numeric),
      total_mem: maybe(numeric),
      last_update: maybe(numeric),
    }),
  ),
  blockstat: maybe(
    z.record(
      z.string(),
      z.looseObject({
        failed_rd_operations: maybe(numeric),
        failed_wr_operations: maybe(numeric),
        account_failed: maybe(flag),
      }),
    ),
  ),
  nics: maybe(z.record(z.string(), z.looseObject({ netin: maybe(numeric), netout: maybe(numeric) }))),
  'running-machine': maybe(text),
  'running-qemu': maybe(text),
  serial: maybe(flag),
}

const container = { ...common, type: maybe(text), swap: maybe(numeric), maxswap: maybe(numeric) }

/** `managed`: HA manages the guest; `state` is HA's own state, not the guest's. */
const ha = maybe(z.looseObject({ managed: maybe(flag), state: maybe(text), group: maybe(text) }))

export const QemuRow = z.object({ vmid: numeric, ...qemu })
export const LxcRow = z.object({ vmid: numeric, ...container })

export const QemuStatus = z.object({
  vmid: numeric,
  ...qemu,
  ha,
  /** Whether the guest agent is enabled in the configuration, even if it does not respond. */
  agent: maybe(flag),
  spice: maybe(flag),
  clipboard: maybe(text),
})

export const LxcStatus = z.object({ vmid: maybe(numeric), ...container, ha })

/**
 * A configuration as in PVE's file: every value is a string, whatever its JSON type, so that VMs ("memory":"128") and
 * containers ("memory":64) are alike. `lxc` has the raw lxc.* lines of a container as pairs.
 */
export const GuestConfig = z.object({ lxc: maybe(z.array(z.array(text))) }).catchall(text)

/**
 * Changes that take effect at the next start. `pending` is a new value; `delete` is 1 for a removal and 2 for a forced
 * one.
 */
export const Pending = list(z.object({ key: text, value: maybe(text), pending: maybe(text), delete: maybe(numeric) }))

export const Feature = z.looseObject({ hasFeature: flag })

export const Snapshots = list(
  z.object({
    name: text,
    description: maybe(text),
    parent: maybe(text),
    /** Unix seconds. */
    snaptime: maybe(numeric),
    vmstate: maybe(flag),
    running: maybe(flag),
    /** Set while the snapshot is being created or removed, and after that has failed. */
    snapstate: maybe(text),
    digest: maybe(text),
  }),
)

export const Cloudinit = list(z.object({ key: text, value: maybe(text), pending: maybe(text), delete: maybe(numeric) }))

export const MigratePreconditions = z.looseObject({
  running: flag,
  allowed_nodes: maybe(z.array(text)),
  not_allowed_nodes: maybe(
    z.record(
      z.string(),
      z.looseObject({
        unavailable_storages: maybe(z.array(text)),
        'unavailable-resources': maybe(z.array(text)),
        'blocking-ha-resources': maybe(z.array(z.looseObject({ sid: text }))),
      }),
    ),
  ),
  local_disks: z.array(
    z.looseObject({
      volid: text,
      size: maybe(numeric),
      cdrom: maybe(flag),
      drivename: maybe(text),
      is_unused: maybe(flag),
      is_vmstate: maybe(flag),
      is_cloudinit: maybe(flag),
      referenced_in_snapshot: maybe(z.record(z.string(), z.unknown())),
    }),
  ),
  local_resources: z.array(text),
  'dependent-ha-resources': maybe(z.array(text)),
  'mapped-resources': maybe(z.array(text)),
  'mapped-resource-info': maybe(z.record(z.string(), z.looseObject({ 'live-migration': maybe(flag) }))),
})

export const ContainerMigratePreconditions = z.looseObject({
  'not-allowed-nodes': maybe(
    z.record(z.string(), z.looseObject({ 'blocking-ha-resources': maybe(z.array(z.looseObject({ sid: text }))) })),
  ),
  'dependent-ha-resources': maybe(z.array(text)),
})

/** The agent's own errors arrive with status 200 (docs/pve-behaviour.md §9.2). */
const AgentError = z.object({ error: z.looseObject({ class: maybe(text), desc: maybe(text) }) })

const agentReply = <S extends z.ZodType>(result: S) => z.object({ result: z.union([AgentError, result]) })

export const AgentPing = z.object({ result: z.looseObject({}) })

export const AgentInfo = agentReply(
  z.object({
    version: maybe(text),
    supported_commands: maybe(z.array(z.looseObject({ name: text, enabled: maybe(flag) }))),
  }),
)

/** Unlike other agent calls, this one reports errors as PVE does: a missing file is a 500. */
export const AgentFileRead = z.object({ content: text, truncated: maybe(flag) })

export const AgentOsinfo = agentReply(
  z.object({
    id: maybe(text),
    name: maybe(text),
    'pretty-name': maybe(text),
    version: maybe(text),
    'version-id': maybe(text),
    'kernel-release': maybe(text),
    'kernel-version': maybe(text),
    machine: maybe(text),
  }),
)

export const AgentFsinfo = agentReply(
  z.array(
    z.looseObject({
      name: text,
      mountpoint: maybe(text),
      type: maybe(text),
      'total-bytes': maybe(numeric),
      'used-bytes': maybe(numeric),
      disk: maybe(z.array(z.looseObject({ dev: maybe(text), serial: maybe(text) }))),
    }),
  ),
)

const IpAddress = z.looseObject({ 'ip-address': text, 'ip-address-type': maybe(text), prefix: maybe(numeric) })

export const AgentNetworkInterfaces = agentReply(
  z.array(z.looseObject({ name: text, 'hardware-address': maybe(text), 'ip-addresses': maybe(z.array(IpAddress)) })),
)

export const LxcInterfaces = list(
  z.looseObject({
    name: text,
    hwaddr: maybe(text),
    inet: maybe(text),
    inet6: maybe(text),
    'hardware-address': maybe(text),
    'ip-addresses': maybe(z.array(IpAddress)),
  }),
)

/**
 * The port and ticket of a console, which waits ten seconds for a connection. `password` is for VNC; older releases use
 * the ticket instead.
 */
export const ConsoleOffer = z.object({ port: numeric, ticket: text, password: maybe(text) })
/** The port and ticket of a text console. The first line sent to it must be `user:ticket`. */
export const TerminalOffer = z.object({ port: numeric, ticket: text, user: text })
