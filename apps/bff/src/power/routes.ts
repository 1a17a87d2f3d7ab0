import type { FastifyRequest } from 'fastify'
import type { UpsService } from './ups/service.ts'
import { actorOf, signedInActor, type RequestAuth } from '../http/routes/auth.ts'
import type { Handlers } from '../http/routes/register-handlers.ts'

type Names = 'readUps' | 'checkUps' | 'planUpsShutdown' | 'saveUps' | 'removeUps' | 'actOnUps'
type Deps = { requestAuth: RequestAuth; runs: { ups: UpsService } }

export function upsHandlers({ requestAuth, runs: { ups } }: Deps): Pick<Handlers, Names> {
  function adminOf(request: FastifyRequest, cluster: string) {
    requestAuth.requireSettings(request, cluster)
    return signedInActor(requestAuth, request, cluster)
  }
  return {
    readUps: async ({ params }, { request }) => ups.read(await actorOf(requestAuth, request, params.cluster)),
    checkUps({ params, body }, { request }) {
      adminOf(request, params.cluster)
      return ups.probe(body)
    },
    planUpsShutdown: ({ params }, { request }) => ups.plan(adminOf(request, params.cluster)),
    async saveUps({ params, body }, { request }) {
      await ups.save(adminOf(request, params.cluster), body)
      return { ok: true }
    },
    async removeUps({ params }, { request }) {
      await ups.remove(adminOf(request, params.cluster))
      return { ok: true }
    },
    async actOnUps({ params, body }, { request }) {
      await ups.act(adminOf(request, params.cluster), body.action)
      return { ok: true }
    },
  }
}
