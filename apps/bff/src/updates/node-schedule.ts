import type { GuestRow, RunCheck, ScheduleAction } from '@steward/contracts'
import { block, listChecks, say, warn } from '@steward/runbooks'
import { reachOf } from '@steward/verdicts'
import type { SshAccessService } from '../channel/service.ts'
import { hourSec } from '../runtime/clock.ts'
import type { Actor, Viewer } from '../users/access/actor.ts'
import { canStart } from '../changes/runs/batch/plan-batch.ts'
import { isHeldUp } from '../changes/runs/batch/busy-guests.ts'
import { nothingToDo, whyNotStarted, type Firing, type FiringOutcome } from '../changes/schedules/firing.ts'
import { joinNames } from '../changes/schedules/guests.ts'
import type { ActionKind } from '../changes/schedules/action-kind.ts'
import { auditor, grant, privilegesOn } from '../changes/schedules/permissions.ts'

type NodeUpdates = Extract<ScheduleAction, { kind: 'node-updates' }>
export type NodeUpdateDeps = { channel: Pick<SshAccessService, 'provenNodes'> }

export const scheduledNodeUpdates: ActionKind<NodeUpdates, NodeUpdateDeps> = {
  catchUpSec: 2 * hourSec,
  isRootOnly: true,
  permissions: ({ nodes }) => nodes.flatMap((node) => privilegesOn(`/nodes/${node}`, 'StewardNodeUpdate')),
  grants: ({ nodes }, { hasCeph, confirmedGuests }) => [
    auditor('/'),
    // Ceph's `noout` flag is set during a reboot.
    ...(hasCeph ? [grant('/', 'StewardCephFlags')] : []),
    ...nodes.map((node) => grant(`/nodes/${node}`, 'StewardNodeUpdate')),
    ...confirmedGuests.map((vmid) => grant(`/vms/${vmid}`, 'StewardNodeUpdateGuest')),
  ],
  alwaysGrants: true,
  checks: nodeUpdateChecks,
  sshScope: (actor, { nodes }) => ({
    confirmedGuests: guestsOnNodes(actor, nodes).map(({ vmid }) => vmid),
    sshNodes: nodes,
  }),
  fire: fireNodeUpdates,
}

/** The guests that an update of these nodes may migrate or shut down. */
const guestsOnNodes = ({ clusterView }: Viewer, nodes: readonly string[]): GuestRow[] =>
  [...clusterView.poller.clusterState().guests.values()]
    .filter(({ node, template }) => !template && nodes.includes(node))
    .toSorted((a, b) => a.vmid - b.vmid)

async function nodeUpdateChecks(
  actor: Actor,
  { nodes }: NodeUpdates,
  { channel }: NodeUpdateDeps,
): Promise<RunCheck[]> {
  const unknown = nodes.find((node) => !actor.cluster.members().includes(node))
  if (unknown !== undefined) return [block('nodes', say('schedule.node-unknown', { node: unknown }))]
  const proven = await channel.provenNodes(actor.cluster.record.id)
  const withoutSsh = nodes.filter((node) => !proven.get(node)?.has('packages-upgrade'))
  const guests = guestsOnNodes(actor, nodes)
  return listChecks(
    withoutSsh.length > 0 && block('ssh', say('schedule.no-ssh', { names: withoutSsh.join(', ') })),
    warn('guests', say('schedule.confirms-guests', { count: guests.length, names: joinNames(guests, 200) })),
  )
}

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
