import { takeFlock } from '../guests/files.ts'
import { runMigrationTask } from '../guests/migrate.ts'
import { shutDownContainer, shutDownVm } from '../guests/power.ts'
import { startGuest } from '../guests/start.ts'
import { logLines } from '../journal/events.ts'
import type { TaskBody } from '../tasks/task.ts'
import { isRunning, type Guest } from '../world/guest.ts'
import { isServiceRunning, type Node } from '../world/node.ts'
import type { HaService, World } from '../world/world.ts'
import { powerOff, powerOn } from './boot.ts'
import { selectNode } from './ha-placement.ts'

/** Seconds between rounds of the HA manager and the local agents (pve-ha-manager: src/PVE/HA/Manager.pm, LRM.pm). */
const managerStep = 10
const agentStep = 5
const fenceAfter = 60
const recoverAfter = 130
/** An agent without services keeps its watchdog for 60 rounds (pve-ha-manager: src/PVE/HA/LRM.pm). */
const idleAfter = 600

export function startHa(world: World): void {
  // Skipping a day would otherwise take up to a million rounds that find nothing to do.
  const isIdle = (): boolean => world.services.size === 0 && !world.members().some((node) => keepsWatchdog(world, node))
  world.scheduler.poll(managerStep, () => manage(world), isIdle)
  world.scheduler.poll(
    agentStep,
    () => {
      for (const service of world.services.values()) act(world, service)
    },
    isIdle,
  )
  world.scheduler.poll(agentStep, () => watchdogs(world), isIdle)
}

const master = (world: World): Node | undefined =>
  world
    .members()
    .find((node) => node.quorate && isServiceRunning(node, 'pve-ha-crm') && isServiceRunning(node, 'corosync'))

function become(world: World, service: HaService, crm: string): void {
  if (service.crm === crm) return
  service.crm = crm
  service.since = world.now()
  world.touch()
}

function manage(world: World): void {
  const leader = master(world)
  if (!leader) return
  world.lastMaster = { node: leader.name, at: world.now() }
  for (const service of world.services.values()) {
    if (service.deleted) {
      world.services.delete(service.sid)
      for (const node of world.nodes.values()) node.haResults.delete(service.sid)
      world.touch()
    } else decide(world, leader, service)
  }
}

function decide(world: World, leader: Node, service: HaService): void {
  const guest = world.guests.get(service.vmid)
  const node = world.nodes.get(service.node)
  if (!guest || !node || world.haIgnoresAll()) return
  if (service.request === 'ignored') return become(world, service, 'ignored')
  if (world.haArmed !== 'armed') return become(world, service, 'freeze')
  if (service.crm === 'ignored') become(world, service, isRunning(guest) ? 'started' : 'stopped')
  if (service.crm === 'freeze') become(world, service, service.request === 'started' ? 'started' : 'stopped')
  if (service.crm === 'error') {
    if (service.request === 'disabled') become(world, service, 'stopped')
    return
  }
  if (!leader.members.has(node.name)) return loseNode(world, leader, service, guest)
  if (service.crm === 'migrate') return
  service.node = guest.node
  if (node.maintenance) return leaveMaintenance(world, node, service)
  returnFromMaintenance(world, service, guest)
  followRules(world, leader, service)
  if (service.target !== undefined && service.target !== guest.node) return become(world, service, 'migrate')
  const wants = service.request === 'started' || service.request === 'enabled'
  if (wants) return become(world, service, 'started')
  become(world, service, isRunning(guest) ? 'request_stop' : 'stopped')
  if (service.crm === 'stopped') service.timeout = undefined
}

const usableNodes = (world: World, { members }: Node): string[] =>
  world.members().flatMap(({ name, maintenance }) => (members.has(name) && !maintenance ? name : []))

function followRules(world: World, leader: Node, service: HaService): void {
  if (service.crm !== 'started' || service.request !== 'started') return
  const wanted = selectNode(world, service, usableNodes(world, leader))
  if (wanted !== service.node) service.target ??= wanted
}

/** Guests that were moved away for maintenance return automatically. */
function returnFromMaintenance(world: World, service: HaService, guest: Guest): void {
  const home = service.maintenanceNode
  if (home === undefined || world.nodes.get(home)?.maintenance) return
  if (guest.node === home) delete service.maintenanceNode
  else service.target = home
}

function leaveMaintenance(world: World, node: Node, service: HaService): void {
  const other = selectNode(world, service, usableNodes(world, node))
  // The local agent must first confirm the maintenance mode.
  if (world.age(node.maintenanceSince) < 15) return
  if (!other || service.request !== 'started') return
  service.maintenanceNode = service.node
  service.target = other
  become(world, service, 'migrate')
}

/**
 * An offline node is fenced after a minute. Two minutes after the loss, its services and their configurations move to
 * another node.
 */
