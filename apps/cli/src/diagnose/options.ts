import { readFileSync } from 'node:fs'
import { decodeTextFile } from '@steward/contracts'
import { normalizeFingerprint, parseHostAndPort } from '@steward/pve-client'
import { isLocale, type Locale, locales } from '@steward/messages'
import { isApiToken } from '../usage.ts'

export type DiagnoseOptions = {
  endpoints: { host: string; port: number; fingerprint: string | null }[]
  token: string
  profile: 'home' | 'production'
  locale: Locale
  json: boolean
  evidence: boolean
  /** The maximum number of guests whose configuration is read. */
  guests: number
  /** The VMID or name of the one guest to diagnose. */
  guest: string | null
  /** Where to write a copy of the cluster that the demo can simulate. */
  world: string | null
}

/** The options as they were typed; `commands.ts` defines them. */
export type DiagnoseFlags = Partial<
  Record<'url' | 'fingerprint', string[]> &
    Record<'tokenFile' | 'profile' | 'lang' | 'guests' | 'guest' | 'world', string> &
    Record<'quick' | 'evidence' | 'json', boolean>
>

/** An error that prevents the check. Its message tells the user what to do. */
export class DiagnoseError extends Error {}

export function parseDiagnoseOptions(values: DiagnoseFlags): DiagnoseOptions {
  if (!values.url) throw new DiagnoseError('--url is missing: --url https://HOST:8006 (see --help).')
  if (values.tokenFile === undefined)
    throw new DiagnoseError('--token-file is missing: a file with one line user@realm!name=secret.')
  const fingerprints = values.fingerprint ?? []
  if (fingerprints.length > 0 && fingerprints.length !== values.url.length)
    throw new DiagnoseError('Give one --fingerprint for each --url, in the same order.')
  const locale = values.lang ?? 'en'
  if (!isLocale(locale)) throw new DiagnoseError(`--lang takes ${locales.join(' or ')}.`)
  return {
    endpoints: values.url.map((url, index) => ({ ...address(url), fingerprint: pin(fingerprints[index]) })),
    token: readToken(values.tokenFile),
    profile: profileOf(values.profile ?? 'home'),
    locale,
    json: values.json ?? false,
    evidence: values.evidence ?? false,
    guest: values.guest ?? null,
    world: values.world ?? null,
    guests: values.quick ? 0 : count(values.guests ?? '500'),
  }
}

function address(url: string) {
  try {
    return parseHostAndPort(url)
  } catch {
    throw new DiagnoseError(`"${url}" is not a valid address. Example: https://192.168.1.10:8006.`)
  }
}

function pin(text: string | undefined): string | null {
  if (text === undefined) return null
  try {
    return normalizeFingerprint(text)
  } catch {
    throw new DiagnoseError('--fingerprint takes a SHA-256 fingerprint: 32 pairs of hex digits, AA:BB:….')
  }
}

function profileOf(text: string): DiagnoseOptions['profile'] {
  if (text !== 'home' && text !== 'production') throw new DiagnoseError('--profile takes home or production.')
  return text
}

function count(text: string): number {
  const number = Number(text)
  if (!Number.isInteger(number) || number < 0) throw new DiagnoseError('--guests takes a whole number, 0 or more.')
  return number
}

/** The content of the file is never shown, even if it is not a token. */
function readToken(file: string): string {
  let text: string | undefined
  try {
    text = decodeTextFile(readFileSync(file))?.trim()
  } catch (error) {
    const code = error instanceof Error && 'code' in error ? String(error.code) : 'unknown error'
    throw new DiagnoseError(`The token file ${file} cannot be read (${code}). Check the path and its permissions.`)
  }
  if (text === undefined) throw new DiagnoseError(`The token file ${file} is not UTF-8 text. Save it as UTF-8.`)
  if (!isApiToken(text)) throw new DiagnoseError(`The token file ${file} must have one line: user@realm!name=secret.`)
  return text
}
