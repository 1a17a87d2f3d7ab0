import { existsSync } from 'node:fs'
import { homedir } from 'node:os'
import { join } from 'node:path'
import { ConfigError, readConfig, type Config } from '@steward/bff/config'

/** A usage error. Its message tells the user what to do. */
export class UsageError extends Error {}

export type ServerOptions = { port?: string; host?: string; dataDir?: string }
export type BackupOptions = { dataDir?: string; passwordFile?: string }

/** Copies command-line options into the environment variables that the server reads. */
export function applyOptionsToEnv({ port, host, dataDir }: ServerOptions, env: NodeJS.ProcessEnv): void {
  if (port !== undefined) env['STEWARD_PORT'] = port
  if (host !== undefined) env['STEWARD_HOST'] = host
  env['STEWARD_DATA_DIR'] = dataDir ?? env['STEWARD_DATA_DIR'] ?? usualFolder(env)
}

/** The settings that the server would have with these options. */
export function configFromOptions(options: ServerOptions): Config {
  applyOptionsToEnv(options, process.env)
  return readConfig(process.env)
}

export const isApiToken = (text: string): boolean => /^[^\s!=]+@[^\s!@=]+![^\s!=]+=\S+$/.test(text)

export const noDataError = (dataDir: string): UsageError =>
  new UsageError(`There is no Steward data in ${dataDir}. Specify the directory with --data-dir.`)

/** The default data directory. It does not depend on the working directory, unless that already contains data. */
function usualFolder(env: NodeJS.ProcessEnv): string {
  if (existsSync(join('data', 'steward.db'))) return 'data'
  const home = homedir()
  if (process.platform === 'darwin') return join(home, 'Library/Application Support/Steward')
  if (process.platform === 'win32') return join(env['LOCALAPPDATA'] ?? join(home, 'AppData/Local'), 'Steward')
  return join(env['XDG_DATA_HOME'] || join(home, '.local/share'), 'steward')
}

/** Calls `process.exit` on a signal, so that exit handlers remove temporary files. */
export function exitOnSignal(): void {
  for (const [signal, status] of [
    ['SIGHUP', 129],
    ['SIGINT', 130],
    ['SIGTERM', 143],
  ] as const)
    process.once(signal, () => process.exit(status))
}

/** Prints an error and exits: only the message for a known problem, and the stack for a bug. */
export function exitWithError(error: unknown): never {
  const isKnown = error instanceof UsageError || error instanceof ConfigError
  console.error(isKnown ? `\n${error.message}\n` : error)
  process.exit(1)
}
