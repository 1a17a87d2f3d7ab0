import { keepsWatchdog } from '../cluster/ha-manager.ts'
import type { ApiCall, Handlers } from '../protocol/context.ts'
import { hash, seededHex } from '../sim/random.ts'
import { isServiceRunning, type Node } from '../world/node.ts'
import type { HaService, World } from '../world/world.ts'

type Row = Record<string, unknown>

/** Formats a time like Perl's `localtime`: `Sun Nov 22 15:57:34 2026`. */
function perlTime(milliseconds: number): string {
  const [day = '', date = '', month = '', year = '', time = ''] = new Date(milliseconds)
    .toUTCString()
    .replace(',', '')
    .split(' ')
  return `${day} ${month} ${String(Number(date)).padStart(2, ' ')} ${time} ${year}`
}

const masterOf = (world: World): Node | undefined =>
  world
    .members()
    .find((node) => node.quorate && isServiceRunning(node, 'pve-ha-crm') && isServiceRunning(node, 'corosync'))

function lrmStatus(world: World, node: Node): Row {
  const age = node.power === 'on' ? 0 : world.age(node.lostAt)
  const dead = !isServiceRunning(node, 'pve-ha-lrm') && (node.power === 'on' || age > 20)
  const seconds = Math.floor((dead && node.power !== 'on' ? node.lostAt : world.now()) / 1000)
  const busy =
    keepsWatchdog(world, node) ||
    [...world.services.values()].some((service) => service.node === node.name && service.request !== 'ignored')
  const state =
    world.haArmed === 'armed'
      ? busy
        ? 'active, watchdog active'
        : 'idle, watchdog standby'
      : 'disarm mode, watchdog released'
  const shown = node.maintenance ? 'maintenance mode, watchdog active' : state
  const text = `${dead ? 'old timestamp - dead?, watchdog standby' : shown}, ${perlTime(seconds * 1000)}`
  return { id: `lrm:${node.name}`, type: 'lrm', node: node.name, timestamp: seconds, status: `${node.name} (${text})` }
}

const serviceNumbers = (service: HaService): Row => ({
  max_restart: service.maxRestart ?? 1,
  max_relocate: service.maxRelocate ?? 1,
})

function serviceRow(world: World, service: HaService): Row {
  const state = world.haIgnoresAll() ? 'ignore' : verboseState(service)
  if (service.deleted)
    return {
      id: `service:${service.sid}`,
      type: 'service',
      sid: service.sid,
      node: service.node,
      state: 'deleting',
      status: `${service.sid} (${service.node}, deleting)`,
      crm_state: service.crm,
    }
  return {
    id: `service:${service.sid}`,
    type: 'service',
    sid: service.sid,
    node: service.node,
    state,
    status: `${service.sid} (${service.node}, ${state})`,
    request_state: service.request,
    failback: service.failback ?? 1,
    ...(service.crm === 'queued' || service.crm === 'ignored' ? {} : { crm_state: service.crm }),
    ...serviceNumbers(service),
    ...(service.comment === undefined ? {} : { comment: service.comment }),
  }
}

/** The service should run, but the manager or the local agent has not started it yet. */
function verboseState(service: HaService): string {
  if (service.request === 'ignored') return 'ignored'
  if (service.crm === 'error' && service.request === 'disabled') return 'clearing error flag'
  const wanted = service.request === 'started'
  if (wanted && (service.crm === 'stopped' || (service.crm === 'started' && !service.running))) return 'starting'
  return service.crm
}

function fencing(world: World, node: Node): Row {
  if (world.services.size === 0 && world.haArmed === 'armed')
    return {
      id: 'fencing',
      type: 'fencing',
      node: node.name,
      status: 'standby (CRM watchdog standby)',
      'armed-state': 'standby',
    }
  if (world.haArmed === 'armed' && !masterWorks(world))
    return {
      id: 'fencing',
      type: 'fencing',
      node: node.name,
      status: 'standby (CRM watchdog standby)',
      'armed-state': 'standby',
    }
  const text = {
    armed: 'armed (CRM watchdog active)',
    disarming: `disarming, resource mode: ${world.haDisarmMode} (CRM watchdog active)`,
    disarmed: `disarmed, resource mode: ${world.haDisarmMode} (CRM watchdog released)`,
  }[world.haArmed]
  return {
    id: 'fencing',
    type: 'fencing',
    node: node.name,
    status: text,
    'armed-state': world.haArmed,
    ...(world.haArmed === 'armed' ? {} : { resource_mode: world.haDisarmMode }),
  }
}

