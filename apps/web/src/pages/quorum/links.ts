import type { PveConfigNode } from '@steward/pve-format'
export type LinkedNode = { node: string; id: string; links: ReadonlyMap<number, string> }

/** The addresses of each node by the number of the link, and every number that is used (corosync: man/corosync.conf.5). */
export function corosyncLinksOf(rows: readonly PveConfigNode[]): { nodes: LinkedNode[]; numbers: number[] } {
  const nodes = rows
    .map((row) => ({ node: row.node, id: String(row.nodeid ?? '?'), links: addressesOf(row) }))
    .toSorted((a, b) => (a.node < b.node ? -1 : 1))
  const numbers = [...new Set(nodes.flatMap(({ links }) => [...links.keys()]))].toSorted((a, b) => a - b)
  return { nodes, numbers }
}

function addressesOf(row: PveConfigNode): Map<number, string> {
  const found = new Map<number, string>()
  for (let number = 0; number < 8; number += 1) {
    const address = row[`ring${number}_addr`]
    if (typeof address === 'string' && address !== '') found.set(number, address)
  }
  return found
}

export type LinkRedundancy =
  | { kind: 'none' }
  | { kind: 'one' }
  | { kind: 'many'; count: number }
  | { kind: 'uneven'; fewer: string[] }

export function linkRedundancyOf(nodes: readonly LinkedNode[]): LinkRedundancy {
  const maxLinks = Math.max(0, ...nodes.map(({ links }) => links.size))
  if (maxLinks === 0) return { kind: 'none' }
  const fewer = nodes.filter(({ links }) => links.size < maxLinks).map(({ node }) => node)
  if (fewer.length > 0) return { kind: 'uneven', fewer }
  return maxLinks === 1 ? { kind: 'one' } : { kind: 'many', count: maxLinks }
}
