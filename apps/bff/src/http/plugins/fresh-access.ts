import type { FastifyInstance } from 'fastify'
import { z } from 'zod'
import type { Registry } from '../../pve/clusters/registry.ts'
import type { AccessKeeper } from '../../users/access/access-keeper.ts'
import type { RequestAuth } from '../routes/auth.ts'

const OfCluster = z.object({ cluster: z.string() })

/**
 * Reads a person's rights again before a reply if they are too old, or if objects have appeared since that the person
 * may not see.
 */
export function installFreshAccess(
  app: FastifyInstance,
  deps: { requestAuth: RequestAuth; registry: Registry; access: AccessKeeper },
) {
  app.addHook('preHandler', async (request) => {
    const session = deps.requestAuth.session(request)
    if (!session) return
    const asked = OfCluster.safeParse(request.params).data?.cluster
    const holders = [...session.holders.values()].filter(({ cluster }) => asked === undefined || cluster === asked)
    await Promise.all(
      holders.map(async ({ cluster: id, user }) => {
        const cluster = deps.registry.find(id)
        if (cluster) await deps.access.freshen(cluster, user)
      }),
    )
  })
}