function current(call: ApiCall): Row[] {
  const { world, node } = call
  const rows: Row[] = [
    {
      id: 'quorum',
      type: 'quorum',
      node: node.name,
      quorate: node.quorate ? 1 : 0,
      status: node.quorate ? 'OK' : `No quorum on node '${node.name}'!`,
    },
  ]
  const taken =
    [...world.services.values()].some((service) => service.crm !== 'queued') ||
    world.members().some((member) => member.haServedAt !== null)
  const master = taken ? (masterOf(world) ?? world.nodes.get(world.lastMaster?.node ?? '')) : undefined
  if (master) rows.push(masterRow(world, master))
  if (world.pve !== '8.4') rows.push(fencing(world, master ?? node))
  if (master) rows.push(...world.members().map((member) => lrmStatus(world, member)))
  rows.push(...[...world.services.values()].map((service) => serviceRow(world, service)))
  return rows
}

/** PVE considers a manager dead 30 seconds after its last timestamp (pve-ha-manager: src/PVE/API2/HA/Status.pm). */
const masterWorks = (world: World): boolean =>
  masterOf(world) !== undefined || world.age(world.lastMaster?.at ?? 0) <= 30

function masterRow(world: World, master: Node): Row {
  const at = masterOf(world) ? world.now() : (world.lastMaster?.at ?? 0)
  const state = masterWorks(world) ? 'active' : 'old timestamp - dead?'
  const more = world.haArmed === 'armed' ? '' : ` - ${world.haArmed}, resource mode: ${world.haDisarmMode}`
  const status = `${master.name} (${state}, ${perlTime(at)})${more}`
  return { id: 'master', type: 'master', node: master.name, timestamp: Math.floor(at / 1000), status }
}

function managerStatus(call: ApiCall): Row {
  const { world, node } = call
  const quorum = { node: node.name, quorate: node.quorate ? '1' : '0' }
  const members = world.members()
  if (world.services.size === 0 && !members.some((member) => member.haServedAt !== null))
    return { manager_status: { node_status: {} }, quorum }
  return {
    quorum,
    manager_status: {
      master_node: (masterOf(world) ?? members[0])?.name,
      timestamp: world.seconds(),
      node_status: Object.fromEntries(members.map((member) => [member.name, nodeState(member)])),
      service_status: Object.fromEntries(
        [...world.services.values()]
          .filter((service) => service.crm !== 'queued' && service.crm !== 'ignored')
          .map((service) => [service.sid, serviceStatus(service)]),
      ),
      ...requests(world),
      ...(world.haArmed === 'armed' ? {} : { disarm: { mode: world.haDisarmMode, state: world.haArmed } }),
    },
    lrm_status: Object.fromEntries(members.map((member) => [member.name, lrmState(world, member)])),
  }
}

function requests(world: World): Row {
  const selected = world.members().filter((node) => node.maintenanceAsked)
  if (selected.length === 0) return {}
  return {
    node_request: Object.fromEntries(selected.map((node) => [node.name, node.maintenance ? { maintenance: 1 } : {}])),
  }
}

const nodeState = (node: Node): string =>
  node.maintenance ? 'maintenance' : isServiceRunning(node, 'corosync') ? 'online' : 'unknown'

/** An HA service's `uid`: 22 random characters, which only the agents use. */
const uidOf = (sid: string, state: string): string =>
  Buffer.from(seededHex(hash(`${sid} ${state}`), 32), 'hex')
    .toString('base64')
    .slice(0, 22)

const serviceStatus = (service: HaService): Row => ({
  node: service.node,
  state: service.crm === 'queued' ? 'request_start' : service.crm,
  uid: uidOf(service.sid, `${service.crm} ${service.since}`),
  ...(service.crm === 'started' && service.running ? { running: 1 } : {}),
  ...(service.crm !== 'request_stop' || service.timeout === undefined ? {} : { timeout: String(service.timeout) }),
  ...(service.crm !== 'migrate' || service.target === undefined ? {} : { target: service.target }),
  ...(service.maintenanceNode === undefined ? {} : { maintenance_node: service.maintenanceNode }),
  ...(service.crm === 'error' ? { failed_nodes: [service.node] } : {}),
})

const lrmState = (world: World, node: Node): Row => ({
  mode: world.haArmed === 'armed' ? (node.maintenance ? 'maintenance' : 'active') : 'disarm',
  state:
    keepsWatchdog(world, node) || [...world.services.values()].some((service) => service.node === node.name)
      ? 'active'
      : 'wait_for_agent_lock',
  timestamp: world.seconds(),
  results: Object.fromEntries(
    [...node.haResults].map(([sid, state]) => [uidOf(sid, state), { sid, state, exit_code: 0 }]),
  ),
})

export const haStatusHandlers: Handlers = {
  'GET /cluster/ha': () => ['status', 'resources', 'groups', 'rules'].map((name) => ({ id: name })),
  'GET /cluster/ha/status': () => ['current', 'manager_status', 'arm-ha', 'disarm-ha'].map((name) => ({ name })),
  'GET /cluster/ha/status/current': current,
  'GET /cluster/ha/status/manager_status': managerStatus,
}
