import type { FastifyRequest } from 'fastify'
import type { Cluster } from '../../pve/clusters/cluster.ts'
import type { Requester } from '../../pve/connections/service.ts'
import { AppError } from '../../runtime/app-error.ts'
import { seesAllGuests } from '../../users/access/actor.ts'
import type { RequestAuth } from './auth.ts'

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
