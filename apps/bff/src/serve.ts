import { join } from 'node:path'
import { buildApp, type Steward } from './app.ts'
import { openCertificate } from './certificate/service.ts'
import { systemClock } from './clock.ts'
import { ConfigError, readConfig, type Config } from './config.ts'
import { createLog } from './log.ts'
import { openWebFiles } from './plugins/web-files.ts'
import { openDatabase } from './store/database.ts'
import { holdData } from './store/hold-data.ts'
import { migrations } from './store/migrations.ts'
import { openSeal } from './store/seal.ts'
import { build } from './version.ts'

/** In the bundle, it is in the folder of this code. */
const builtWeb = import.meta.filename.endsWith('.js') ? 'web.db' : '../../web/dist/web.db'

export type Served = { steward: Steward; url: string }

/** Reads the settings, builds the server and listens. Known problems are thrown as a `ConfigError` with a sentence. */
export async function serve(env: Readonly<Record<string, string | undefined>>): Promise<Served> {
  const config = readConfig(env)
  const log = createLog(config.logLevel)
  holdData(config.dataDir)
  const database = await openDatabase(config.dataDir, migrations, build?.hash)
  const certificate = await openCertificate(config, systemClock)
  const web = openWebFiles(join(import.meta.dirname, builtWeb))
  const steward = await buildApp({
    config,
    clock: systemClock,
    log,
    database,
    seal: openSeal(config.dataDir, config.keyFile),
    certificate,
    web,
    build: web?.build ?? 'none',
  })
  try {
    await steward.app.listen({ host: config.host, port: config.port })
  } catch (error) {
    await steward.close()
    throw asConfigError(error, config)
  }
  return { steward, url: urlOf(config, steward, certificate !== null) }
}

function urlOf(config: Config, steward: Steward, secure: boolean): string {
  const address = steward.app.server.address()
  const port = typeof address === 'object' && address !== null ? address.port : config.port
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
