import type { FastifyRequest } from 'fastify'
import { createOwnAccessService, type OwnAccessDeps } from '../reinstalled/own-access.ts'
import type { Config } from '../../config.ts'
import type { ClusterRegistry } from '../../clusters/registry.ts'
import type { ConnectionService } from '../../clusters/connections/service.ts'
import { readReinstallation, reconnect } from '../saved-settings/reconnect.ts'
import type { SettingsSaver } from '../saved-settings/saver.ts'
import type { Actor } from '../../users/access/actor.ts'
import { signedInActor, type RequestAuth } from '../../http/routes/auth.ts'
import type { SessionOpener } from '../../http/routes/open-session.ts'
import type { Handlers } from '../../http/routes/register-handlers.ts'
import { requireAllGuests } from '../../http/routes/wide-access.ts'

type Deps = OwnAccessDeps & {
  config: Config
  requestAuth: RequestAuth
  registry: ClusterRegistry
  connections: ConnectionService
  settingsSaver: SettingsSaver
  openSession: SessionOpener
}
type Names = 'readReinstallation' | 'reconnectNode' | 'readOwnAccess' | 'renewOwnAccess' | 'resumeNodeSchedules'

export function reinstalledHandlers(deps: Deps): Pick<Handlers, Names> {
  const { requestAuth, registry, openSession } = deps
  const ownAccess = createOwnAccessService(deps)
  function adminOf(request: FastifyRequest, cluster: string): Actor {
    requestAuth.requireSettings(request, cluster)
    requireAllGuests(requestAuth, request, registry.get(cluster))
    return signedInActor(requestAuth, request, cluster)
  }
  return {
    readReinstallation({ params }, { request }) {
      const actor = requestAuth.requireTrust(request, params.cluster)
      return readReinstallation(deps, registry.get(params.cluster), actor)
    },
    async reconnectNode({ params, body }, context) {
      const actor = requestAuth.requireTrust(context.request, params.cluster)
      const { holder, ...reply } = await reconnect(deps, registry.get(params.cluster), body, actor)
      await openSession(holder, context)
      return reply
    },
    readOwnAccess: ({ params }, { request }) => ownAccess.read(adminOf(request, params.cluster), params.node),
    renewOwnAccess: ({ params }, { request }) => ownAccess.renew(adminOf(request, params.cluster), params.node),
    resumeNodeSchedules: ({ params }, { request }) =>
      ownAccess.resumeSchedules(adminOf(request, params.cluster), params.node),
  }
}
