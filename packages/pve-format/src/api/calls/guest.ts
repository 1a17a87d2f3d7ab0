import { tolerantList, text } from '../reply-schemas.ts'
import * as guest from '../schemas/guest.ts'
import { RrdPoint } from '../schemas/node.ts'
import { defineCall } from './define.ts'

const rrd = { timeframe: ['hour', 'day', 'week', 'month', 'year'], cf: { maybe: ['AVERAGE', 'MAX'] } } as const
const config = { current: 'boolean?', snapshot: 'string?' } as const

export const guestCalls = {
  // `full` queries every QEMU process over QMP, and each one that hangs takes seconds.
  qemuList: defineCall({
    method: 'GET',
    path: '/nodes/{node}/qemu',
    params: { full: 'boolean?' },
    reply: tolerantList(guest.QemuRow),
  }),
  lxcList: defineCall({ method: 'GET', path: '/nodes/{node}/lxc', reply: tolerantList(guest.LxcRow) }),
  qemuStatus: defineCall({ method: 'GET', path: '/nodes/{node}/qemu/{vmid}/status/current', reply: guest.QemuStatus }),
  lxcStatus: defineCall({ method: 'GET', path: '/nodes/{node}/lxc/{vmid}/status/current', reply: guest.LxcStatus }),
  qemuConfig: defineCall({
    method: 'GET',
    path: '/nodes/{node}/qemu/{vmid}/config',
    params: config,
    reply: guest.GuestConfig,
  }),
  lxcConfig: defineCall({
    method: 'GET',
    path: '/nodes/{node}/lxc/{vmid}/config',
    params: config,
    reply: guest.GuestConfig,
  }),
  qemuPending: defineCall({ method: 'GET', path: '/nodes/{node}/qemu/{vmid}/pending', reply: guest.PendingChanges }),
  lxcPending: defineCall({ method: 'GET', path: '/nodes/{node}/lxc/{vmid}/pending', reply: guest.PendingChanges }),
  qemuSnapshots: defineCall({ method: 'GET', path: '/nodes/{node}/qemu/{vmid}/snapshot', reply: guest.Snapshots }),
  lxcSnapshots: defineCall({ method: 'GET', path: '/nodes/{node}/lxc/{vmid}/snapshot', reply: guest.Snapshots }),
  /** Whether all disks of a guest support the feature on their present storage. */
  qemuFeature: defineCall({
    method: 'GET',
    path: '/nodes/{node}/qemu/{vmid}/feature',
    params: { feature: ['snapshot', 'clone', 'copy'] },
    reply: guest.FeatureSupport,
  }),
  lxcFeature: defineCall({
    method: 'GET',
    path: '/nodes/{node}/lxc/{vmid}/feature',
    params: { feature: ['snapshot', 'clone', 'copy'] },
    reply: guest.FeatureSupport,
  }),
  qemuCloudinit: defineCall({ method: 'GET', path: '/nodes/{node}/qemu/{vmid}/cloudinit', reply: guest.Cloudinit }),
  qemuCloudinitDump: defineCall({
    method: 'GET',
    path: '/nodes/{node}/qemu/{vmid}/cloudinit/dump',
    params: { type: ['user', 'network', 'meta'] },
    reply: text,
  }),
  qemuRrd: defineCall({
    method: 'GET',
    path: '/nodes/{node}/qemu/{vmid}/rrddata',
    params: rrd,
    reply: tolerantList(RrdPoint),
  }),
  lxcRrd: defineCall({
    method: 'GET',
    path: '/nodes/{node}/lxc/{vmid}/rrddata',
    params: rrd,
    reply: tolerantList(RrdPoint),
  }),
  qemuMigratePreconditions: defineCall({
    method: 'GET',
    path: '/nodes/{node}/qemu/{vmid}/migrate',
    params: { target: 'string?' },
    reply: guest.MigratePreconditions,
    slow: true,
  }),
  /** Available since PVE 9. */
  lxcMigratePreconditions: defineCall({
    method: 'GET',
    path: '/nodes/{node}/lxc/{vmid}/migrate',
    params: { target: 'string?' },
    reply: guest.ContainerMigratePreconditions,
  }),
  // An agent that does not answer blocks one of the node's workers for 3 s with each call.
  agentPing: defineCall({
    method: 'POST',
    path: '/nodes/{node}/qemu/{vmid}/agent/ping',
    reply: guest.AgentPing,
    slow: true,
  }),
  agentInfo: defineCall({
    method: 'GET',
    path: '/nodes/{node}/qemu/{vmid}/agent/info',
    reply: guest.AgentInfo,
    slow: true,
  }),
  agentExec: defineCall({
    method: 'POST',
    path: '/nodes/{node}/qemu/{vmid}/agent/exec',
    params: { command: 'array', 'input-data': 'string?' },
    reply: guest.AgentExec,
    slow: true,
  }),
  agentExecStatus: defineCall({
    method: 'GET',
    path: '/nodes/{node}/qemu/{vmid}/agent/exec-status',
    params: { pid: 'integer' },
    reply: guest.AgentExecStatus,
    slow: true,
    // The agent would send up to 16 MiB of a guest's output.
    maxBytes: 2 * 1024 ** 2,
  }),
  agentFileRead: defineCall({
    method: 'GET',
    path: '/nodes/{node}/qemu/{vmid}/agent/file-read',
    params: { file: 'string' },
    reply: guest.AgentFileRead,
    slow: true,
  }),
  agentOsinfo: defineCall({
    method: 'GET',
    path: '/nodes/{node}/qemu/{vmid}/agent/get-osinfo',
    reply: guest.AgentOsinfo,
    slow: true,
  }),
  agentFsinfo: defineCall({
    method: 'GET',
    path: '/nodes/{node}/qemu/{vmid}/agent/get-fsinfo',
    reply: guest.AgentFsinfo,
    slow: true,
  }),
  agentNetworkInterfaces: defineCall({
    method: 'GET',
    path: '/nodes/{node}/qemu/{vmid}/agent/network-get-interfaces',
    reply: guest.AgentNetworkInterfaces,
    slow: true,
  }),
  lxcInterfaces: defineCall({
    method: 'GET',
    path: '/nodes/{node}/lxc/{vmid}/interfaces',
    reply: guest.LxcInterfaces,
    since: '8.0',
  }),

  qemuConsole: defineCall({
    method: 'POST',
    path: '/nodes/{node}/qemu/{vmid}/vncproxy',
    params: { websocket: 'boolean' },
    reply: guest.ConsoleTicket,
  }),
  qemuTerminal: defineCall({
    method: 'POST',
    path: '/nodes/{node}/qemu/{vmid}/termproxy',
    params: { serial: { maybe: ['serial0', 'serial1', 'serial2', 'serial3'] } },
    reply: guest.TerminalTicket,
  }),
  lxcTerminal: defineCall({ method: 'POST', path: '/nodes/{node}/lxc/{vmid}/termproxy', reply: guest.TerminalTicket }),
  lxcConsole: defineCall({
    method: 'POST',
    path: '/nodes/{node}/lxc/{vmid}/vncproxy',
    params: { websocket: 'boolean' },
    reply: guest.ConsoleTicket,
  }),
}
