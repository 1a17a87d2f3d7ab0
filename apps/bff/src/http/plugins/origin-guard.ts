import { routes } from '@steward/contracts'
import type { FastifyInstance, FastifyRequest } from 'fastify'
import { isLoopback } from '@steward/pve-format'
import type { Config } from '../../config.ts'
import { apiTokenOf } from '../../users/sessions/script-tokens.ts'
import { AppError } from '../../runtime/app-error.ts'
import { createOwnHostCheck } from './own-names.ts'

/**
 * The web app sends this header with every request. Another site's page cannot send it without a CORS preflight, which
 * Steward never grants.
 */
const ownHeader = 'x-steward'

/**
 * Prevents cross-site request forgery: writes and event streams must come from Steward's own origin. Without TLS, only
 * the trusted proxy may connect from outside loopback.
 */
export function installOriginGuard(app: FastifyInstance, config: Config, isCertified: (host: string) => boolean) {
  const isOwn = createOwnHostCheck(config.names, isCertified)
  const behindProxy = config.tls.mode === 'off' && !isLoopback(config.host)
  app.addHook('onRequest', async (request) => {
    if (behindProxy && !isTrusted(config, request.socket.remoteAddress))
      throw new AppError('origin-refused', 'Without TLS, Steward only accepts requests from its trusted proxy.', {
        reason: { key: 'proxy-only' },
      })
    if (!isVouched(config, request) && !isOwn(request.host))
      throw new AppError(
        'origin-refused',
        'Steward does not know this host name as its own. Add it to STEWARD_NAMES, or use the IP address.',
        { reason: { key: 'host-unknown' } },
      )
    // Decided by method rather than by path, because "/%61pi/…" matches the same route.
    const writes = request.method !== 'GET' && request.method !== 'HEAD'
    // Browsers let any page open an event stream or a WebSocket, and older ones send Steward's cookies along.
    const streams = request.routeOptions.url === routes.live.path || request.headers.upgrade !== undefined
    // A browser never adds a PVE token by itself, so that header needs a preflight just as ours does.
    if (writes && request.headers[ownHeader] === undefined && apiTokenOf(request) === null)
      throw new AppError('origin-refused', `Write requests need the ${ownHeader} header.`, {
        reason: { key: 'header-missing' },
      })
    if (writes || streams) checkOrigin(request)
  })
}

function checkOrigin(request: FastifyRequest) {
  const site = request.headers['sec-fetch-site']
  if (site !== undefined && site !== 'same-origin' && site !== 'none')
    throw new AppError('origin-refused', 'This request comes from another site.')
  const origin = request.headers.origin
  if (origin === undefined) return
  const url = URL.parse(origin)
  if (!url || url.host !== request.host) throw new AppError('origin-refused', 'This request comes from another site.')
}

/**
 * Whether the host name needs no check. With TLS, another site's name cannot point here, because Steward has no
 * certificate for it. A trusted proxy is responsible for the names that it forwards, unless STEWARD_NAMES is set.
 */
const isVouched = (config: Config, { socket }: FastifyRequest) =>
  config.tls.mode !== 'off' || (config.names.length === 0 && isTrusted(config, socket.remoteAddress))

const isTrusted = (config: Config, address: string | undefined) =>
  address !== undefined && config.trustedProxy.includes(address.replace(/^::ffff:/, ''))
