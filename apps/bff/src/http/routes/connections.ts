import type { ConnectionService } from '../../clusters/connections/service.ts'
import type { SessionOpener } from './open-session.ts'
import { AppError } from '../../runtime/app-error.ts'
import type { RequestAuth } from './auth.ts'
import type { Handlers } from './register-handlers.ts'
import type { ClusterRegistry } from '../../clusters/registry.ts'
import type { SshAccessService } from '../../channel/service.ts'
import { mayUseSsh } from '../../users/access/actor.ts'
import { userIn } from './wide-access.ts'

type Names =
  | 'probeAddress'
  | 'createConnection'
  | 'listConnections'
  | 'updateConnection'
  | 'repinEndpoint'
  | 'readWithSignIn'
  | 'planReader'
  | 'makeReader'
  | 'pasteToken'
  | 'planRemoval'
  | 'removeConnection'

export function connectionHandlers({
  connections,
  requestAuth,
  registry,
  channel,
  isDemo,
  openSession,
}: {
  connections: ConnectionService
  requestAuth: RequestAuth
  registry: ClusterRegistry
  channel: Pick<SshAccessService, 'publicKey'>
  isDemo: boolean
  openSession: SessionOpener
}): Pick<Handlers, Names> {
  return {
    probeAddress({ body }, { request }) {
      requestAuth.requireSettings(request, null)
      return connections.probe(body.address, body.joins)
    },
    async createConnection({ body }, { request }) {
      const actor = requestAuth.requireSettings(request, null)
      const first = registry.first()
      // All clusters share the key, and anybody can be root@pam of a cluster of their own.
      if (first && !mayUseSsh(userIn(requestAuth, request, first)) && (await channel.publicKey()) !== null)
        throw new AppError('forbidden', 'Steward has an SSH key, so only root@pam can add a cluster.', {
          reason: { key: 'root-adds-clusters' },
        })
      return connections.create(body, actor)
    },
    listConnections: (_args, { request }) => requestAuth.settled(request).map((cluster) => cluster.connection()),
    updateConnection: ({ params, body }, { request }) =>
      connections.update(params.cluster, body, requestAuth.requireSettings(request, params.cluster)),
    repinEndpoint: ({ params, body }, { request }) =>
      connections.repin(params.cluster, body, requestAuth.requireTrust(request, params.cluster)),
    readWithSignIn: ({ params }, { request }) =>
      connections.readWithSignIn(params.cluster, requestAuth.requireSettings(request, params.cluster)),
    planReader({ params }, { request }) {
      requestAuth.requireSettings(request, params.cluster)
      return connections.planReader(params.cluster)
    },
    async makeReader({ params, body: { signIn, ...credentials } }, context) {
      const actor = requestAuth.requireSettings(context.request, params.cluster)
      const { ok, results, check, holder } = await connections.makeReader(params.cluster, credentials, actor)
      if (ok && signIn) await openSession(holder, context)
      return { ok, results, check }
    },
    pasteToken: ({ params, body }, { request }) =>
      connections.pasteToken(params.cluster, body.token, requestAuth.requireSettings(request, params.cluster)),
    planRemoval({ params, query }, { request }) {
      requestAuth.requireSettings(request, params.cluster)
      return connections.planRemoval(params.cluster, query.removeReader === 'true')
    },
    removeConnection({ params, body }, { request }) {
      const actor = requestAuth.requireSettings(request, params.cluster)
      // Without its simulated cluster, the demo would be stuck on the setup page.
      if (isDemo) throw new AppError('demo-keeps-cluster', 'The demo has only this cluster; it cannot be disconnected.')
      const auth = requestAuth.session(request)?.holders.get(params.cluster)?.auth ?? null
      return connections.remove(params.cluster, body, { actor, auth })
    },
  }
}
