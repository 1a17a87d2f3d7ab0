import { hash, seededHex } from '../sim/random.ts'
import { liveInterfaces, managementNetworkCards } from './interfaces.ts'
import type { Node } from './node.ts'

/** The MAC addresses of cards that have been renamed, by their new names. */
const renamed = new WeakMap<Node, ReadonlyMap<string, string>>()

export const macOfCard = (node: Node, card: string): string =>
  renamed.get(node)?.get(card) ?? `a8a159${seededHex(hash(`${node.name} ${card}`), 6)}`.replaceAll(/..(?!$)/g, '$&:')

/** The installer makes one bridge with the node's address. From 9.1 it can pin the cards' names as nic0, nic1. */
export function installDefaultNetwork(node: Node, renamesCards: boolean): void {
  const before = liveInterfaces(node)
  const [management] = managementNetworkCards(node)
  const cards = before
    .filter(({ type }) => type === 'eth')
    .map(({ iface }, index) => ({ former: String(iface), name: renamesCards ? `nic${index}` : String(iface) }))
  renamed.set(node, new Map(cards.map(({ former, name }) => [name, macOfCard(node, former)])))
  node.network = []
  const [card, bridge] = liveInterfaces(node)
  const port = (cards.find(({ former }) => former === management) ?? cards[0])?.name ?? ''
  node.network = [
    ...cards.map(({ name }, index) => ({ ...card, iface: name, priority: 3 + index })),
    { ...bridge, bridge_ports: port, priority: 3 + cards.length },
  ]
  node.stagedNetwork = []
  node.networkChanges = undefined
  node.networkByPve = false
  node.heldNetwork = undefined
  node.cutOff = false
}
