import { hostLookupError, requireResolvableNode } from '../cluster/addresses.ts'
import { isReinstalled } from '../cluster/standalone.ts'
import { isUp, isServiceRunning, type Node } from '../world/node.ts'
import type { World } from '../world/world.ts'
import { ApiError } from './errors.ts'

/** The error for a failed request between nodes. AnyEvent::HTTP's error becomes the status line, without a body. */
const hop = (status: 595 | 596, text: string): ApiError => new ApiError(status, text, { emptyBody: true })

const innerTimeout = 30

/** The delay until an offline node is detected: at first packets are lost, later the ARP table reports it at once. */
function lostAfter(age: number): { seconds: number; text: string } {
  if (age < 10) return { seconds: innerTimeout, text: 'Connection timed out' }
  if (age < 15) return { seconds: 26, text: 'No route to host' }
  if (age < 25) return { seconds: 20, text: 'No route to host' }
  if (age < 40) return { seconds: 12, text: 'No route to host' }
  return { seconds: age < 60 ? 1.6 : 0.8, text: 'No route to host' }
}

/** Returns the node in the path. If it cannot be reached, throws PVE's error after its delay. */
export async function forwardToNode(world: World, entry: Node, name: string): Promise<Node> {
  const target = world.nodes.get(name)
  const known = target !== undefined && (world.foldersOf(entry).has(name) || target.former !== undefined)
  if (!target || !known) throw hostLookupError(name)
  if (target === entry) return target
  requireResolvableNode(world, entry, name)
  if (!world.linked(entry, target) || target.power !== 'on') {
    const lost = target.hung
      ? { seconds: innerTimeout, text: 'Connection timed out' }
      : lostAfter(world.age(target.lostAt))
    await world.scheduler.sleep(lost.seconds)
    throw hop(target.hung ? 596 : 595, lost.text)
  }
  if (entry.member && (isReinstalled(target) || (!target.member && !world.ghosts.has(name))))
    throw hop(596, 'error:0A000086:SSL routines::certificate verify failed')
  if (!isServiceRunning(target, 'pveproxy') || !target.apiOpen) throw hop(595, 'Connection refused')
  if (target.frozen.has('pveproxy')) {
    await world.scheduler.sleep(innerTimeout)
    throw hop(596, 'Connection timed out')
  }
  // The forwarding node keeps working and gives up after its timeout; the worker on the other node keeps waiting.
  let isHere = false
  const there = requireClusterFileSystem(world, target).finally(() => (isHere = true))
  const gaveUp = world.scheduler.sleep(innerTimeout).then(() => {
    if (!isHere) throw hop(596, 'Connection timed out')
  })
  there.catch(() => {})
  gaveUp.catch(() => {})
  await Promise.race([there, gaveUp])
  return target
}

const proxyWorkers = 3

/**
 * Each call reads permissions from pmxcfs. While pmxcfs hangs, the worker is blocked, even if the client has gone. Once
 * all workers are blocked, no request is read (pve-http-server: PVE/APIServer/AnyEvent.pm).
 */
async function untilThawed(world: World, node: Node): Promise<void> {
  const worker = Symbol('worker')
  while (node.frozen.has('pmxcfs')) {
    if (node.blockedWorkers.size < proxyWorkers) node.blockedWorkers.add(worker)
    await world.scheduler.sleep(0.2)
  }
  node.blockedWorkers.delete(worker)
}

/** Without pmxcfs, permissions cannot be read, so every call fails. */
export async function requireClusterFileSystem(world: World, node: Node): Promise<void> {
  await untilThawed(world, node)
  if (!isUp(node) || node.services.get('pve-cluster') === 'running') return
  await world.scheduler.sleep(3)
  throw new ApiError(
    500,
    'RPCEnvironment init request failed: Unable to load access control list: Connection refused',
    { emptyBody: true },
  )
}

const workersPerNode = 3

/** pvedaemon has three workers. A call that waits too long for one gets no answer. */
export async function withDaemonWorker<T>(world: World, node: Node, work: () => Promise<T>): Promise<T> {
  if (!isServiceRunning(node, 'pvedaemon')) throw hop(595, 'Connection refused')
  if (node.frozen.has('pvedaemon')) {
    await world.scheduler.sleep(innerTimeout)
    throw hop(596, 'Connection timed out')
  }
  let late = false
  const timeout = new Promise<never>((_, reject) => {
    world.scheduler.after(innerTimeout, () => {
      late = true
      reject(hop(596, 'Connection timed out'))
    })
  })
  const run = async (): Promise<T> => {
    if (node.busyWorkers >= workersPerNode) await new Promise<void>((resolve) => node.waitingCalls.push(resolve))
    else node.busyWorkers += 1
    try {
      // The client has gone, so the request is never read.
      if (late) throw hop(596, 'Connection timed out')
      return await work()
    } finally {
      const next = node.waitingCalls.shift()
      if (next) next()
      else node.busyWorkers -= 1
    }
  }
  const running = run()
  running.catch(() => {})
  return Promise.race([running, timeout])
}