function loseNode(world: World, leader: Node, service: HaService, guest: Guest): void {
  const node = world.nodes.get(service.node)
  const age = world.age(node?.lostAt ?? world.now())
  if (age < fenceAfter) return
  if (age < recoverAfter) return become(world, service, 'fence')
  const next = selectNode(world, service, usableNodes(world, leader))
  if (!next) return become(world, service, service.request === 'disabled' ? 'stopped' : 'recovery')
  if (
    [
      'backup',
      'mounted',
      'migrate',
      'clone',
      'rollback',
      'snapshot',
      'snapshot-delete',
      'suspending',
      'suspended',
    ].includes(String(guest.config.lock))
  )
    delete guest.config.lock
  guest.node = next
  world.touch()
  service.node = next
  service.failures = 0
  become(world, service, 'started')
}

/** The local agent starts, stops and moves guests as the manager has decided, in tasks of root. */
function act(world: World, service: HaService): void {
  const guest = world.guests.get(service.vmid)
  const node = world.nodes.get(service.node)
  if (
    !guest ||
    !node ||
    guest.node !== node.name ||
    !isServiceRunning(node, 'pve-ha-lrm') ||
    !node.quorate ||
    isBusy(world, service)
  )
    return
  service.running = service.crm === 'started' && isRunning(guest)
  const active = node.haResults.size > 0 || service.crm !== 'stopped'
  if (active && service.crm !== 'queued') node.haResults.set(service.sid, service.crm)
  if (service.request === 'ignored' || world.haArmed !== 'armed') return
  if (service.crm === 'started' && !isRunning(guest)) work(world, service, guest, 'start')
  else if (service.crm === 'request_stop' && isRunning(guest)) work(world, service, guest, 'shutdown')
  else if (service.crm === 'migrate') work(world, service, guest, 'migrate')
}

const isBusy = (world: World, service: HaService): boolean =>
  service.work !== undefined && world.tasks.byUpid.get(service.work)?.endtime === undefined

function work(world: World, service: HaService, guest: Guest, what: 'start' | 'shutdown' | 'migrate'): void {
  const lxc = guest.type === 'lxc'
  const type = what === 'migrate' ? (lxc ? 'vzmigrate' : 'qmigrate') : `${lxc ? 'vz' : 'qm'}${what}`
  const body: TaskBody = async (worker) => {
    try {
      if (what === 'start') await startGuest(world, guest, worker, true)
      else if (what === 'shutdown') await forcedShutdown(world, service, guest, worker)
      else await moveService(world, service, guest, worker)
      service.failures = 0
    } catch (error) {
      if (what !== 'shutdown') failed(world, service)
      throw error
    }
  }
  service.work = world.tasks.start({ node: guest.node, type, id: String(guest.vmid), authid: 'root@pam' }, body)
}

/** HA forces a stop: after the timeout it kills the guest's process. */
const forcedShutdown: (
  world: World,
  service: HaService,
  guest: Guest,
  worker: Parameters<TaskBody>[0],
) => Promise<void> = async (world, service, guest, worker) => {
  worker.log('task started by HA resource agent')
  await takeFlock(worker, guest)
  const options = { seconds: service.timeout ?? 60, force: true }
  await (guest.type === 'lxc'
    ? shutDownContainer(world, guest, worker, options)
    : shutDownVm(world, guest, worker, options))
}

const moveService: (
  world: World,
  service: HaService,
  guest: Guest,
  worker: Parameters<TaskBody>[0],
) => Promise<void> = async (world, service, guest, worker) => {
  worker.log('task started by HA resource agent')
  const target = service.target ?? guest.node
  await runMigrationTask(world, guest, worker, { target, online: true, withLocalDisks: true })
  service.target = undefined
  service.node = guest.node
  become(world, service, service.request === 'started' ? 'started' : 'request_stop')
}

function failed(world: World, service: HaService): void {
  service.target = undefined
  service.failures += 1
  if (service.crm === 'migrate') return become(world, service, 'started')
  if (service.failures > (service.maxRestart ?? 1) + (service.maxRelocate ?? 1)) become(world, service, 'error')
}

/** Whether a node's HA agent still holds its watchdog although it no longer has a service. */
export const keepsWatchdog = (world: World, node: Node): boolean =>
  node.haServedAt !== null && world.age(node.haServedAt) < idleAfter

/** A node with HA services resets itself a minute after it has lost quorum. */
function watchdogs(world: World): void {
  for (const node of world.members()) {
    const serves = [...world.services.values()].some(
      (service) => service.node === node.name && service.crm === 'started',
    )
    if (serves && node.quorate) node.haServedAt = world.now()
    if (node.power !== 'on') withoutLock.add(node)
    else if (node.quorate) withoutLock.delete(node)
    if (!(serves || keepsWatchdog(world, node)) || withoutLock.has(node) || node.quorate || world.haArmed !== 'armed') {
      if (node.power === 'on') lostSince.delete(node)
      continue
    }
    const since = lostSince.get(node) ?? world.now()
    lostSince.set(node, since)
    if (world.age(since) < fenceAfter) continue
    lostSince.delete(node)
    logLines(node, world.seconds(), [
      'watchdog-mux[640]: client (PID 1277) watchdog expired - disable watchdog updates',
    ])
    powerOff(world, node)
    const { powerCuts } = node
    world.scheduler.after(5, () => node.powerCuts === powerCuts && powerOn(world, node))
  }
}

/** After a boot, the agent needs quorum to get its lock, and only then opens the watchdog. */
const withoutLock = new WeakSet<Node>()
const lostSince = new WeakMap<Node, number>()
