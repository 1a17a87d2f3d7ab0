import { listEndpoints } from '@steward/contracts/schemas'
import type { FastifyInstance } from 'fastify'
import { AppError } from '../../runtime/app-error.ts'

/**
 * Limits API tokens to the routes whose contract declares `access: 'token'`, which is also what the OpenAPI document
 * lists. On any other route the token is discarded before a handler can see it.
 */
export function installTokenScope(app: FastifyInstance): void {
  const accessOf = new Map(listEndpoints().map(({ method, path, access }) => [`${method} ${path}`, access]))
  app.addHook('onRequest', async ({ method, routeOptions, headers }) => {
    if (!headers.authorization?.startsWith('PVEAPIToken')) return
    const access = accessOf.get(`${method === 'HEAD' ? 'GET' : method} ${routeOptions.url}`)
    if (access === 'token') return
    delete headers.authorization
    if ((access === 'session' || access === 'admin') && headers.cookie === undefined) throw tokenNotAccepted()
  })
}

export const tokenNotAccepted = (): AppError =>
  new AppError('signed-out', 'This endpoint needs a session and does not accept API tokens.', {
    reason: { key: 'token-not-accepted' },
  })
