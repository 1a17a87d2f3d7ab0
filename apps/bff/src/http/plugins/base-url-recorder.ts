import type { FastifyInstance } from 'fastify'
import type { OwnAddresses } from '../../outbound/own-address.ts'
import type { RequestAuth } from '../routes/auth.ts'
import type { BaseUrlOf } from './base-path.ts'

type Deps = { requestAuth: RequestAuth; ownAddresses: OwnAddresses; addressOf: BaseUrlOf }

/** Records the URL at which Steward is opened. Only signed-in users count, because anyone can send any host name. */
export function installBaseUrlRecorder(app: FastifyInstance, { requestAuth, ownAddresses, addressOf }: Deps): void {
  app.addHook('preHandler', async (request) => {
    if (requestAuth.session(request)) await ownAddresses.note(addressOf(request))
  })
}
