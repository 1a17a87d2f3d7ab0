import type { TranslatableMessage } from '@steward/contracts'
import { PveError } from '@steward/pve-client'
import { say, type Permission } from '@steward/runbooks'
import type { RecurringSchedule } from '../../data/store/tables/schedules.ts'
import type { Cluster } from '../../clusters/cluster.ts'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import { refreshUserAccess } from '../../users/access/permission-refresher.ts'
import type { PermissionMap } from '../../pve/permissions/visibility.ts'
import type { Actor } from '../../users/access/actor.ts'
import type { Credentials } from '../runs/credentials.ts'
import { previewRunOf } from '../runs/schedule/next-run.ts'
import { kindOf } from './action-kinds.ts'
import { ownerHas } from './permissions.ts'

/** Asks PVE whether a schedule may still act. Returns its actor, or why it has to pause. */
export type AccessCheck = (
  schedule: RecurringSchedule,
  cluster: Cluster,
) => Promise<{ actor: Actor } | { lost: TranslatableMessage }>

type Deps = { clock: Clock; credentials: Credentials }

export function createAccessCheck({ clock, credentials }: Deps): AccessCheck {
  /** null if the user can no longer sign in. PVE still lists the permissions of a disabled user. */
  async function readPermissionsOf(owner: string, cluster: Cluster): Promise<PermissionMap | null> {
    const api = cluster.reader()
    const account = (await api?.call('users', {}))?.data.find((user) => user.userid === owner)
    if (!api || !account || account.enable === 0 || (account.expire && account.expire < unixSeconds(clock))) return null
    return (await api.call('accessPermissions', { userid: owner })).data
  }

  return async (schedule, cluster) => {
    const { user, recurring } = schedule
    const { owner, definition, savedAt } = recurring
    if (!cluster.sharedPoller()) return { lost: say('schedule.no-reading-token') }
    const refused = { lost: say('schedule.token-refused', { user }) }
    const auth = credentials.authOf(schedule, schedule.run)
    if (!auth) return refused
    try {
      // PVE gives a token only those of its permissions that its user has too.
      await refreshUserAccess(cluster, user, cluster.api(auth), clock)
    } catch (error) {
      if (error instanceof PveError && error.kind === 'unauthorized') return refused
      throw error
    }
    const actor = credentials.actorOf(previewRunOf(schedule).record)
    const kind = kindOf(definition.action)
    if (kind.sharedToken) {
      const permissions = await readPermissionsOf(owner, cluster)
      if (!permissions) return { lost: say('schedule.owner-gone', { user: owner }) }
      actor.ownerPermissions = permissions
    }
    const { poller } = actor.clusterView
    const { identities } = cluster
    // PVE removes a guest's permissions together with the guest.
    const isOfRemovedGuest = ({ path }: Permission) => {
      const [, vmid] = /^\/vms\/(\d+)$/.exec(path) ?? []
      if (vmid === undefined) return false
      const isReplaced = identities.originOf(vmid).since > savedAt || identities.isSuspect(poller, vmid)
      return isReplaced || !poller.clusterState().guests.has(vmid)
    }
    const missing = kind
      .permissions(definition.action)
      .find((need) => !isOfRemovedGuest(need) && !ownerHas(actor, need))
    if (!missing) return { actor }
    const { path, privilege } = missing
    return { lost: say('schedule.permission-lost', { user: actor.ownerPermissions ? owner : user, privilege, path }) }
  }
}
