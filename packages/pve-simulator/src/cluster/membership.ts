import { logMembershipChange } from '../journal/events.ts'
import { isUp, isServiceRunning, type Node } from '../world/node.ts'
import type { World } from '../world/world.ts'
import { learnAddresses } from './addresses.ts'
import { isReinstalled } from './standalone.ts'

/** Seconds until corosync detects a membership change: a token timeout and a round of messages. */
const detection = 4.5

/** Call this after a change of power, network or corosync. Each node notices it later, in its own view. */
export function scheduleMembershipUpdate(world: World): void {
  world.scheduler.after(detection, () => updateMembershipNow(world))
}

export function updateMembershipNow(world: World): void {
  for (const node of world.nodes.values()) settleNode(world, node)
}

function settleNode(world: World, node: Node): void {
  if (!isUp(node)) return
  if (!world.cluster || !node.member || isReinstalled(node)) {
    // A removed node keeps waiting for its former peers.
    const alone = node.former === undefined
    node.members = new Set([node.name])
    node.quorate = alone || node.expected === 1
    node.shownQuorate = alone
    return
  }
  if (!isServiceRunning(node, 'corosync')) {
    // pmxcfs loses its quorum but keeps the last list of members.
    node.quorate = false
    node.shownQuorate = false
    return
  }
  const present = world.members().filter((other) => world.hears(node, other))
  const names = new Set(present.map((other) => other.name))
  const grew = [...names].some((name) => !node.members.has(name))
  const changed = grew || names.size !== node.members.size
  if (grew) node.expected = undefined
  for (const name of names) if (!node.members.has(name)) shareState(world, node, name)
  const before = node.members
  node.members = names
  learnAddresses(node)
  node.quorate = hasQuorum(world, node, present)
  if (changed) {
    node.shownQuorate = node.quorate
    logMembershipChange(world, node, before)
  }
  if (node.quorate) node.corosyncShared = undefined
}

/** Nodes that reconnect exchange their data immediately. */
function shareState(world: World, node: Node, name: string): void {
  const other = world.nodes.get(name)
  if (!other || other === node) return
  const own = other.heard.get(name)
  if (own) node.heard.set(name, own)
  node.heardTasks.set(name, world.tasks.broadcast(name))
}

/**
 * Call this when the votes changed but the members did not. Corosync knows immediately, while /cluster/status still
 * shows the old state.
 */
export function applyVoteChange(world: World): void {
  for (const node of world.nodes.values()) {
    if (!isUp(node) || !node.member || !isServiceRunning(node, 'corosync')) continue
    node.quorate = hasQuorum(
      world,
      node,
      world.members().filter((other) => world.hears(node, other)),
    )
  }
}

/**
 * Call this after corosync.conf was written (delnode, join, QDevice), which also reloads the API's cluster information.
 */
export function applyCorosyncConfigChange(world: World): void {
  applyVoteChange(world)
  for (const node of world.nodes.values()) node.shownQuorate = node.quorate
}

export interface Votes {
  readonly expected: number
  readonly present: number
  readonly quorum: number
}

export function votesOf(world: World, node: Node, present: readonly Node[]): Votes {
  const qdevice = world.cluster?.qdevice
  const configured =
    world.members().reduce((sum, member) => sum + member.votes, 0) + (qdevice ? qdeviceVotes(world) : 0)
  const expected = node.expected ?? configured
  const votes =
    present.reduce((sum, other) => sum + other.votes, 0) +
    (hasQdeviceVote(world, node, present) ? qdeviceVotes(world) : 0)
  return { expected, present: votes, quorum: Math.floor(expected / 2) + 1 }
}

function hasQuorum(world: World, node: Node, present: readonly Node[]): boolean {
  const votes = votesOf(world, node, present)
  return votes.present >= votes.quorum
}

/**
 * With an odd number of nodes, the QDevice gets one vote fewer than there are nodes (pve-cluster:
 * src/PVE/CLI/pvecm.pm).
 */
function qdeviceVotes(world: World): number {
  const nodes = world.members().length
  return nodes % 2 === 0 ? 1 : Math.max(1, nodes - 1)
}

/** Between two equal halves, the one with the lowest node id gets the QDevice's vote. */
function hasQdeviceVote(world: World, node: Node, present: readonly Node[]): boolean {
  const qdevice = world.cluster?.qdevice
  if (!qdevice?.connected || qdevice.stoppedOn.has(node.name)) return false
  const alive = world.members().filter((member) => isServiceRunning(member, 'corosync'))
  const largest = Math.max(...alive.map((candidate) => alive.filter((other) => world.hears(candidate, other)).length))
  if (present.length < largest) return false
  const lowest = alive.toSorted((a, b) => a.id - b.id)[0]
  return present.length > alive.length / 2 || present.some((other) => other === lowest)
}
