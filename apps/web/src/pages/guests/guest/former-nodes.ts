import type { GuestRow, NodeRow, TaskRow } from '@steward/contracts'
import { reachOf } from '@steward/verdicts'

const maxQueried = 8

type Seen = {
  nodes: readonly Pick<NodeRow, 'name' | 'state' | 'unknown'>[]
  tasks: readonly Pick<TaskRow, 'node' | 'subject'>[]
}

/** Other nodes that may keep tasks of this guest from before a migration. In a large cluster only those known to have some. */
export function formerNodesOf(guest: Pick<GuestRow, 'id' | 'node'>, { nodes, tasks }: Seen): string[] {
  const others = nodes.flatMap((row) => (row.name !== guest.node && reachOf(row).isMember ? [row.name] : []))
  if (others.length < maxQueried) return others
  const known = new Set(tasks.flatMap(({ node, subject }) => (subject === guest.id ? [node] : [])))
  return others.filter((name) => known.has(name)).slice(0, maxQueried)
}
