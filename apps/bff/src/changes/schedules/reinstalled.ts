import type { CallResult } from '@steward/contracts'
import { say } from '@steward/runbooks'
import type { NodeInstallation } from '../../data/store/tables/saved-settings.ts'
import { isRecurring, type RecurringSchedule } from '../../data/store/tables/schedules.ts'
import type { Cluster } from '../../clusters/cluster.ts'
import { readRoles } from '../../pve/permissions/grants.ts'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import type { Actor } from '../../users/access/actor.ts'
import type { ActorTokens } from '../runs/actor-tokens.ts'
import type { Scheduler } from '../runs/schedule/scheduler.ts'
import type { AccessCheck } from './access.ts'
import { kindOf } from './action-kinds.ts'
import { isListedVmidReused, isSelected } from './guests.ts'
import { areRolesBefore9 } from './permissions.ts'
import { pausedBySteward } from './start-check.ts'
import { commentFor } from './token.ts'
import { createToken, planToken } from '../../tokens/own-tokens.ts'

/** What the reinstallation of a node means for recurring schedules. */
export type ReinstalledSchedules = {
  of(cluster: Cluster): RecurringSchedule[]
  checkAccess: AccessCheck
  /** Returns false if a schedule has fired meanwhile, and is still to be paused. */
  pause(cluster: Cluster, installation: NodeInstallation): Promise<boolean>
  pausedFor(cluster: Cluster, node: string): RecurringSchedule[]
  /** The token keeps its name, owner and grants, so the schedule gains nothing from the administrator. */
  renewToken(admin: Actor, schedule: RecurringSchedule): Promise<{ ok: boolean; results: CallResult[] }>
}

type Deps = { clock: Clock; scheduler: Scheduler; tokens: ActorTokens; checkAccess: AccessCheck }

function actsOn(
  {
    recurring: {
      definition: { action },
    },
  }: RecurringSchedule,
  cluster: Cluster,
  node: string,
): boolean {
  if ('nodes' in action) return action.nodes.includes(node)
  const guests = [...(cluster.sharedPoller()?.clusterState().guests.values() ?? [])]
  return guests.some((guest) => guest.node === node && isSelected(guest, action.guests))
}

export function createReinstalledSchedules({ clock, scheduler, tokens, checkAccess }: Deps): ReinstalledSchedules {
  const of = ({ record }: Cluster) =>
    scheduler
      .all()
      .filter(isRecurring)
      .filter(({ cluster }) => cluster === record.id)
  return {
    of,
    checkAccess,
    async pause(cluster, { node, marks }) {
      const reason = say('schedule.node-reinstalled', { node })
      const edits = of(cluster)
        .filter((schedule) => !schedule.recurring.paused?.by && (!marks.isMember || actsOn(schedule, cluster, node)))
        .map((schedule) =>
          scheduler.edit(schedule, pausedBySteward(schedule, reason, unixSeconds(clock)), () => Promise.resolve()),
        )
      return (await Promise.all(edits)).every(Boolean)
    },
    pausedFor: (cluster, node) =>
      of(cluster).filter(
        ({ recurring: { paused } }) =>
          paused?.reason?.key === 'schedule.node-reinstalled' && paused.reason.params?.['node'] === node,
      ),
    async renewToken({ cluster, auth }, { user, recurring }) {
      const api = cluster.api(auth)
      const existing = await readRoles(api)
      const kind = kindOf(recurring.definition.action)
      const grants = recurring.grants
        .filter(({ path }) => !isListedVmidReused(recurring, cluster, path.replace('/vms/', '')))
        .map((grant) => ({
          ...grant,
          role: kind.roleForRelease?.(grant.role, areRolesBefore9(existing)) ?? grant.role,
        }))
      const spec = { kind: 'schedule', token: user, comment: commentFor(recurring.definition.action), grants } as const
      const { token, ...reply } = await createToken(planToken(spec, existing), api)
      if (token !== null) await tokens.save({ cluster: cluster.record.id, user, token })
      return reply
    },
  }
}
