import type { TranslatableMessage } from '@steward/contracts'
import type { FormContext } from './form/field-types.ts'
import { say } from './say.ts'

/** Why a server outside PVE could not be read. */
export type ExternalErrorKind = 'address' | 'private' | 'unreachable' | 'certificate' | 'refused' | 'slow' | 'too-large'

/** An address from a user or a vendor could not be read. */
export class ExternalError extends Error {
  readonly trouble: ExternalErrorKind
  readonly host: string
  constructor(trouble: ExternalErrorKind, host: string, message: string) {
    super(message)
    this.trouble = trouble
    this.host = host
  }
}

export const externalErrorMessage = ({ trouble, host, message }: ExternalError): TranslatableMessage =>
  say(`outside.${trouble}`, { host, words: message })

const inOwnNetwork =
  /^https?:\/\/(?:[^/@]*@)?(localhost|127\.[\d.]+|10\.[\d.]+|192\.168\.[\d.]+|172\.(?:1[6-9]|2\d|3[01])\.[\d.]+|\[f[cd][\da-f:]+\])(?=[:/]|$)/i

/**
 * Reports a private address at its form field. Otherwise only the plan, several pages later, would tell whether it is
 * allowed.
 */
export function privateHostRemark(
  url: string,
  { privateHosts = [] }: Pick<FormContext, 'privateHosts'>,
): TranslatableMessage | null {
  const host = inOwnNetwork.exec(url)?.[1]
  return host === undefined || privateHosts.includes(host) ? null : say('outside.typed-private', { host })
}

/** The result of following an address. */
export type UrlProbe = {
  /** The final URL, after all redirects. */
  url: string
  /** Hosts of the redirects before, in order. */
  via: readonly string[]
  /** The size of the file; null if it is not known. */
  bytes: number | null
}

/**
 * Requests that Steward itself sends to servers other than PVE: lists of distributions, and greetings of SSH servers.
 * Throws ExternalError.
 */
export type ExternalClient = {
  /** Reads a small text. */
  text(url: string): Promise<string>
  /** Checks a file without downloading it. */
  find(url: string): Promise<UrlProbe>
  /** Reads the first bytes of a file, up to this number. */
  start(url: string, bytes: number): Promise<Uint8Array>
  /** The first line of an SSH server; null if none answers in time. */
  greeting(address: string, withinMs?: number): Promise<string | null>
  /** True if the host answers that the port is closed. False also if this cannot be determined from here. */
  refuses(address: string, port: number, withinMs?: number): Promise<boolean>
  /** The address of a host name, to which nothing is sent; null if it has none. */
  resolve(host: string): Promise<string | null>
  server(this: void): Promise<ServerAddress>
}

/** Steward's port and reverse proxies. `sourceAddress`: its address as the nodes see it, if NAT lies between them. */
export type ServerAddress = {
  port: number
  proxies: readonly string[]
  sourceAddress: string | null
  isInContainer: boolean
}
