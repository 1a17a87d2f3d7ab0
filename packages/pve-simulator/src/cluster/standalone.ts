import type { Node } from '../world/node.ts'
import { isOnNode } from '../world/storage.ts'
import { World } from '../world/world.ts'
import { isDefaultStorage } from './boot-disk.ts'

/** `clusterConfig`: the node's file in the cluster's /etc/pve, which the join brings back. */
const installations = new WeakMap<Node, { world: World; clusterConfig: Node['config'] }>()

/** Whether the node has a new installation that has not joined. The cluster may still list the old one. */
export const isReinstalled = (node: Node): boolean => installations.has(node)

/** The world as a node's API and shell show it. */
export const worldSeenBy = (world: World, node: Node): World => installations.get(node)?.world ?? world

/** Gives a reinstalled member an /etc/pve of its own, with nothing but root and the installer's storages. */
export function beginStandalone(outer: World, node: Node): void {
  const world = new World(outer.scenario, outer.pve, outer)
  world.nodes.set(node.name, node)
  world.onNodeChange = (changed) => outer.onNodeChange(changed)
  world.access.addUser({ userid: 'root@pam', password: outer.access.users.get('root@pam')?.password ?? '' })
  for (const storage of outer.storages.values())
    if (isDefaultStorage(storage) && isOnNode(storage, node.name))
      world.storages.set(storage.id, { ...storage, config: { ...storage.config }, nodes: undefined, volumes: [] })
  installations.set(node, { world, clusterConfig: installations.get(node)?.clusterConfig ?? node.config })
  node.config = {}
}

export function endStandalone(node: Node): void {
  node.config = installations.get(node)?.clusterConfig ?? node.config
  installations.delete(node)
}
