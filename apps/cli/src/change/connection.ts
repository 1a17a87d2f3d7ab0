import { X509Certificate } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { getCACertificates } from 'node:tls'
import { isApiToken } from '../usage.ts'
import { CommandError } from './exit-status.ts'
import { readText } from './read-text.ts'
import type { Translate } from './strings.ts'

export type ConnectionFlags = Partial<Record<'url' | 'tokenFile' | 'caFile' | 'cluster' | 'lang', string>>

/** Steward's address without a trailing slash. */
export function parseAddress(given: string | undefined, t: Translate): string {
  const text = given?.trim() ?? ''
  const url = URL.parse(text.includes('://') ? text : `https://${text}`)
  if (!url || !/^https?:$/.test(url.protocol)) throw new CommandError('badInput', t('no-url'))
  if (url.protocol === 'http:' && !/^(localhost|127(\.\d+){3}|\[::1\])$/.test(url.hostname))
    throw new CommandError('badInput', t('plain-http', { url: url.origin }))
  return `${url.origin}${url.pathname.replace(/\/+$/, '')}`
}

/** No flag takes the token itself, because other users can read a command line. Errors never quote it. */
export async function readToken(file: string | undefined, t: Translate): Promise<string> {
  if (file !== undefined && isApiToken(file)) throw new CommandError('badInput', t('token-as-file'))
  const text = file === undefined ? (process.env['PVE_TOKEN'] ?? '') : await readText(file, t)
  const token = text.trim().replace(/^PVEAPIToken=/, '')
  if (!isApiToken(token)) throw new CommandError('badInput', t('no-token'))
  return token
}

export async function readTrustedRoots(file: string | undefined, t: Translate): Promise<string[]> {
  if (file === undefined) return [...getCACertificates(), ...getCACertificates('system'), ...localRoot()]
  const text = await readText(file, t)
  if (!text.includes('-----BEGIN CERTIFICATE-----')) throw new CommandError('badInput', t('no-certificate', { file }))
  return [text]
}

/** The root of a Steward on this machine, if this user may read its data. Packages and containers set the variable. */
function localRoot(): string[] {
  const dataDir = process.env['STEWARD_DATA_DIR']
  if (!dataDir) return []
  try {
    return [new X509Certificate(readFileSync(join(dataDir, 'steward-root.pem'))).toString()]
  } catch {
    return []
  }
}
