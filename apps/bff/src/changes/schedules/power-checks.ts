import type { GuestRow, RunCheck } from '@steward/contracts'
import { say } from '@steward/runbooks'
import type { Actor } from '../../users/access/actor.ts'
import type { Planner } from '../runs/plan/plans.ts'
import { joinNames } from './guests.ts'
import { maxPlanned } from './storage-checks.ts'

/** Unlike a lock or a running task, these do not pass by themselves. */
const isLastingObstacle = ({ says }: RunCheck): boolean =>
  /^power\.(?:no-(?:media|volume|storage|file|path)|not-a-\w+|storage-disabled|media-unseen)$/.test(says.key)

/** Warns about the disks, files and paths that the first guests of a start or reboot schedule lack today. */
export async function nextStartChecks(
  actor: Actor,
  guests: readonly GuestRow[],
  makePlan: Planner,
): Promise<RunCheck[]> {
  const checks: RunCheck[] = []
  for (const guest of guests.filter(({ state }) => state !== 'unknown').slice(0, maxPlanned)) {
    const { vmid, state } = guest
    const input = { vmid, action: state === 'running' ? 'reboot' : 'start' }
    const made = await makePlan(actor, { runbook: 'guest-power', input }).catch(() => null)
    const obstacles = made?.plan.checks.filter(isLastingObstacle) ?? []
    if (obstacles.length === 0) continue
    const heading = { id: 'guest', says: say('schedule.may-not-start', { name: joinNames([guest]) }) }
    for (const { id, says } of [heading, ...obstacles])
      checks.push({ id: `start-${vmid}-${id}`, level: 'warning', says })
  }
  return checks
}
