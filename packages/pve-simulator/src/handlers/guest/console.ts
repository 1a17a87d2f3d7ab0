import { randomBytes } from 'node:crypto'
import type { ApiCall, Handlers } from '../../protocol/context.ts'
import { ApiError } from '../../protocol/errors.ts'
import { guestShellHost, nodeShellHost } from '../../screen/shell-hosts.ts'
import { isConsoleWaiting, registerConsole, claimConsole, type ConsoleScreen } from '../../screen/waiting-consoles.ts'
import { metricsReceivedFrom, nodeMetricsOf } from '../../stats/publish.ts'
import { bootFailureOf } from '../../symptoms/boot.ts'
import { isRunning, type Guest } from '../../world/guest.ts'

type Row = Record<string, unknown>

/** Opens a console. It is available for ten seconds, on the requested node, to the holder of its ticket. */
function vncProxy(call: ApiCall, screen: ConsoleScreen): Row {
  const password = randomBytes(6).toString('base64').slice(0, 8)
  const ticket = `${screen.terminal ? '' : `${password}:`}PVEVNC:${call.world.seconds().toString(16).toUpperCase()}::${randomBytes(48).toString('base64')}`
  const port = registerConsole(call.world, { ticket, screen })
  const id = screen.vmid === undefined ? '' : String(screen.vmid)
  const type = screen.vmid === undefined ? 'vncshell' : 'vncproxy'
  const upid = call.world.tasks.start({ node: call.node.name, type, id, authid: call.authid }, async (worker) => {
    // The client does not connect any faster in a world that is sped up.
    await worker.sleep(10 * call.world.scheduler.speed)
    // By now, another console may be waiting on the same port.
    if (!isConsoleWaiting(call.world, port, ticket)) return
    claimConsole(call.world, port)
    throw new Error('connection timed out')
  })
  const reply = { upid, user: call.authid, port: String(port), ticket }
  if (screen.terminal) return reply
  return {
    ...reply,
    cert: call.world.certificates.get(call.node.name),
    ...(call.world.pve === '8.4' ? {} : { password }),
  }
}

/** The node that receives the request responds, and connects to the guest's node over SSH. */
function ofGuest(call: ApiCall, type: Guest['type'], isText = false): Row {
  const node = call.needed('node')
  const guest = call.world.guests.get(call.vmid)
  if (guest?.node !== node || guest.type !== type)
    throw new Error(
      `Configuration file 'nodes/${node}/${type === 'lxc' ? 'lxc' : 'qemu-server'}/${call.vmid}.conf' does not exist`,
    )
  const name = String(guest.config.name ?? guest.config.hostname ?? guest.vmid)
  const iso = /:iso\/([^,]+)/.exec(String(guest.config['ide2'] ?? ''))?.[1]
  const screen = { vmid: guest.vmid, name, iso, bootError: bootFailureOf(guest)?.screen, isOn: () => isRunning(guest) }
  if (!isText) return vncProxy(call, screen)
  const machine = guestShellHost(call.world, guest)
  return vncProxy(call, { ...screen, terminal: { user: call.authid, machine, refusal: refusalOf(call, guest) } })
}

/** PVE always opens the terminal. On a failure, the program behind it prints the error and exits. */
function refusalOf(call: ApiCall, guest: Guest): string | undefined {
  const { config, vmid } = guest
  if (guest.type === 'lxc') return isRunning(guest) ? undefined : `lxc-console: ${vmid}: ${vmid} is not running`
  const serial = call.text('serial')
  if (serial !== undefined && config[serial] === undefined) return `serial interface '${serial}' is not configured`
  if (![0, 1, 2, 3].some((index) => config[`serial${index}`] === 'socket')) return 'unable to find a serial interface'
  return isRunning(guest) ? undefined : `VM ${vmid} not running`
}

function nodeTerminal(call: ApiCall): Row {
  const node = call.world.node(call.needed('node'))
  const terminal = { user: call.authid, machine: nodeShellHost(call.world, node, call.authid), refusal: undefined }
  return vncProxy(call, { name: node.name, isOn: () => node.power === 'on', terminal })
}

/** Checks the ticket before the connection becomes a websocket. */
function vncWebsocket(call: ApiCall): Row {
  const port = Number(call.needed('port'))
  if (!isConsoleWaiting(call.world, port, call.needed('vncticket')))
    throw new ApiError(401, 'permission denied - invalid PVEVNC ticket')
  return { port: String(port) }
}

function metrics(call: ApiCall): Row {
  const rows: Row[] = []
  const timestamp = call.world.seconds()
  for (const node of call.world.members()) {
    const figures = nodeMetricsOf(call.world, node, call.world.now())
    const id = `node/${node.name}`
    rows.push(
      { id, timestamp, metric: 'uptime', type: 'gauge', value: figures.uptime },
      { id, timestamp, metric: 'cpu_current', type: 'gauge', value: figures.cpu },
      { id, timestamp, metric: 'mem_used', type: 'gauge', value: figures.mem },
    )
    for (const [vmid, other] of metricsReceivedFrom(call.world, call.node, node.name)?.guests ?? []) {
      const guest = `${call.world.guests.get(vmid)?.type ?? 'qemu'}/${vmid}`
      rows.push(
        { id: guest, timestamp, metric: 'uptime', type: 'gauge', value: other.uptime },
        { id: guest, timestamp, metric: 'net_in', type: 'derive', value: other.netin },
        { id: guest, timestamp, metric: 'net_out', type: 'derive', value: other.netout },
      )
    }
  }
  return { data: rows }
}

export const consoleHandlers: Handlers = {
  'POST /nodes/{node}/qemu/{vmid}/vncproxy': (call) => ofGuest(call, 'qemu'),
  'POST /nodes/{node}/lxc/{vmid}/vncproxy': (call) => ofGuest(call, 'lxc'),
  'POST /nodes/{node}/qemu/{vmid}/termproxy': (call) => ofGuest(call, 'qemu', true),
  'POST /nodes/{node}/lxc/{vmid}/termproxy': (call) => ofGuest(call, 'lxc', true),
  'POST /nodes/{node}/termproxy': nodeTerminal,
  'POST /nodes/{node}/vncshell': (call) =>
    vncProxy(call, { name: call.node.name, isOn: () => call.node.power === 'on' }),
  'GET /nodes/{node}/qemu/{vmid}/vncwebsocket': vncWebsocket,
  'GET /nodes/{node}/lxc/{vmid}/vncwebsocket': vncWebsocket,
  'GET /nodes/{node}/vncwebsocket': vncWebsocket,
  'GET /cluster/metrics/export': metrics,
  'POST /nodes/{node}/execute': () => [],
}
