import type { GuestRow, RunCheck } from '@steward/contracts'
import { advisoryCheck, say } from '@steward/runbooks'
import type { Actor } from '../../users/access/actor.ts'
import type { Planner } from '../runs/plan/plans.ts'
import { problemsOf, storagesOfGuest } from '../runs/reader/problems.ts'

/** Each plan takes several requests. */
export const maxPlanned = 10

const stopsSnapshot = ({ id, level, unchecked }: RunCheck): boolean =>
  /^(?:room|metadata|reserved|open|problem)-/.test(id) && (level === 'block' || unchecked === true)

/**
 * Warns about the storages that would stop a schedule's snapshots today, and about their problems. It plans a snapshot
 * of one guest on each.
 */
export async function snapshotStorageChecks(
  actor: Actor,
  guests: readonly GuestRow[],
  makePlan: Planner,
): Promise<RunCheck[]> {
  const { clusterView } = actor
  const storagesOf = ({ id }: GuestRow) =>
    storagesOfGuest(clusterView, id).map((storage) => [`${storage.node}/${storage.id}`, storage] as const)
  const unchecked = new Map(guests.flatMap(storagesOf))
  if (unchecked.size === 0) return []
  const problems = problemsOf(clusterView, [...unchecked.values()])
  const found: RunCheck[] = []
  let planned = 0
  for (const guest of guests) {
    if (guest.state === 'unknown' || !storagesOf(guest).some(([place]) => unchecked.has(place))) continue
    if ((planned += 1) > maxPlanned) break
    const input = { vmid: guest.vmid, series: 'plan', label: '0', 'keep-last': 1 }
    const made = await makePlan(actor, { runbook: 'guest-snapshot-rotate', input }).catch(() => null)
    // A plan that its own checks block, as for a locked guest, has not looked at any storage.
    if (!made?.plan.effects?.length) continue
    for (const [place] of storagesOf(guest)) unchecked.delete(place)
    for (const { overrideKey: _, ...check } of made.plan.checks.filter(stopsSnapshot))
      found.push({ ...check, level: 'warning' })
  }
  const checks = [
    ...[...unchecked.values()].map(({ id: storage }): RunCheck => ({
      id: `room-${storage}`,
      level: 'warning',
      unchecked: true,
      says: say('safety.space-unchecked', { storage }),
    })),
    ...problems.filter(({ id }) => !found.some(({ problem }) => problem?.id === id)).map(advisoryCheck),
    ...found,
  ]
  return [...new Map(checks.map((check) => [check.id, check])).values()]
}
