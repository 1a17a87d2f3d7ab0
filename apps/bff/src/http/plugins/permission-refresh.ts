import type { FastifyInstance } from 'fastify'
import { z } from 'zod'
import type { ClusterRegistry } from '../../clusters/registry.ts'
import type { PermissionRefresher } from '../../users/access/permission-refresher.ts'
import type { RequestAuth } from '../routes/auth.ts'
import type { AccountMonitor } from '../../users/access/account-monitor.ts'

const OfCluster = z.object({ cluster: z.string() })

/**
 * Reloads a user's permissions before a request is handled, if they are stale or if objects that the user may not see
 * have appeared since they were read.
 */
export function installPermissionRefresh(
  app: FastifyInstance,
  deps: { requestAuth: RequestAuth; registry: ClusterRegistry; access: PermissionRefresher; accounts: AccountMonitor },
) {
  app.addHook('preHandler', async (request) => {
    const session = deps.requestAuth.session(request)
    if (!session) return
    const parsed = OfCluster.safeParse(request.params).data?.cluster
    const holders = [...session.holders.values()].filter(({ cluster }) => parsed === undefined || cluster === parsed)
    await Promise.all(
      holders.map(async ({ cluster: id, user, auth }) => {
        const cluster = deps.registry.find(id)
        // A session from before a restart must not get new data before its account has been checked.
        if (!auth && cluster?.sharedPoller()?.status().connection.state === 'connected')
          await deps.accounts.checkIfDue(cluster)
        if (cluster) await deps.access.freshen(cluster, user)
      }),
    )
  })
}
