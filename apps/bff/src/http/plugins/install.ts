import cookie from '@fastify/cookie'
import rateLimit from '@fastify/rate-limit'
import type { FastifyInstance } from 'fastify'
import type { Config } from '../../config.ts'
import type { OwnDataArea } from '../../data/own-data/area.ts'
import type { AuditLog } from '../../data/store/tables/audit.ts'
import type { Registry } from '../../pve/clusters/registry.ts'
import type { Clock } from '../../runtime/clock.ts'
import type { Log } from '../../runtime/log.ts'
import type { AccessKeeper } from '../../users/access/access-keeper.ts'
import { TooManyAttempts } from '../app-error.ts'
import type { ServerCertificate } from '../certificate/service.ts'
import type { OwnAddresses } from '../own-address.ts'
import type { RequestAuth } from '../routes/auth.ts'
import { installCompression } from './compression.ts'
import { installDepthLimit } from './depth-limit.ts'
import { installErrors } from './errors.ts'
import { installFreshAccess } from './fresh-access.ts'
import { installFullDisk } from './full-disk.ts'
import { installGuard } from './guard.ts'
import { installHeaders } from './headers.ts'
import { addressBelow } from './own-path.ts'
import { createRefusalNotes } from './refusals.ts'
import { installSlowBodies } from './slow-bodies.ts'
import { installTokenScope } from './token-scope.ts'
import { installUsedAddress } from './used-address.ts'
import { installUserRateLimit } from './user-rate-limit.ts'

type Deps = {
  config: Config
  clock: Clock
  log: Log
  audit: AuditLog
  certificate: ServerCertificate | null
  requestAuth: RequestAuth
  registry: Registry
  access: AccessKeeper
  ownAddresses: OwnAddresses
  ownData: Pick<OwnDataArea, 'disk'>
}

/**
 * Installs the hooks that every request passes before its route. The order matters: errors, limits, guards,
 * permissions.
 */
export async function installPlugins(app: FastifyInstance, deps: Deps): Promise<void> {
  const { config, clock, certificate, requestAuth, registry, access, ownAddresses } = deps
  installErrors(app, createRefusalNotes(deps), config.dataDir)
  await app.register(cookie)
  await app.register(rateLimit, {
    global: true,
    max: 900,
    timeWindow: '1 minute',
    // Static files are cheap, and a household behind one IP address may open the app on all its screens at once.
    allowList: (request) => !request.url.startsWith('/api/'),
    errorResponseBuilder: () => new TooManyAttempts(),
  })
  await installHeaders(app, config.tls.mode === 'files' && config.port === 443)
  installCompression(app)
  installGuard(app, config, (host) => certificate?.isFor(host) ?? false)
  installTokenScope(app)
  installFullDisk(app, deps.ownData.disk, config.dataDir)
  installSlowBodies(app)
  installDepthLimit(app)
  installUserRateLimit(app, { requestAuth, clock })
  installUsedAddress(app, { requestAuth, ownAddresses, addressOf: addressBelow(config.path) })
  installFreshAccess(app, { requestAuth, registry, access })
}
