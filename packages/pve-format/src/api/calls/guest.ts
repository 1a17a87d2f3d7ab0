import { tolerantList } from '../reply-schemas.ts'
import * as guest from '../schemas/guest.ts'
import { RrdPoint } from '../schemas/node.ts'
import { get, post, read } from './define.ts'

const rrd = { timeframe: ['hour', 'day', 'week', 'month', 'year'], cf: { maybe: ['AVERAGE', 'MAX'] } } as const
const config = { current: 'boolean?', snapshot: 'string?' } as const

export const guestCalls = {
  // `full` queries every QEMU process over QMP, and each one that hangs takes seconds.
  qemuList: read('/nodes/{node}/qemu', { params: { full: 'boolean?' } }),
  lxcList: read('/nodes/{node}/lxc'),
  qemuStatus: get('/nodes/{node}/qemu/{vmid}/status/current', guest.QemuStatus),
  lxcStatus: get('/nodes/{node}/lxc/{vmid}/status/current', guest.LxcStatus),
  qemuConfig: get('/nodes/{node}/qemu/{vmid}/config', guest.GuestConfig, { params: config }),
  lxcConfig: get('/nodes/{node}/lxc/{vmid}/config', guest.GuestConfig, { params: config }),
  /** `delete` is 1 for a removal at the next start, and 2 for a forced one. */
  qemuPending: read('/nodes/{node}/qemu/{vmid}/pending'),
  lxcPending: read('/nodes/{node}/lxc/{vmid}/pending'),
  qemuSnapshots: get('/nodes/{node}/qemu/{vmid}/snapshot', guest.Snapshots),
  lxcSnapshots: get('/nodes/{node}/lxc/{vmid}/snapshot', guest.Snapshots),
  /** Whether all disks of a guest support the feature on their present storage. */
  qemuFeature: get('/nodes/{node}/qemu/{vmid}/feature', guest.FeatureSupport, {
    params: { feature: ['snapshot', 'clone', 'copy'] },
  }),
  lxcFeature: get('/nodes/{node}/lxc/{vmid}/feature', guest.FeatureSupport, {
    params: { feature: ['snapshot', 'clone', 'copy'] },
  }),
  qemuCloudinit: read('/nodes/{node}/qemu/{vmid}/cloudinit'),
  qemuCloudinitDump: read('/nodes/{node}/qemu/{vmid}/cloudinit/dump', {
    params: { type: ['user', 'network', 'meta'] },
  }),
  qemuRrd: get('/nodes/{node}/qemu/{vmid}/rrddata', tolerantList(RrdPoint), { params: rrd }),
  lxcRrd: get('/nodes/{node}/lxc/{vmid}/rrddata', tolerantList(RrdPoint), { params: rrd }),
  qemuMigratePreconditions: get('/nodes/{node}/qemu/{vmid}/migrate', guest.MigratePreconditions, {
    params: { target: 'string?' },
    slow: true,
  }),
  /** Available since PVE 9. */
  lxcMigratePreconditions: get('/nodes/{node}/lxc/{vmid}/migrate', guest.ContainerMigratePreconditions, {
    params: { target: 'string?' },
  }),
  // An agent that does not answer blocks one of the node's workers for 3 s with each call.
  agentPing: post('/nodes/{node}/qemu/{vmid}/agent/ping', guest.AgentPing, { slow: true }),
  agentInfo: get('/nodes/{node}/qemu/{vmid}/agent/info', guest.AgentInfo, { slow: true }),
  agentExec: post('/nodes/{node}/qemu/{vmid}/agent/exec', guest.AgentExec, {
    params: { command: 'array', 'input-data': 'string?' },
    slow: true,
  }),
  agentExecStatus: read('/nodes/{node}/qemu/{vmid}/agent/exec-status', {
    params: { pid: 'integer' },
    slow: true,
    // The agent would send up to 16 MiB of a guest's output.
    maxBytes: 2 * 1024 ** 2,
  }),
  agentFileRead: read('/nodes/{node}/qemu/{vmid}/agent/file-read', {
    params: { file: 'string' },
    slow: true,
  }),
  agentOsinfo: get('/nodes/{node}/qemu/{vmid}/agent/get-osinfo', guest.AgentOsinfo, { slow: true }),
  agentFsinfo: get('/nodes/{node}/qemu/{vmid}/agent/get-fsinfo', guest.AgentFsinfo, { slow: true }),
  agentNetworkInterfaces: get('/nodes/{node}/qemu/{vmid}/agent/network-get-interfaces', guest.AgentNetworkInterfaces, {
    slow: true,
  }),
  lxcInterfaces: get('/nodes/{node}/lxc/{vmid}/interfaces', guest.LxcInterfaces, { since: '8.0' }),

  qemuConsole: post('/nodes/{node}/qemu/{vmid}/vncproxy', guest.ConsoleTicket, { params: { websocket: 'boolean' } }),
  qemuTerminal: post('/nodes/{node}/qemu/{vmid}/termproxy', guest.TerminalTicket, {
    params: { serial: { maybe: ['serial0', 'serial1', 'serial2', 'serial3'] } },
  }),
  lxcTerminal: post('/nodes/{node}/lxc/{vmid}/termproxy', guest.TerminalTicket),
  lxcConsole: post('/nodes/{node}/lxc/{vmid}/vncproxy', guest.ConsoleTicket, { params: { websocket: 'boolean' } }),
}
