import { join } from 'node:path'
import type { MissingKey } from '@steward/contracts'
import type { FastifyInstance } from 'fastify'
import { buildApp, type Steward } from './app.ts'
import { ConfigError, readConfig, type Config } from './config.ts'
import { finishInterruptedRestore } from './data/store/backup/restore.ts'
import { removeBackupLeftovers } from './data/store/backup/work-directory.ts'
import { findKeyProblem } from './data/store/data-key.ts'
import { lockDataDirectory } from './data/store/data-lock.ts'
import { sqliteConnectionOf, openDatabase } from './data/store/database.ts'
import { errorCode, explainFileError } from './data/store/file-errors.ts'
import { migrations } from './data/store/migrations/migrations.ts'
import { loadSecretCipher } from './data/store/secret-cipher.ts'
import { openCertificate } from './http/certificate/service.ts'
import { openWebFiles } from './http/plugins/web-files.ts'
import type { Restart } from './http/routes/setup-backup.ts'
import { type Clock, systemClock } from './runtime/clock.ts'
import { createLog } from './runtime/log.ts'
import { buildId } from './version.ts'

/** The path of the built web app. In the bundle it is next to this code. */
const builtWeb = import.meta.filename.endsWith('.js') ? 'web.db' : '../../web/dist/web.db'

/** `steward` is replaced when the set-up restores a backup. */
export type RunningServer = { steward: Steward; url: string }

/** Shown in the terminal while Steward waits for its key. */
export type MissingKeyNotice = MissingKey & { url: string; code: string }

/**
 * Reads the settings, builds the server and listens. If the encryption key is missing, this resolves only after it is
 * back or has been replaced. Known problems are thrown as a `ConfigError` with a readable message.
 */
export async function serve(
  env: Readonly<Record<string, string | undefined>>,
  onMissingKey: (notice: MissingKeyNotice) => void = () => {},
  clock: Clock = systemClock,
): Promise<RunningServer> {
  const config = readConfig(env)
  lockDataDirectory(config.dataDir)
  try {
    return await start(config, clock, onMissingKey)
  } catch (error) {
    const isOfData = /^(SQLITE_|ENOSPC|EDQUOT|EROFS|EACCES)/.test(errorCode(error))
    throw isOfData ? explainFileError(error, config.dataDir) : error
  }
}

async function start(
  config: Config,
  clock: Clock,
  onMissingKey: (notice: MissingKeyNotice) => void,
  accessCode?: string,
): Promise<RunningServer> {
  const log = createLog(config.logLevel)
  await removeBackupLeftovers(config.dataDir)
  const database = await openDatabase(config.dataDir, migrations, buildId())
  await finishInterruptedRestore(config, sqliteConnectionOf(database))
  const certificate = await openCertificate(config, clock)
  // A server closes the web files when it ends.
  const createDeps = () => {
    const web = openWebFiles(join(import.meta.dirname, builtWeb))
    return { config, clock, log, database, certificate, web, build: web?.build ?? 'none' }
  }
  let { port } = config
  async function listen(app: FastifyInstance, close: () => Promise<void>): Promise<string> {
    try {
      await app.listen({ host: config.host, port })
    } catch (error) {
      await close()
      throw asConfigError(error, config)
    }
    const address = app.server.address()
    if (typeof address === 'object' && address !== null) port = address.port
    return urlOf(config, port, certificate !== null)
  }

  const missingKey = findKeyProblem(config, sqliteConnectionOf(database))
  if (missingKey) {
    const { buildKeyRecoveryServer: buildKeyRecovery } = await import('./key-recovery.ts')
    const recovery = await buildKeyRecovery(createDeps())
    onMissingKey({ ...missingKey, code: recovery.code, url: await listen(recovery.app, () => database.destroy()) })
    await recovery.resolved()
    await recovery.app.close()
  }
  const restart: Restart = async (replaceData, code) => {
    await steward.close()
    await replaceData().catch((error: unknown) => log.error({ err: error }, 'the backup could not be restored'))
    const next = await start({ ...config, port }, clock, onMissingKey, code)
    current = () => next.steward
    const setupCode = next.steward.door.code()
    log.warn(
      setupCode === null
        ? `The backup is restored. The read-only code: ${code}`
        : `The code that opens the setup page: ${setupCode}`,
    )
  }
  const seal = loadSecretCipher(config.dataDir, config.keyFile)
  const steward = await buildApp({ ...createDeps(), seal, restart, firstAccessCode: accessCode })
  let current = (): Steward => steward
  return {
    url: await listen(steward.app, () => steward.close()),
    get steward() {
      return current()
    },
  }
}

function urlOf(config: Config, port: number, secure: boolean): string {
  const host = config.host === '0.0.0.0' || config.host === '::' ? 'localhost' : config.host
  return `${secure ? 'https' : 'http'}://${host.includes(':') ? `[${host}]` : host}:${port}`
}

function asConfigError(error: unknown, config: Config): unknown {
  const code = error instanceof Error && 'code' in error ? error.code : null
  if (code === 'EADDRINUSE')
    return new ConfigError(
      `Port ${config.port} on ${config.host} is already in use. Stop the other program, or choose another port with --port or STEWARD_PORT.`,
    )
  if (code === 'EACCES')
    return new ConfigError(`This user may not listen on port ${config.port}. Set STEWARD_PORT to a number above 1023.`)
  if (code === 'EADDRNOTAVAIL' || code === 'ENOTFOUND')
    return new ConfigError(
      `This machine has no address "${config.host}". Set STEWARD_HOST to one that it has, or to 0.0.0.0 for all.`,
    )
  return error
}
