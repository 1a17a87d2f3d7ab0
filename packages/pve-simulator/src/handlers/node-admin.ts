import { resolveOwnName } from '../cluster/addresses.ts'
import { powerOff, powerOn, stopGuestsForShutdown, wakeOnLan } from '../cluster/boot.ts'
import { hasBrokenCorosync } from '../cluster/corosync-file.ts'
import { scheduleMembershipUpdate } from '../cluster/membership.ts'
import { logService, logLines } from '../journal/events.ts'
import type { ApiCall, Handlers } from '../protocol/context.ts'
import { badParamsError, serverError } from '../protocol/errors.ts'
import { publishNodeMetrics } from '../stats/publish.ts'
import { serviceNames, type Node } from '../world/node.ts'
import type { World } from '../world/world.ts'
import { plugInNetworkCard } from './node-network.ts'

type Row = Record<string, unknown>

const titles: Readonly<Record<string, string>> = {
  corosync: 'Corosync Cluster Engine',
  cron: 'Regular background program processing daemon',
  pvestatd: 'PVE Status Daemon',
  pvedaemon: 'PVE API Daemon',
  pveproxy: 'PVE API Proxy Server',
  'pve-cluster': 'The Proxmox VE cluster filesystem',
  'pve-ha-lrm': 'PVE Local HA Resource Manager Daemon',
  'pve-ha-crm': 'PVE Cluster HA Resource Manager Daemon',
  sshd: 'OpenBSD Secure Shell server',
  pvescheduler: 'Proxmox VE scheduler',
}

const serviceRow = (node: Node, service: string): Row => {
  const state = node.services.get(service) ?? 'dead'
  const absent = ['syslog', 'systemd-timesyncd'].includes(service)
  return {
    service,
    name: service,
    desc: titles[service] ?? `${service}.service`,
    state,
    'active-state': state === 'running' ? 'active' : state === 'failed' ? 'failed' : 'inactive',
    'unit-state': absent ? 'not-found' : 'enabled',
  }
}

function needService(call: ApiCall): string {
  const service = call.needed('service')
  if (!serviceNames.includes(service))
    throw badParamsError({
      service: `value '${service}' does not have a value in the enumeration '${serviceNames.join(', ')}'`,
    })
  return service
}

/**
 * The node that receives the request sends the wake-on-LAN packet, to the MAC address in the other node's configuration
 * (pve-manager: PVE/API2/Nodes.pm).
 */
function wake({ world, params }: ApiCall): string {
  const node = world.node(String(params.node))
  if (!node.description.wakeOnLan) throw serverError(`No wake on LAN MAC address defined for '${node.name}'!`)
  wakeOnLan(world, node)
  return node.description.wakeOnLan
}

const essential = new Set(['pveproxy', 'pvedaemon', 'pve-cluster'])

function control(call: ApiCall, verb: 'start' | 'stop' | 'restart' | 'reload'): string {
  const service = needService(call)
  if (verb === 'stop' && essential.has(service))
    throw serverError(`service '${service}' is essential, cannot be stopped`)
  const { world, node } = call
  return world.tasks.start(
    { node: node.name, type: `srv${verb}`, id: service, authid: call.authid },
    async (worker) => {
      await worker.sleep(1)
      if (service === 'pveproxy' && verb !== 'start')
        for (const card of node.unlistedCards?.splice(0) ?? []) plugInNetworkCard(node, card)
      if (verb === 'reload') return
      if (service === 'corosync' && verb !== 'stop' && hasBrokenCorosync(node)) {
        setServiceState(world, node, service, 'failed')
        throw new Error(`command 'systemctl ${verb} corosync' failed: exit code 1`)
      }
      setServiceState(world, node, service, verb === 'stop' ? 'dead' : 'running')
    },
  )
}

/** Starts or stops a daemon, with its side effects. Restarting pvedaemon interrupts its tasks. */
export function setServiceState(world: World, node: Node, service: string, state: 'running' | 'dead' | 'failed'): void {
  node.services.set(service, state)
  logService(world, node, service)
  if (service === 'chrony' && state === 'running') node.description = { ...node.description, clockAhead: 0 }
  if (service === 'corosync') scheduleMembershipUpdate(world)
  if (service === 'pve-cluster' && state === 'running') {
    node.ringIp ??= node.ip
    resolveOwnName(node)
  }
  if (service === 'pve-cluster') node.quorate = state === 'running' && (!world.cluster || node.quorate)
  if (service === 'pveproxy' || service === 'pvedaemon') world.onNodeChange(node)
  if (service === 'pvestatd' && state === 'running') publishNodeMetrics(world, node)
  if (service === 'pve-cluster' && state === 'running') scheduleMembershipUpdate(world)
}

function power(call: ApiCall): null {
  const { world, node } = call
  const restarts = call.text('command') === 'reboot'
  world.record(node.name, { user: call.authid, msg: `${restarts ? 'reboot' : 'shutdown'} requested` })
  // systemd stops pvescheduler before the guests (pve-manager: services/pvescheduler.service).
  const hadScheduler = (node.services.get('pvescheduler') ?? 'running') === 'running'
  if (hadScheduler) node.services.set('pvescheduler', 'dead')
  logLines(node, world.seconds(), [`systemd-logind[655]: System is ${restarts ? 'rebooting' : 'powering down'}.`])
  stopGuestsForShutdown(world, node)
  const { powerCuts } = node
  const waitsForHa = restarts && node.quorate
  world.scheduler.after(5, function goDown() {
    if (waitsForHa && node.powerCuts === powerCuts && hasUnfrozenServices(world, node)) {
      world.scheduler.after(5, goDown)
      return
    }
    if (hadScheduler) node.services.set('pvescheduler', 'running')
    if (node.powerCuts !== powerCuts) return
    logLines(node, world.seconds(), ['systemd[1]: Shutting down.', 'systemd-journald[402]: Journal stopped'])
    powerOff(world, node)
    if (restarts) world.scheduler.after(20, () => node.powerCuts === powerCuts && powerOn(world, node))
  })
  return null
}

/** A reboot waits for the manager to freeze them, which it only does once armed (docs/dev/pve-behaviour.md §14.7). */
const hasUnfrozenServices = (world: World, node: Node): boolean =>
  world.haIgnoresAll() &&
  [...world.services.values()].some((service) => service.node === node.name && service.crm === 'started')

const at = '/nodes/{node}/services'

export const nodeAdminHandlers: Handlers = {
  [`GET ${at}`]: (call) => serviceNames.map((name) => serviceRow(call.node, name)),
  [`GET ${at}/{service}`]: () => ['state', 'start', 'stop', 'restart', 'reload'].map((subdir) => ({ subdir })),
  [`GET ${at}/{service}/state`]: (call) => serviceRow(call.node, needService(call)),
  [`POST ${at}/{service}/start`]: (call) => control(call, 'start'),
  [`POST ${at}/{service}/stop`]: (call) => control(call, 'stop'),
  [`POST ${at}/{service}/restart`]: (call) => control(call, 'restart'),
  [`POST ${at}/{service}/reload`]: (call) => control(call, 'reload'),
  'POST /nodes/{node}/status': power,
  'POST /nodes/{node}/wakeonlan': wake,
}
