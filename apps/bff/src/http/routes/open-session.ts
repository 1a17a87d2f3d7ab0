import type { Session } from '@steward/contracts'
import type { ClusterSignIn } from '../../clusters/user-access.ts'
import { sessionLimits } from '../../users/sessions/live-session.ts'
import type { Cookies } from '../plugins/cookies.ts'
import type { RequestAuth } from './auth.ts'
import type { HandlerContext } from './register-handlers.ts'
import type { ClusterRegistry } from '../../clusters/registry.ts'
import type { Clock } from '../../runtime/clock.ts'
import { refreshUserAccess } from '../../users/access/permission-refresher.ts'
import type { Sessions } from '../../users/sessions/sessions.ts'
import { describeUserAgent } from '../../users/sessions/user-agent.ts'

type Deps = { clock: Clock; registry: ClusterRegistry; sessions: Sessions; cookies: Cookies; requestAuth: RequestAuth }

/** Signs the request's browser in. `holder` is null for the read-only view that the terminal's code opens. */
export type SessionOpener = (holder: ClusterSignIn | null, context: HandlerContext) => Promise<Session>

export function createSessionOpener({ clock, registry, sessions, cookies, requestAuth }: Deps): SessionOpener {
  return async (holder, { request, reply }) => {
    const { id, session } = await sessions.open(holder, requestAuth.session(request), {
      address: request.ip,
      device: describeUserAgent(request.headers['user-agent']),
    })
    cookies.setSession(reply, id, Math.floor(sessionLimits.absoluteMs / 1000))
    if (holder?.auth) {
      const cluster = registry.get(holder.cluster)
      cluster.attend(holder.user)
      // Without known permissions users see nothing, so the permissions are read before the first list is sent.
      await refreshUserAccess(cluster, holder.user, cluster.api(holder.auth), clock).catch((error: unknown) =>
        request.log.warn({ err: error }, 'the permissions of a user could not be read'),
      )
    }
    return requestAuth.facts(session)
  }
}
