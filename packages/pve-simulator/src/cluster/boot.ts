import { handleGuestExit } from '../guests/power.ts'
import { startGuest } from '../guests/start.ts'
import { logBoot } from '../journal/events.ts'
import { publishNodeMetrics } from '../stats/publish.ts'
import type { TaskWorker } from '../tasks/task.ts'
import { isRunning, isTemplate, type Guest } from '../world/guest.ts'
import type { Node } from '../world/node.ts'
import type { World } from '../world/world.ts'
import { forgetAddresses } from './addresses.ts'
import { scheduleMembershipUpdate } from './membership.ts'
import { isReinstalled } from './standalone.ts'

export interface StartAllOptions {
  readonly force: boolean
  readonly vmids: readonly number[]
  readonly authid: string
}

/** A guest that HA ignores starts and stops like any other (pve-ha-manager: src/PVE/HA/Config.pm). */
function isLeftToHa(world: World, guest: Guest): boolean {
  const service = world.haManaged(guest)
  return service !== undefined && service.request !== 'ignored' && !world.haIgnoresAll()
}

/**
 * The `startall` task: waits for quorum, clears the locks of interrupted backups, then starts the guests one by one
 * (pve-manager: PVE/API2/Nodes.pm).
 */
export async function runStartAllTask(
  world: World,
  node: Node,
  worker: TaskWorker,
  options: StartAllOptions,
): Promise<void> {
  if (!world.isWritable(node)) {
    worker.log('waiting for quorum ...')
    while (!world.isWritable(node)) await worker.sleep(1)
  }
  for (const guest of world.guestsOn(node.name)) {
    const wanted = options.vmids.length === 0 || options.vmids.includes(guest.vmid)
    const auto = options.force || Number(guest.config.onboot ?? 0) === 1
    if (!wanted || !auto || isTemplate(guest) || isRunning(guest) || isLeftToHa(world, guest)) continue
    worker.log(`Starting ${guest.type === 'lxc' ? 'CT' : 'VM'} ${guest.vmid}`)
    const type = guest.type === 'lxc' ? 'vzstart' : 'qmstart'
    const upid = world.tasks.start(
      { node: node.name, type, id: String(guest.vmid), authid: options.authid },
      (starter) => startGuest(world, guest, starter),
    )
    const task = world.tasks.byUpid.get(upid)
    await worker.until(() => task?.endtime !== undefined, 300)
  }
}

/** The `stopall` task that begins an orderly shutdown (pve-manager: services/pve-guests.service). */
export function stopGuestsForShutdown(world: World, node: Node): void {
  const asRoot = { node: node.name, authid: 'root@pam' }
  world.tasks.start({ ...asRoot, type: 'stopall', id: '' }, (worker) => worker.sleep(4))
  for (const guest of world.guestsOn(node.name)) {
    if (!isRunning(guest) || isLeftToHa(world, guest)) continue
    const type = guest.type === 'lxc' ? 'vzshutdown' : 'qmshutdown'
    world.tasks.start({ ...asRoot, type, id: String(guest.vmid) }, async (worker) => {
      await worker.sleep(3)
      handleGuestExit(world, guest)
    })
  }
}

/** Cuts a node's power. Its guests and tasks stop immediately, and the other nodes only notice later. */
export function powerOff(world: World, node: Node): void {
  if (node.power === 'off') return
  node.power = 'off'
  node.frozen.clear()
  node.haResults.clear()
  node.haServedAt = null
  node.hung = false
  node.lostAt = world.now()
  node.apiOpen = false
  for (const guest of world.guestsOn(node.name)) {
    handleGuestExit(world, guest)
    while (guest.flock.owner) guest.flock.forget(guest.flock.owner)
  }
  world.tasks.losePower(node.name)
  node.busyWorkers = 0
  node.blockedWorkers.clear()
  node.waitingCalls.length = 0
  node.heard.clear()
  world.onNodeChange(node)
  scheduleMembershipUpdate(world)
}

/**
 * Boots a node. Its API port stays closed until there is quorum, for at most 80 s (pveproxy waits for `pvecm
 * updatecerts`).
 */
export function powerOn(world: World, node: Node): void {
  if (node.power !== 'off') return
  node.power = 'booting'
  const { powerCuts } = node
  world.scheduler.after(25, () => {
    if (node.powerCuts !== powerCuts) return
    logBoot(world, node)
    node.power = 'on'
    node.bootedAt = world.now()
    node.kernel = node.nextKernel
    node.lostAt = 0
    node.members = new Set([node.name])
    forgetAddresses(node)
    node.quorate = !world.cluster || isReinstalled(node)
    node.shownQuorate = node.quorate
    node.expected = undefined
    node.corosyncVersion = undefined
    for (const [name, state] of node.services) if (state === 'failed') node.services.set(name, 'running')
    world.tasks.boot(node.name)
    scheduleMembershipUpdate(world)
    world.scheduler.after(5, () => openWhenQuorate(world, node, 80))
  })
}

/** A Wake-on-LAN packet has reached the node's card. */
export function wakeOnLan(world: World, node: Node): void {
  if (!node.isUnplugged) powerOn(world, node)
}

function openWhenQuorate(world: World, node: Node, left: number): void {
  if (node.power !== 'on') return
  if (!node.quorate && left > 0 && !isReinstalled(node)) {
    world.scheduler.after(1, () => openWhenQuorate(world, node, left - 1))
    return
  }
  node.apiOpen = true
  world.onNodeChange(node)
  // The guests that the cluster lists under a reinstalled node's name belong to the old installation.
  if (isReinstalled(node)) return
  removeBackupLocks(world, node)
  publishNodeMetrics(world, node)
  world.tasks.start({ node: node.name, type: 'startall', id: '', authid: 'root@pam' }, (worker) =>
    runStartAllTask(world, node, worker, { force: false, vmids: [], authid: 'root@pam' }),
  )
}

/** The backup lock is the only one that PVE removes by itself, because no backup survives a reboot. */
function removeBackupLocks(world: World, node: Node): void {
  if (!world.isWritable(node)) return
  for (const guest of world.guestsOn(node.name)) if (guest.config.lock === 'backup') delete guest.config.lock
  world.touch()
}

export function setNodeHung(world: World, node: Node, hung: boolean): void {
  node.hung = hung
  node.lostAt = hung ? world.now() : 0
  scheduleMembershipUpdate(world)
}
