import type { GuestRow, RunCheck } from '@steward/contracts'
import { usageRatio } from '@steward/pve-format'
import { advisoryCheck, reservedShare, say } from '@steward/runbooks'
import type { Viewer } from '../runs/actor.ts'
import { problemsOf, storagesOfGuest } from '../runs/reader/problems.ts'

/** Warns about storages on which a schedule's snapshots would be refused today. */
export function snapshotStorageChecks({ clusterView }: Viewer, guests: readonly GuestRow[]): RunCheck[] {
  const all = guests.flatMap(({ id }) => storagesOfGuest(clusterView, id))
  const used = new Map(all.map((storage) => [`${storage.node}/${storage.id}`, storage]))
  if (used.size === 0) return []
  const low = [...clusterView.poller.clusterState().storages.values()].flatMap((row): RunCheck[] => {
    const { node, storage } = row
    const free = 1 - (usageRatio(row) ?? 0)
    if (!used.has(`${node}/${storage}`) || free >= reservedShare || !clusterView.view.access.row.storages(row))
      return []
    const says = say('schedule.low-space', { storage, free: Math.round(free * 100), least: reservedShare * 100 })
    return [{ id: `room-${storage}`, level: 'warning', says }]
  })
  const problems = problemsOf(clusterView, [...used.values()]).map(advisoryCheck)
  return [...new Map([...low, ...problems].map((check) => [check.id, check])).values()]
}
