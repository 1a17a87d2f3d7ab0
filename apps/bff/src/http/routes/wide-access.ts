import type { FastifyRequest } from 'fastify'
import type { PveApi } from '@steward/pve-client'
import type { Cluster } from '../../clusters/cluster.ts'
import type { Requester } from '../../clusters/connections/service.ts'
import { AppError } from '../../runtime/app-error.ts'
import { seesAllGuests } from '../../users/access/actor.ts'
import type { RequestAuth } from './auth.ts'
import { readRoles } from '../../pve/permissions/grants.ts'

// `Sys.Modify` allows changing Steward's settings. These checks are for the settings that reveal more than it does.

export const userIn = (requestAuth: RequestAuth, request: FastifyRequest, { record }: Cluster): string =>
  requestAuth.session(request)?.holders.get(record.id)?.user ?? ''

/** A connection that is still being set up has no data and no users. */
const inUse = (clusters: readonly Cluster[]) => clusters.filter(({ record }) => record.reading !== null)

export function requireAllGuests(requestAuth: RequestAuth, request: FastifyRequest, cluster: Cluster): void {
  const { name } = cluster.record
  if (!seesAllGuests({ cluster, user: userIn(requestAuth, request, cluster) }))
    throw new AppError('forbidden', `This needs the permission VM.Audit on every guest of ${name}.`, {
      reason: { key: 'all-guests-needed', params: { name } },
    })
}

/** For boards and notifications, which can show any guest of any cluster. */
export function requireAdminOfAllGuests(requestAuth: RequestAuth, request: FastifyRequest): Requester {
  const actor = requestAuth.requireAllSettings(request)
  for (const cluster of inUse(requestAuth.settled(request))) requireAllGuests(requestAuth, request, cluster)
  return actor
}

/** For Steward's backup. `isRoot`: the user is root@pam in every cluster. */
export async function requireAllPrivileges(
  requestAuth: RequestAuth,
  request: FastifyRequest,
): Promise<Requester & { isRoot: boolean }> {
  const actor = requestAuth.requireAllSettings(request)
  const clusters = inUse(requestAuth.settled(request))
  // Root needs no answer from PVE, and so can also make a backup during an outage.
  const others = clusters.filter((cluster) => userIn(requestAuth, request, cluster) !== 'root@pam')
  for (const { record } of others) {
    const { cluster, user, auth } = requestAuth.ticket(request, record.id)
    if (!seesAllGuests({ cluster, user }) || !(await hasAllPrivileges(cluster.api(auth))))
      throw new AppError('forbidden', `This needs all privileges on / of ${record.name}.`, {
        reason: { key: 'all-privileges-needed', params: { name: record.name } },
      })
  }
  return { ...actor, isRoot: clusters.length > 0 && others.length === 0 }
}

/** Privileges differ between versions of PVE, and its built-in role has all of them. */
async function hasAllPrivileges(api: PveApi): Promise<boolean> {
  const [roles, { data }] = await Promise.all([readRoles(api), api.call('accessPermissions', { path: '/' })])
  const all = roles.get('Administrator')
  return all !== undefined && [...all].every((privilege) => data['/']?.[privilege] === 1)
}
