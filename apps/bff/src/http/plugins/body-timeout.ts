import { Socket } from 'node:net'
import { routes } from '@steward/contracts'
import type { FastifyInstance } from 'fastify'

const limitMs = 60_000
/** A request may make many calls to a slow node, and its connection is silent meanwhile. */
const handlingLimitMs = 600_000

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
  app.addHook('preHandler', async ({ socket }) => {
    if (socket instanceof Socket) socket.setTimeout(handlingLimitMs)
  })
  app.addHook('onSend', async ({ socket }) => {
    if (socket instanceof Socket) socket.setTimeout(app.server.timeout)
  })
}
