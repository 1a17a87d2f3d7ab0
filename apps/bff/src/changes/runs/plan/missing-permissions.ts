import type { RunPlan } from '@steward/contracts'
import type { Permission } from '@steward/runbooks'
import { grantCommands, privilegesAtPath, readRoles } from '../../../pve/permissions/grants.ts'
import { hasPrivilege, type Actor } from '../../../users/access/actor.ts'
import { toEngineError } from '../execute/errors.ts'
import type { SharedGuests } from '../reader/guest/shared-guests.ts'
import { withVnetZone } from '../../../pve/permissions/vnet-permissions.ts'

const inZones = ({ clusterView }: Actor, needs: readonly Permission[]): Permission[] =>
  needs.flatMap((need) => withVnetZone(need, clusterView.poller.gathered().inputs) ?? [])

/** The permissions that a run's actor lacks, each with the commands that grant it without removing others. */
export async function findMissingPermissions(
  actor: Actor,
  needs: readonly Permission[],
  shared?: SharedGuests,
): Promise<RunPlan['missing']> {
  const missing = inZones(actor, needs).filter((need) => !hasPrivilege(actor, need))
  if (missing.length === 0) return []
  const api = actor.cluster.api(actor.auth)
  try {
    const roles = await (shared ? shared.roles() : readRoles(api))
    const known = actor.cluster.userAccess.get(actor.user)?.permissions ?? {}
    const found = await Promise.all(
      missing.map(async ({ path, privilege, or }) => {
        // Permissions through a pool are visible only if PVE is asked about this exact path.
        const permissions = shared ? null : (await api.call('accessPermissions', { path })).data[path]
        const held = permissions ? new Set(Object.keys(permissions)) : privilegesAtPath(known, path)
        // The permission was granted since the last reading, probably with the commands shown here.
        if (held.has(privilege) || (or !== undefined && held.has(or))) return []
        const lines = grantCommands({ identity: actor.user, path, privilege, held, roles })
        return [{ path, privilege, command: lines.join('\n') }]
      }),
    )
    return found.flat()
  } catch (error) {
    throw toEngineError(error)
  }
}

/** Whether PVE grants the user all these permissions now. */
export async function hasPermissionsNow(actor: Actor, needs: readonly Permission[]): Promise<boolean> {
  const api = actor.cluster.api(actor.auth)
  const rightsOn = async (path: string) => (await api.call('accessPermissions', { path })).data[path] ?? {}
  const held = await Promise.all(
    inZones(actor, needs).map(async ({ path, privilege, or, orOn }) => {
      const permissions = await rightsOn(path)
      if (privilege in permissions || (or !== undefined && or in permissions)) return true
      return (await Promise.all([orOn ?? []].flat().map((other) => rightsOn(other)))).some(
        (rights) => privilege in rights,
      )
    }),
  )
  return held.every(Boolean)
}
