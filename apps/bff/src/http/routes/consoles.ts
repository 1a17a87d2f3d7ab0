import websocket from '@fastify/websocket'
import type { FastifyInstance } from 'fastify'
import type { ConsoleProxy } from '../../pve/pass-through/consoles.ts'
import { AppError } from '../../runtime/app-error.ts'
import { notFound } from '../plugins/errors.ts'
import type { RequestAuth } from './auth.ts'
import type { Handlers } from './register-handlers.ts'

type Deps = { requestAuth: RequestAuth; consoles: ConsoleProxy }

export function consoleHandlers({ requestAuth, consoles }: Deps): Pick<Handlers, 'openConsole'> {
  return {
    openConsole({ params, body }, { request }) {
      const { cluster, user, auth } = requestAuth.ticket(request, params.cluster)
      const session = requestAuth.require(request).idHash
      const requested = {
        api: cluster.api(auth),
        session,
        cluster: params.cluster,
        user,
        isText: body.mode === 'text',
        serial: body.serial,
      }
      if (body.node !== undefined) return consoles.open({ ...requested, subject: { kind: 'node', node: body.node } })
      const { clusterView } = requestAuth.clusterView(request, params.cluster)
      const guest = clusterView.view.rows('guests').find(({ vmid }) => vmid === body.vmid)
      if (!guest) throw new AppError('not-found', 'There is no such guest.')
      const { kind, node, vmid } = guest
      return consoles.open({ ...requested, subject: { kind, node, vmid } })
    },
  }
}

const consolePath = '/api/clusters/:cluster/consoles/:console'

export async function installConsoleRoute(app: FastifyInstance, { requestAuth, consoles }: Deps) {
  await app.register(websocket, { options: { maxPayload: 1024 * 1024 } })
  // Without this hook, the plugin would accept a WebSocket on every GET route.
  app.addHook('onRequest', async (request) => {
    if (request.headers.upgrade !== undefined && request.routeOptions.url !== consolePath) throw notFound(request)
  })
  // Node no longer manages a connection that requested an upgrade, so it must be closed here after a refusal.
  app.addHook('onResponse', async (request) => {
    if (request.headers.upgrade !== undefined) request.raw.socket.destroySoon()
  })
  // The route needs its own scope, because the plugin must be loaded first.
  await app.register(async (scope) => {
    scope.get<{ Params: { cluster: string; console: string } }>(
      consolePath,
      // Checks the session before the upgrade, so that the browser gets an HTTP error with the reason.
      { websocket: true, preValidation: async (request) => void requestAuth.require(request) },
      (socket, request) => consoles.connect(request.params.console, requestAuth.require(request).idHash, socket),
    )
  })
}
