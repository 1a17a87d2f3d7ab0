import { serverError, type ApiError } from '../protocol/errors.ts'
import type { Node } from '../world/node.ts'
import type { World } from '../world/world.ts'

/** Worlds in which node names resolve neither in DNS nor through the other nodes' /etc/hosts. */
const withoutDns = new WeakSet<World>()
/**
 * The members that a node has seen since it booted. A node without an entry has not rebooted, and so has seen them all.
 */
const seenSinceBoot = new WeakMap<Node, Set<string>>()

export const removeFromDns = (world: World): void => void withoutDns.add(world)

export const forgetAddresses = (node: Node): void => void seenSinceBoot.set(node, new Set([node.name]))

export function learnAddresses(node: Node): void {
  for (const name of node.members) seenSinceBoot.get(node)?.add(name)
}

export const hostLookupError = (name: string): ApiError =>
  serverError(
    `hostname lookup '${name}' failed - failed to get address info for: ${name}: Temporary failure in name resolution`,
  )

/**
 * Throws if a node's address cannot be resolved. pmxcfs only has the addresses of nodes that it has seen; for others
 * PVE asks the resolver (pve-cluster: src/PVE/Cluster.pm, remote_node_ip).
 */
export function requireResolvableNode(world: World, viewer: Node, name: string): void {
  if (withoutDns.has(world) && seenSinceBoot.get(viewer)?.has(name) === false) throw hostLookupError(name)
}

/** Takes the node's address from its /etc/hosts. In a cluster, that happens only when pmxcfs starts. */
export function resolveOwnName(node: Node): void {
  const lines = node.hostsFile?.split('\n').map((line) => line.trim().split(/\s+/))
  node.ip = lines?.find((words) => words.includes(node.name))?.[0] ?? node.ip
}
