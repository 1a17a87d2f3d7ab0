import { pveNotificationsPath } from '@steward/contracts'
import type { FastifyInstance } from 'fastify'
import type { PveMessages } from '../../outbound/notifications/pve-messages.ts'

/** PVE includes the whole log of a backup in its message. */
const bodyLimit = 4 * 1024 * 1024

/**
 * Receives PVE's notifications. Instead of a session, PVE sends the key from its target's configuration, which is
 * checked before the body is read.
 */
export async function installPveNotificationsRoute(app: FastifyInstance, messages: PveMessages) {
  await app.register(async (scope) => {
    scope.removeAllContentTypeParsers()
    scope.addContentTypeParser('*', { parseAs: 'string', bodyLimit }, (_request, body, done) => done(null, body))
    scope.post<{ Params: { cluster: string }; Body: unknown }>(
      pveNotificationsPath(':cluster'),
      {
        bodyLimit,
        config: { rateLimit: { max: 120, timeWindow: '1 minute' } },
        onRequest: async ({ params, headers }) => messages.check(params.cluster, headers['x-steward']),
      },
      async ({ params, body }) => {
        await messages.take(params.cluster, typeof body === 'string' ? body : '')
        return { ok: true }
      },
    )
  })
}
