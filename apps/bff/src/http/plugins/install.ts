import cookie from '@fastify/cookie'
import rateLimit from '@fastify/rate-limit'
import type { FastifyInstance } from 'fastify'
import type { Config } from '../../config.ts'
import type { OwnDataServices } from '../../data/own-data/services.ts'
import type { AuditLog } from '../../data/store/tables/audit.ts'
import type { ClusterRegistry } from '../../clusters/registry.ts'
import type { Clock } from '../../runtime/clock.ts'
import type { Log } from '../../runtime/log.ts'
import type { PermissionRefresher } from '../../users/access/permission-refresher.ts'
import { TooManyAttempts } from '../../runtime/app-error.ts'
import type { ServerCertificate } from '../certificate/service.ts'
import type { OwnAddresses } from '../../outbound/own-address.ts'
import type { RequestAuth } from '../routes/auth.ts'
import { baseUrlWithPath } from './base-path.ts'
import { installBaseUrlRecorder } from './base-url-recorder.ts'
import { installBodyTimeout } from './body-timeout.ts'
import { installCompression } from './compression.ts'
import { installDepthLimit } from './depth-limit.ts'
import { installErrorHandler } from './errors.ts'
import { installFullDiskGuard } from './full-disk.ts'
import { installSecurityHeaders } from './headers.ts'
import { installOriginGuard } from './origin-guard.ts'
import { installPermissionRefresh } from './permission-refresh.ts'
import { createRefusalRecorder } from './refusals.ts'
import { installReplyTexts } from './reply-texts.ts'
import { installTokenScope } from './token-scope.ts'
import { installUserRateLimit } from './user-rate-limit.ts'
import type { AccountMonitor } from '../../users/access/account-monitor.ts'

type Deps = {
  config: Config
  clock: Clock
  log: Log
  audit: AuditLog
  certificate: ServerCertificate | null
  requestAuth: RequestAuth
  registry: ClusterRegistry
  access: PermissionRefresher
  accounts: AccountMonitor
  ownAddresses: OwnAddresses
  ownData: Pick<OwnDataServices, 'disk'>
}

/**
 * Installs the hooks that every request passes before its route. The order matters: errors, limits, guards,
 * permissions.
 */
export async function installPlugins(app: FastifyInstance, deps: Deps): Promise<void> {
  const { config, clock, certificate, requestAuth, ownAddresses } = deps
  installErrorHandler(app, createRefusalRecorder(deps), config.dataDir)
  await app.register(cookie)
  await app.register(rateLimit, {
    global: true,
    max: 900,
    timeWindow: '1 minute',
    // Static files are cheap, and a household behind one IP address may open the app on all its screens at once.
    allowList: (request) => !request.url.startsWith('/api/'),
    errorResponseBuilder: () => new TooManyAttempts(),
  })
  await installSecurityHeaders(app, config.tls.mode === 'files' && config.port === 443)
  installReplyTexts(app)
  installCompression(app)
  installOriginGuard(app, config, (host) => certificate?.isFor(host) ?? false)
  installTokenScope(app)
  installFullDiskGuard(app, deps.ownData.disk, config.dataDir)
  installBodyTimeout(app)
  installDepthLimit(app)
  installUserRateLimit(app, { requestAuth, clock })
  installBaseUrlRecorder(app, { requestAuth, ownAddresses, addressOf: baseUrlWithPath(config.path) })
  installPermissionRefresh(app, deps)
}
