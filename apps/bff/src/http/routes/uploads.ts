import { routes } from '@steward/contracts'
import { contract } from '@steward/contracts/schemas'
import type { FastifyInstance } from 'fastify'
import type { UploadService } from '../../changes/uploads/uploads.ts'
import { signedInActor, type RequestAuth } from './auth.ts'
import type { Handlers } from './register-handlers.ts'
import type { Revocation } from '../../users/access/revocation.ts'

type Names = 'announceUpload' | 'readUpload' | 'cancelUpload'
type Deps = { requestAuth: RequestAuth; uploads: UploadService; revocation: Revocation }

export const uploadHandlers = (deps: Deps): Pick<Handlers, Names> => ({
  announceUpload: ({ params, body }, { request }) =>
    deps.uploads.announce(signedInActor(deps.requestAuth, request, params.cluster), body),
  readUpload: ({ params }, { request }) =>
    deps.uploads.find(deps.requestAuth.ticket(request, params.cluster), params.upload),
  cancelUpload: ({ params }, { request }) =>
    deps.uploads.cancel(deps.requestAuth.ticket(request, params.cluster), params.upload),
})

/** Registers the upload route, which streams its body. All other routes read the whole body first. */
export async function installUploadRoute(app: FastifyInstance, deps: Deps) {
  await app.register(async (scope) => {
    scope.removeAllContentTypeParsers()
    scope.addContentTypeParser('application/octet-stream', (_request, payload, done) => done(null, payload))
    scope.put<{ Params: { cluster: string; upload: string } }>(
      routes.sendFile.path,
      { schema: { params: contract.sendFile.params } },
      (request, reply) => {
        const { cluster, upload } = request.params
        const actor = signedInActor(deps.requestAuth, request, cluster)
        deps.revocation.trackTransfer({ cluster, user: actor.user }, reply.raw)
        return deps.uploads.receive(actor, upload, request.raw)
      },
    )
  })
}
