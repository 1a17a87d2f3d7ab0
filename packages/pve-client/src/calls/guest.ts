import * as guest from '../schemas/guest.ts'
import { RrdPoint } from '../schemas/node.ts'
import { list, text, upidText } from '../wire.ts'
import { define } from './define.ts'

const rrd = { timeframe: ['hour', 'day', 'week', 'month', 'year'], cf: { maybe: ['AVERAGE', 'MAX'] } } as const
const config = { current: 'boolean?', snapshot: 'string?' } as const

export const guestCalls = {
  // `full` queries every QEMU process over QMP, and each one that hangs takes seconds.
  qemuList: define({
    method: 'GET',
    path: '/nodes/{node}/qemu',
    params: { full: 'boolean?' },
    reply: list(guest.QemuRow),
  }),
  lxcList: define({ method: 'GET', path: '/nodes/{node}/lxc', reply: list(guest.LxcRow) }),
  qemuStatus: define({ method: 'GET', path: '/nodes/{node}/qemu/{vmid}/status/current', reply: guest.QemuStatus }),
  lxcStatus: define({ method: 'GET', path: '/nodes/{node}/lxc/{vmid}/status/current', reply: guest.LxcStatus }),
  qemuConfig: define({
    method: 'GET',
    path: '/nodes/{node}/qemu/{vmid}/config',
    params: config,
    reply: guest.GuestConfig,
  }),
  lxcConfig: define({
    method: 'GET',
    path: '/nodes/{node}/lxc/{vmid}/config',
    params: config,
    reply: guest.GuestConfig,
  }),
  qemuPending: define({ method: 'GET', path: '/nodes/{node}/qemu/{vmid}/pending', reply: guest.Pending }),
  lxcPending: define({ method: 'GET', path: '/nodes/{node}/lxc/{vmid}/pending', reply: guest.Pending }),
  qemuSnapshots: define({ method: 'GET', path: '/nodes/{node}/qemu/{vmid}/snapshot', reply: guest.Snapshots }),
  lxcSnapshots: define({ method: 'GET', path: '/nodes/{node}/lxc/{vmid}/snapshot', reply: guest.Snapshots }),
  /** Whether all disks of a guest support the feature on their present storage. */
  qemuFeature: define({
    method: 'GET',
    path: '/nodes/{node}/qemu/{vmid}/feature',
    params: { feature: ['snapshot', 'clone', 'copy'] },
    reply: guest.Feature,
  }),
  lxcFeature: define({
    method: 'GET',
    path: '/nodes/{node}/lxc/{vmid}/feature',
    params: { feature: ['snapshot', 'clone', 'copy'] },
    reply: guest.Feature,
  }),
  qemuCloudinit: define({ method: 'GET', path: '/nodes/{node}/qemu/{vmid}/cloudinit', reply: guest.Cloudinit }),
  qemuCloudinitDump: define({
    method: 'GET',
    path: '/nodes/{node}/qemu/{vmid}/cloudinit/dump',
    params: { type: ['user', 'network', 'meta'] },
    reply: text,
  }),
  qemuRrd: define({ method: 'GET', path: '/nodes/{node}/qemu/{vmid}/rrddata', params: rrd, reply: list(RrdPoint) }),
  lxcRrd: define({ method: 'GET', path: '/nodes/{node}/lxc/{vmid}/rrddata', params: rrd, reply: list(RrdPoint) }),
  qemuMigratePreconditions: define({
    method: 'GET',
    path: '/nodes/{node}/qemu/{vmid}/migrate',
    params: { target: 'string?' },
    reply: guest.MigratePreconditions,
    slow: true,
  }),
  /** Available since PVE 9. */
  lxcMigratePreconditions: define({
    method: 'GET',
    path: '/nodes/{node}/lxc/{vmid}/migrate',
    params: { target: 'string?' },
    reply: guest.ContainerMigratePreconditions,
  }),
  // An agent that does not answer blocks one of the node's workers for 3 s with each call.
  agentPing: define({
    method: 'POST',
    path: '/nodes/{node}/qemu/{vmid}/agent/ping',
    reply: guest.AgentPing,
    slow: true,
  }),
  agentInfo: define({
    method: 'GET',
    path: '/nodes/{node}/qemu/{vmid}/agent/info',
    reply: guest.AgentInfo,
    slow: true,
  }),
  agentFileRead: define({
    method: 'GET',
    path: '/nodes/{node}/qemu/{vmid}/agent/file-read',
    params: { file: 'string' },
    reply: guest.AgentFileRead,
    slow: true,
  }),
  agentOsinfo: define({
    method: 'GET',
    path: '/nodes/{node}/qemu/{vmid}/agent/get-osinfo',
    reply: guest.AgentOsinfo,
    slow: true,
  }),
  agentFsinfo: define({
    method: 'GET',
    path: '/nodes/{node}/qemu/{vmid}/agent/get-fsinfo',
    reply: guest.AgentFsinfo,
    slow: true,
  }),
  agentNetworkInterfaces: define({
    method: 'GET',
    path: '/nodes/{node}/qemu/{vmid}/agent/network-get-interfaces',
    reply: guest.AgentNetworkInterfaces,
    slow: true,
  }),
  lxcInterfaces: define({
    method: 'GET',
    path: '/nodes/{node}/lxc/{vmid}/interfaces',
    reply: guest.LxcInterfaces,
    since: '8.0',
  }),

  qemuStart: define({
    method: 'POST',
    path: '/nodes/{node}/qemu/{vmid}/status/start',
    params: { timeout: 'integer?' },
    reply: upidText,
  }),
  qemuShutdown: define({
    method: 'POST',
    path: '/nodes/{node}/qemu/{vmid}/status/shutdown',
    params: { timeout: 'integer?', forceStop: 'boolean?' },
    reply: upidText,
  }),
  // `overrule-shutdown` exists since 8.2. PVE silently ignores it if the user may not stop the shutdown task.
  qemuStop: define({
    method: 'POST',
    path: '/nodes/{node}/qemu/{vmid}/status/stop',
    params: { timeout: 'integer?', 'overrule-shutdown': 'boolean?' },
    reply: upidText,
  }),
  qemuReboot: define({
    method: 'POST',
    path: '/nodes/{node}/qemu/{vmid}/status/reboot',
    params: { timeout: 'integer?' },
    reply: upidText,
  }),
  qemuReset: define({ method: 'POST', path: '/nodes/{node}/qemu/{vmid}/status/reset', reply: upidText }),
  qemuSuspend: define({
    method: 'POST',
    path: '/nodes/{node}/qemu/{vmid}/status/suspend',
    params: { todisk: 'boolean?', statestorage: 'string?' },
    reply: upidText,
  }),
  qemuResume: define({ method: 'POST', path: '/nodes/{node}/qemu/{vmid}/status/resume', reply: upidText }),
  lxcStart: define({ method: 'POST', path: '/nodes/{node}/lxc/{vmid}/status/start', reply: upidText }),
  lxcShutdown: define({
    method: 'POST',
    path: '/nodes/{node}/lxc/{vmid}/status/shutdown',
    params: { timeout: 'integer?', forceStop: 'boolean?' },
    reply: upidText,
  }),
  lxcStop: define({
    method: 'POST',
    path: '/nodes/{node}/lxc/{vmid}/status/stop',
    params: { 'overrule-shutdown': 'boolean?' },
    reply: upidText,
  }),
  lxcReboot: define({
    method: 'POST',
    path: '/nodes/{node}/lxc/{vmid}/status/reboot',
    params: { timeout: 'integer?' },
    reply: upidText,
  }),
  lxcSuspend: define({ method: 'POST', path: '/nodes/{node}/lxc/{vmid}/status/suspend', reply: upidText }),
  lxcResume: define({ method: 'POST', path: '/nodes/{node}/lxc/{vmid}/status/resume', reply: upidText }),
  qemuConsole: define({
    method: 'POST',
    path: '/nodes/{node}/qemu/{vmid}/vncproxy',
    params: { websocket: 'boolean' },
    reply: guest.ConsoleOffer,
  }),
  qemuTerminal: define({
    method: 'POST',
    path: '/nodes/{node}/qemu/{vmid}/termproxy',
    params: { serial: { maybe: ['serial0', 'serial1', 'serial2', 'serial3'] } },
    reply: guest.TerminalOffer,
  }),
  lxcTerminal: define({ method: 'POST', path: '/nodes/{node}/lxc/{vmid}/termproxy', reply: guest.TerminalOffer }),
  lxcConsole: define({
    method: 'POST',
    path: '/nodes/{node}/lxc/{vmid}/vncproxy',
    params: { websocket: 'boolean' },
    reply: guest.ConsoleOffer,
  }),
}
