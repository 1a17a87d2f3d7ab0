import type { ClusterStatus, GuestRow, NodeRow, StorageRow, TaskRow } from '@steward/contracts'
import { sanitizeInlineName } from '../ui/index.ts'

/** The live lists of a cluster together. */
export type ClusterData = {
  cluster: ClusterStatus
  guests: readonly GuestRow[]
  nodes: readonly NodeRow[]
  storages: readonly StorageRow[]
  tasks: readonly TaskRow[]
}

export const guestName = (guest: Pick<GuestRow, 'name' | 'id'>): string => sanitizeInlineName(guest.name ?? guest.id)

/** Other users' tasks need Sys.Audit on `/`, like the votes. Without it, an empty list does not mean no tasks. */
export const seesOwnTasksOnly = (cluster: ClusterStatus): boolean => cluster.quorum.unknown === 'no-right'

/**
 * Whether a node without known guests may still have some: PVE leaves out guests that the user may not see. So without
 * permission for the node, or without any guest at all, their number is unknown.
 */
export function mayHideGuests(node: NodeRow, { guests, nodes }: Pick<ClusterData, 'guests' | 'nodes'>): boolean {
  if (guests.length === 0) return nodes.some(({ unknown }) => unknown === 'no-right')
  return node.unknown === 'no-right' && !guests.some((guest) => guest.node === node.name && !guest.template)
}

export const sectionOf = (cluster: ClusterStatus, name: ClusterStatus['parts'][number]['part']) =>
  cluster.parts.find(({ part: section }) => section === name)
