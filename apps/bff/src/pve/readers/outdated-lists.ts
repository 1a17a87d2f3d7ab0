import type { SectionName } from '@steward/contracts'
import type { PveResource } from '@steward/pve-format'
import type { ClusterReadings } from '@steward/cluster-state'

type Rows = readonly PveResource[] | null

/**
 * The sections that have details on what just changed in the cluster's resources. They are read at once, so they can be
 * polled rarely while nothing happens.
 */
export function outdatedLists(before: Rows, now: Rows): SectionName[] {
  if (before === null || now === null || before === now) return []
  let places: ReadonlyMap<string, PveResource> | null = null
  // Most rows have their former place, but PVE lists storages in any order.
  const lastOf = ({ id }: PveResource, index: number) => {
    const there = before[index]
    if (there?.id === id) return there
    places ??= new Map(before.map((row) => [row.id, row]))
    return places.get(id)
  }
  const isChanged = (isSame: (row: PveResource, last: PveResource) => boolean) =>
    before.length !== now.length ||
    now.some((row, index) => {
      const last = lastOf(row, index)
      return last === undefined || !isSame(row, last)
    })
  return [
    ...(isChanged(hasSameMember) ? (['status'] as const) : []),
    ...(isChanged(hasNotActed) ? (['tasks'] as const) : []),
  ]
}

/** The same member list as that of the cluster's status (pve-manager: PVE/API2/Cluster.pm resources). */
const hasSameMember = (row: PveResource, last: PveResource) => row.type !== 'node' || row.status === last.status

/** Compares the values that a task changes: whether a guest exists, runs, moves, and its lock. */
const hasNotActed = (row: PveResource, last: PveResource) =>
  row.vmid === undefined || (row.status === last.status && row.node === last.node && row.lock === last.lock)

/**
 * A new task has made a guest that the resources do not list yet. They must be read first: a new guest and its tasks
 * are hidden until it is known who may see them.
 */
export function hasUnlistedGuest(before: ClusterReadings['tasks'], { tasks, resources }: ClusterReadings): boolean {
  if (before === null || tasks === null || tasks === before) return false
  const known = new Set(before.map(({ upid }) => upid))
  const isListed = (id: string | undefined) => resources?.some(({ vmid }) => String(vmid) === id) ?? true
  return tasks.some(({ upid, type, id }) => /^(qm|vz)(create|restore)$/.test(type) && !known.has(upid) && !isListed(id))
}
