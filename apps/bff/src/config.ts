import { readFileSync } from 'node:fs'
import { isIP } from 'node:net'
import { join, resolve } from 'node:path'
import { decodeTextFile, type SetupNode } from '@steward/contracts'
import { isLoopback } from '@steward/pve-format'

/** Settings from the environment. This file is the only reader of `process.env`; all else is set in the UI and kept in the store. */
export type Config = {
  host: string
  port: number
  /** The base path under which a reverse proxy serves Steward, such as `/steward`; '' for the root. */
  path: string
  /** The URL at which users open Steward; null: it is inferred from their requests. */
  url: string | null
  dataDir: string
  /** The directory of the nightly backups. */
  backupDir: string
  logLevel: string
  tls: { mode: 'off' } | { mode: 'own' } | { mode: 'files'; certFile: string; keyFile: string }
  /** Addresses whose X-Forwarded-* headers are trusted. Without TLS outside loopback, all other clients are refused. */
  trustedProxy: string[]
  /** Steward's address as the nodes see it, if NAT lies between them. */
  sourceAddress: string | null
  /** Additional host names of this server. */
  names: string[]
  /** Hosts on private addresses from which image lists and checksums may be read. */
  privateHosts: string[]
  keyFile: string | null
  /** A connection from environment variables, which makes the setup code unnecessary. */
  pve: { url: URL; fingerprint: string | null; token: string | null } | null
  /** The node that the setup connects to without asking for its address and certificate. */
  setupNode: SetupNode | null
  demoControlUrl: string | null
  /** The URL of a proxy that simulates the internet; null: use the real internet. */
  playedOutside: string | null
}

/** An invalid setting. The message says how to fix it, and the process exits with a non-zero code. */
export class ConfigError extends Error {
  override readonly name = 'ConfigError'
}

const logLevels = ['fatal', 'error', 'warn', 'info', 'debug', 'trace', 'silent']

export function readConfig(given: Readonly<Record<string, string | undefined>>): Config {
  // A settings file that was edited on Windows leaves a carriage return after each value.
  const env = Object.fromEntries(Object.entries(given).map(([name, value]) => [name, value?.trim()]))
  const dataDir = resolve(env['STEWARD_DATA_DIR'] ?? './data')
  const host = env['STEWARD_HOST'] ?? '127.0.0.1'
  const trustedProxy = listOf(env['STEWARD_TRUSTED_PROXY'])
  const level = env['STEWARD_LOG_LEVEL'] ?? 'info'
  const own = ownUrlOf(env['STEWARD_URL'])
  if (!logLevels.includes(level))
    throw new ConfigError(`STEWARD_LOG_LEVEL is "${level}". Use one of: ${logLevels.join(', ')}.`)
  return {
    host,
    port: portOf(env['STEWARD_PORT'] ?? '8088'),
    path: pathOf(env['STEWARD_PATH']),
    url: own?.address ?? null,
    dataDir,
    backupDir: resolve(env['STEWARD_BACKUP_DIR'] || join(dataDir, 'backups')),
    logLevel: level,
    tls: tlsOf(env['STEWARD_TLS'], host, trustedProxy),
    trustedProxy,
    sourceAddress: sourceAddressOf(env['STEWARD_SOURCE_ADDRESS']),
    names: [...listOf(env['STEWARD_NAMES']), ...(own ? [own.host] : [])],
    privateHosts: listOf(env['STEWARD_PRIVATE_HOSTS']),
    keyFile: env['STEWARD_KEY_FILE'] || null,
    pve: pveOf(env),
    setupNode: setupNodeOf(env),
    demoControlUrl: demoOf(env['STEWARD_DEMO_CONTROL_URL']),
    playedOutside: demoOf(env['STEWARD_DEMO_CONTROL_URL']),
  }
}

const listOf = (text = '') =>
  text
    .split(',')
    .map((entry) => entry.trim())
    .filter((entry) => entry !== '')

function sourceAddressOf(text = ''): string | null {
  if (text !== '' && isIP(text) === 0)
    throw new ConfigError(`STEWARD_SOURCE_ADDRESS is "${text}". It must be one IP address, such as 192.168.1.20.`)
  return text || null
}

function portOf(text: string): number {
  const port = Number(text)
  if (!Number.isInteger(port) || port < 0 || port > 65535)
    throw new ConfigError(`The port is "${text}". It must be a number between 0 and 65535 (--port or STEWARD_PORT).`)
  return port
}

/**
 * Steward's top-level paths. The base path must not be one of them: behind a proxy that strips it, the two would be
 * ambiguous.
 */
