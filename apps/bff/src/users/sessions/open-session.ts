import type { Session } from '@steward/contracts'
import type { Cookies } from '../../http/plugins/cookies.ts'
import type { RequestAuth } from '../../http/routes/auth.ts'
import type { Context } from '../../http/routes/implement.ts'
import type { Registry } from '../../pve/clusters/registry.ts'
import type { Clock } from '../../runtime/clock.ts'
import { readOwnAccess } from '../access/access-keeper.ts'
import { deviceOf } from './device.ts'
import { sessionLimits, type Holder, type Sessions } from './sessions.ts'

type Deps = { clock: Clock; registry: Registry; sessions: Sessions; cookies: Cookies; requestAuth: RequestAuth }

/** Signs the request's browser in. `holder` is null for the read-only view that the terminal's code opens. */
export type OpenSession = (holder: Holder | null, context: Context) => Promise<Session>

export function sessionOpener({ clock, registry, sessions, cookies, requestAuth }: Deps): OpenSession {
  return async (holder, { request, reply }) => {
    const { id, session } = await sessions.open(holder, requestAuth.session(request), {
      address: request.ip,
      device: deviceOf(request.headers['user-agent']),
    })
    cookies.setSession(reply, id, Math.floor(sessionLimits.absoluteMs / 1000))
    if (holder?.auth) {
      const cluster = registry.get(holder.cluster)
      cluster.attend(holder.user)
      // Without known permissions users see nothing, so the permissions are read before the first list is sent.
      await readOwnAccess(cluster, holder.user, cluster.api(holder.auth), clock).catch((error: unknown) =>
        request.log.warn({ err: error }, 'the permissions of a user could not be read'),
      )
    }
    return requestAuth.facts(session)
  }
}
