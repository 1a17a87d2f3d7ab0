import type { GuestRow, ScheduleAction } from '@steward/contracts'
import { say } from '@steward/runbooks'
import { reachOf } from '@steward/verdicts'
import type { Viewer } from '../users/access/actor.ts'
import { canStart } from '../changes/runs/batch/plan-batch.ts'
import { isHeldUp } from '../changes/runs/batch/busy-guests.ts'
import { nothingToDo, whyNotStarted, type Firing, type FiringOutcome } from '../changes/schedules/firing.ts'
import { joinNames } from '../changes/schedules/guests.ts'

type NodeUpdates = Extract<ScheduleAction, { kind: 'node-updates' }>

/** The guests that an update of these nodes may migrate or shut down. */
export const guestsOnNodes = ({ clusterView }: Viewer, nodes: readonly string[]): GuestRow[] =>
  [...clusterView.poller.clusterState().guests.values()]
    .filter(({ node, template }) => !template && nodes.includes(node))
    .toSorted((a, b) => a.vmid - b.vmid)

export async function fireNodeUpdates(
  { schedule, actor, mayWait, makePlan }: Firing,
  { nodes, runningGuests }: NodeUpdates,
): Promise<FiringOutcome> {
  const made = await makePlan(actor, { runbook: 'cluster-update', input: { nodes, runningGuests } })
  if (made.plan.checks.some(({ says }) => says.key === 'update.none-at-all')) {
    const known = actor.clusterView.poller.clusterState().nodes
    const away = nodes.filter((node) => !reachOf(known.get(node)).isMember)
    return away.length === 0 ? nothingToDo : { kind: 'failed', says: say('update.offline', { names: away.join(', ') }) }
  }
  // The token cannot touch other guests, but HA and the reboot itself would.
  const { confirmedGuests, savedAt } = schedule.recurring
  const unconfirmed = guestsOnNodes(actor, nodes).filter(
    ({ id, vmid, state }) =>
      state !== 'stopped' && (!confirmedGuests.includes(vmid) || actor.cluster.identities.originOf(id).since > savedAt),
  )
  if (unconfirmed.length > 0)
    return { kind: 'failed', says: say('schedule.unconfirmed', { names: joinNames(unconfirmed) }) }
  const children = made.children ?? []
  const isWaiting = isHeldUp(made) || children.some(isHeldUp) || made.plan.checks.some(({ passes }) => passes)
  if (isWaiting && mayWait) return { kind: 'wait' }
  const unable = [...children, made].find((plan) => !canStart(plan))
  if (unable || isWaiting) return { kind: 'failed', says: unable ? whyNotStarted(unable) : say('schedule.busy') }
  const byHand = children.filter(({ plan }) =>
    plan.steps.some(({ act }) => act.kind === 'person' || (act.kind === 'shell' && act.by === 'hand')),
  )
  if (byHand.length === 0) return { kind: 'start', made, omitted: null }
  return {
    kind: 'failed',
    says: say('schedule.no-ssh', { names: byHand.map(({ plan }) => plan.subject.id).join(', ') }),
  }
}