const ownPaths = ['about', 'api', 'assets', 'board', 'c', 'certificate', 'embed', 'settings', 'setup', 'sign-in']

function pathOf(text = ''): string {
  const path = text.replace(/^\/*(?=[^/])/, '/').replace(/\/+$/, '')
  if (path === '') return path
  if (!/^(\/[\w.~-]+)+$/.test(path))
    throw new ConfigError(`STEWARD_PATH is "${text}". It must be a path like /steward.`)
  const [, first = ''] = path.split('/')
  if (ownPaths.includes(first))
    throw new ConfigError(
      `STEWARD_PATH is "${text}", but Steward uses /${first} itself. Choose another path, like /steward.`,
    )
  return path
}

function ownUrlOf(text = ''): { address: string; host: string } | null {
  if (text === '') return null
  const url = URL.parse(text)
  if (!url || !/^https?:$/.test(url.protocol) || url.search + url.hash !== '')
    throw new ConfigError(`STEWARD_URL is "${text}". It must be an address like https://steward.example.org.`)
  return { address: `${url.origin}${url.pathname}`.replace(/\/+$/, ''), host: url.hostname }
}

/** The default is no TLS on loopback, and Steward's own certificate elsewhere unless a trusted proxy terminates TLS. */
function tlsOf(text: string | undefined, host: string, proxies: readonly string[]): Config['tls'] {
  if (text === undefined || text === '')
    return isLoopback(host) || proxies.length > 0 ? { mode: 'off' } : { mode: 'own' }
  if (text === 'own') return { mode: 'own' }
  if (text === 'off') {
    if (isLoopback(host) || proxies.length > 0) return { mode: 'off' }
    throw new ConfigError(
      'STEWARD_TLS=off is only possible on 127.0.0.1 or behind a proxy. Set STEWARD_TRUSTED_PROXY to the address of the proxy, or leave STEWARD_TLS out.',
    )
  }
  const [certFile, keyFile] = text.split(',').map((entry) => entry.trim())
  if (!certFile || !keyFile)
    throw new ConfigError('STEWARD_TLS must be "own", "off", or two files: certificate.pem,key.pem.')
  return { mode: 'files', certFile, keyFile }
}

function pveOf(env: Readonly<Record<string, string | undefined>>): Config['pve'] {
  const text = env['STEWARD_PVE_URL']
  if (!text) return null
  const url = URL.parse(text)
  if (!url || url.protocol !== 'https:')
    throw new ConfigError(`STEWARD_PVE_URL is "${text}". It must be an address like https://192.0.2.10:8006.`)
  const tokenFile = env['STEWARD_PVE_TOKEN_FILE']
  return {
    url,
    fingerprint: env['STEWARD_PVE_FINGERPRINT'] ?? null,
    token: tokenFile ? readSecret(tokenFile, 'STEWARD_PVE_TOKEN_FILE') : null,
  }
}

function setupNodeOf(env: Readonly<Record<string, string | undefined>>): SetupNode | null {
  const address = env['STEWARD_SETUP_ADDRESS'] ?? ''
  const fingerprint = env['STEWARD_SETUP_FINGERPRINT']?.toUpperCase() ?? ''
  if (address === '' && fingerprint === '') return null
  if (address === '')
    throw new ConfigError('STEWARD_SETUP_FINGERPRINT needs STEWARD_SETUP_ADDRESS, like 192.0.2.10:8006.')
  if (!/^([0-9A-F]{2}:){31}[0-9A-F]{2}$/.test(fingerprint))
    throw new ConfigError('STEWARD_SETUP_FINGERPRINT must be a SHA-256 fingerprint like AA:BB:… (32 pairs).')
  return { address, fingerprint }
}

/** Reads a one-line secret file. Its content never appears in an error message. */
function readSecret(file: string, setting: string): string {
  let text: string | null
  try {
    text = decodeTextFile(readFileSync(file))
  } catch (error) {
    throw new ConfigError(`${setting} names ${file}, which cannot be read (${reasonOf(error)}).`)
  }
  if (text === null) throw new ConfigError(`${setting} names ${file}, which is not UTF-8 text. Save it as UTF-8.`)
  return text.trim()
}

const reasonOf = (error: unknown) => (error instanceof Error && 'code' in error ? String(error.code) : String(error))

function demoOf(text: string | undefined): string | null {
  if (!text) return null
  const url = URL.parse(text)
  if (!url || !isLoopback(url.hostname))
    throw new ConfigError('STEWARD_DEMO_CONTROL_URL must point to this machine (127.0.0.1).')
  return url.origin
}
