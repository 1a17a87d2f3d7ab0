import { Socket } from 'node:net'
import { routes } from '@steward/contracts'
import type { FastifyInstance } from 'fastify'

const limitMs = 60_000
/** These make many calls to PVE, and the connection is silent meanwhile. */
const slowRoutes = [
  routes.planRun,
  routes.startRun,
  routes.saveNodeSettings,
  routes.renewOwnAccess,
  routes.finishSshSetup,
]
const slowLimitMs = 600_000

/** Closes connections whose request body takes too long to arrive. File uploads have no time limit. */
export function installBodyTimeout(app: FastifyInstance) {
  app.addHook('onRequest', async ({ raw, routeOptions }) => {
    const hasBody = Number(raw.headers['content-length'] ?? 0) > 0 || raw.headers['transfer-encoding'] !== undefined
    if (!hasBody || routeOptions.url === routes.sendFile.path || routeOptions.url === routes.setUpFromBackup.path)
      return
    const timer = setTimeout(() => raw.destroy(), limitMs)
    const end = () => clearTimeout(timer)
    raw.once('end', end).once('close', end)
  })
  app.addHook('preHandler', async ({ socket, method, routeOptions: { url } }) => {
    const isSlow = slowRoutes.some((route) => route.method === method && route.path === url)
    if (isSlow && socket instanceof Socket) socket.setTimeout(slowLimitMs)
  })
}
