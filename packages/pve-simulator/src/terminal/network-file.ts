import { restoreNetwork } from '../handlers/node-network.ts'
import { liveInterfaces, renderInterfacesFile } from '../world/interfaces.ts'
import type { Interface, Node } from '../world/node.ts'
import { type Session, toText } from './program.ts'

export const interfacesPath = '/etc/network/interfaces'

/** The file is not parsed, so only a text that the node has had before can be applied. */
const versions = new WeakMap<Node, Map<string, { rows: Interface[]; byPve: boolean }>>()

export function interfacesText(node: Node): string {
  const version = { rows: [...liveInterfaces(node)], byPve: node.networkByPve }
  const text = toText(renderInterfacesFile(version.rows, version.byPve))
  versions.set(node, new Map(versions.get(node)).set(text, version))
  return text
}

/** False for an unknown text. */
export function applyInterfacesText({ world, node }: Session, text: string): boolean {
  const version = versions.get(node)?.get(text)
  if (!version) return false
  node.networkByPve = version.byPve
  node.networkBefore = version.rows
  restoreNetwork(world, node)
  return true
}
