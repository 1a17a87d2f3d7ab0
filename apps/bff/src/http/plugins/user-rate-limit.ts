import type { FastifyInstance } from 'fastify'
import type { Clock } from '../../runtime/clock.ts'
import { TooManyAttempts } from '../../runtime/app-error.ts'
import type { RequestAuth } from '../routes/auth.ts'

/**
 * A user with ten open pages needs a tenth of this. The limit per IP address would not stop a user with many addresses.
 */
const perMinute = 1200

export function installUserRateLimit(
  app: FastifyInstance,
  { requestAuth, clock }: { requestAuth: RequestAuth; clock: Clock },
) {
  let minute = 0
  const counts = new Map<string, number>()
  app.addHook('preHandler', async (request) => {
    // A browser with an empty cache loads about two hundred static files, which are cheap to serve.
    if (!request.routeOptions.url?.startsWith('/api/')) return
    const session = requestAuth.session(request)
    const [holder] = session?.holders.values() ?? []
    if (!holder) return
    const now = Math.floor(clock.monotonic() / 60_000)
    if (now !== minute) {
      minute = now
      counts.clear()
    }
    const person = `${holder.cluster}/${holder.user}`
    const count = (counts.get(person) ?? 0) + 1
    counts.set(person, count)
    if (count > perMinute) throw new TooManyAttempts()
  })
}
