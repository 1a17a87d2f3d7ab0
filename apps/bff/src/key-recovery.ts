import { routes, type MissingKey, type SessionState } from '@steward/contracts'
import { contract } from '@steward/contracts/schemas'
import rateLimit from '@fastify/rate-limit'
import type { FastifyInstance } from 'fastify'
import { AppError, TooManyAttempts } from './runtime/app-error.ts'
import { installErrorHandler } from './http/plugins/errors.ts'
import { installSecurityHeaders } from './http/plugins/headers.ts'
import { installOriginGuard } from './http/plugins/origin-guard.ts'
import { createRefusalRecorder } from './http/plugins/refusals.ts'
import { installStaticWeb } from './http/plugins/static-web.ts'
import { unixSeconds } from './runtime/clock.ts'
import { createServer } from './server.ts'
import type { AppDeps } from './wiring/deps.ts'
import { generateAccessCode, accessCodesMatch } from './users/sessions/codes.ts'
import { version } from './version.ts'
import { findKeyProblem, startWithNewKey } from './data/store/data-key.ts'
import { sqliteConnectionOf } from './data/store/database.ts'
import { describeKeyProblem } from './data/store/secret-cipher.ts'
import { auditLog } from './data/store/tables/audit.ts'
import { createSettingsAuditor } from './data/store/tables/settings-auditor.ts'

export type KeyRecovery = {
  app: FastifyInstance
  /** The recovery code printed in the terminal. Entering it proves access to the machine. */
  code: string
  /** Resolves when the key is back or has been replaced. */
  resolved: () => Promise<void>
}

const checkEveryMs = 2000

/**
 * A minimal server that runs while the stored secrets cannot be decrypted. It has no service that reads or writes a
 * secret, so everything works again when the key returns.
 */
export async function buildKeyRecoveryServer(deps: Omit<AppDeps, 'seal'>): Promise<KeyRecovery> {
  const { config, clock, log, database, certificate, web } = deps
  const sqlite = sqliteConnectionOf(database)
  const audit = auditLog(database)
  const code = generateAccessCode()
  let replacing: Promise<void> | null = null
  const problem = (): MissingKey | null => findKeyProblem(config, sqlite)
  let missingKey = problem()
  const reason = () =>
    `${missingKey ? describeKeyProblem(missingKey.file, missingKey.problem) : ''} Restore the key file, or open Steward in a browser to create a new one.`

  const app = createServer(deps)
  installErrorHandler(app, createRefusalRecorder({ clock, log, audit }), config.dataDir)
  await app.register(rateLimit, { global: false, errorResponseBuilder: () => new TooManyAttempts() })
  await installSecurityHeaders(app, false)
  installOriginGuard(app, config, (host) => certificate?.isFor(host) ?? false)
  app.get('/healthz', () => ({ ok: true }))
  app.get('/readyz', (_request, reply) => reply.code(503).send({ ready: false, reason: reason() }))
  app.get(routes.readSession.path, (): SessionState => {
    const signedOut = { setup: 'done' as const, session: null, demo: null, otherSessions: 0, replaced: false }
    return { ...signedOut, now: unixSeconds(clock), version, clusters: [], ...(missingKey && { missingKey }) }
  })
  app.post<{ Body: { code: string } }>(
    routes.replaceKey.path,
    { schema: { body: contract.replaceKey.body }, config: { rateLimit: { max: 12, timeWindow: '1 minute' } } },
    async ({ body, ip }) => {
      if (!accessCodesMatch(body.code, code))
        throw new AppError('terminal-code-wrong', 'This is not the code in Steward’s log.')
      replacing ??= replaceKey(ip).finally(() => (replacing = null))
      await replacing
      return { ok: true }
    },
  )
  app.all('/api/*', () => {
    throw new AppError('key-missing', reason())
  })
  installStaticWeb(app, { files: web, path: config.path, framedBy: () => Promise.resolve([]) })

  async function replaceKey(address: string) {
    // The key may have returned a moment ago.
    const lost = problem()
    if (!lost) return
    await startWithNewKey(config, sqlite)
    await createSettingsAuditor({ clock, audit })('key-replaced', { user: 'terminal', address }, lost.file)
  }

  async function resolved() {
    for (;;) {
      await clock.sleep(checkEveryMs)
      if (replacing) continue
      const now = problem()
      if (now === null) return
      missingKey = now
    }
  }
  return { app, code, resolved }
}
