import { openApiPath } from '@steward/contracts'
import type { FastifyInstance } from 'fastify'
import type { Config } from '../../config.ts'
import type { Cookies } from '../plugins/cookies.ts'

/** Serves the OpenAPI document, which is built on the first request: most installations never need it. */
export function installOpenApiRoute(app: FastifyInstance, { config, cookies }: { config: Config; cookies: Cookies }) {
  let document: Buffer | undefined
  app.get(openApiPath, async (_request, reply) => {
    const { describeApi } = await import('../openapi.ts')
    document ??= Buffer.from(JSON.stringify(describeApi(config.path, cookies)))
    return reply.type('application/json; charset=utf-8').send(document)
  })
}
