import { Server as TlsServer } from 'node:tls'
import Fastify, { LogController, type FastifyBaseLogger, type FastifyInstance } from 'fastify'
import { serializerCompiler, validatorCompiler } from 'fastify-type-provider-zod'
import type { Config } from './config.ts'
import type { ServerCertificate } from './http/certificate/service.ts'
import { stripBasePath } from './http/plugins/base-path.ts'
import { sendError, toClientError } from './http/plugins/errors.ts'

type Deps = { config: Config; log: FastifyBaseLogger; certificate: ServerCertificate | null }

/** The web server without any routes. */
export function createServer({ config, log, certificate }: Deps): FastifyInstance {
  const app: FastifyInstance = Fastify({
    loggerInstance: log,
    logController: new LogController({ disableRequestLogging: true }),
    forceCloseConnections: true,
    // An address that cannot be decoded reaches neither a route nor the usual error handler.
    frameworkErrors: (error, request, reply) => void sendError(toClientError(error, request), request, reply),
    trustProxy: config.trustedProxy.length > 0 ? config.trustedProxy : false,
    bodyLimit: 256 * 1024,
    // Longer than PVE needs to report that a node did not respond (30 s).
    connectionTimeout: 45_000,
    // Node's own limit allows no exceptions, but uploads may take hours: see plugins/body-timeout.ts.
    requestTimeout: 0,
    keepAliveTimeout: 72_000,
    routerOptions: { maxParamLength: 400 },
    rewriteUrl: stripBasePath(config.path),
    ...(certificate ? { https: certificate.shown() } : {}),
  })
  const { server } = app
  if (server instanceof TlsServer) certificate?.onChange((pair) => server.setSecureContext(pair))
  app.setValidatorCompiler(validatorCompiler)
  app.setSerializerCompiler(serializerCompiler)
  return app
}
