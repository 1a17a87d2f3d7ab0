import type { Permission } from '@steward/runbooks'
import { ownerOf, type Actor } from '../../users/access/actor.ts'
import { toEngineError } from '../../changes/runs/execute/errors.ts'
import { hasPermissionsNow } from '../../changes/runs/plan/missing-permissions.ts'

/**
 * Whether the user for whom the shared token acts has a permission. PVE is asked about the exact path, because its list
 * of all permissions leaves out a path with NoAccess, which then seems to inherit from its parent.
 */
export async function requesterHas(actor: Actor, { path, privilege }: Permission): Promise<boolean> {
  try {
    if (!actor.ownerPermissions) return await hasPermissionsNow(actor, [{ path, privilege }])
    const userid = ownerOf({ user: actor.user, actor })
    const reply = await actor.cluster.reader()?.call('accessPermissions', { userid, path })
    return privilege in (reply?.data[path] ?? {})
  } catch (error) {
    throw toEngineError(error)
  }
}
