import { isIP } from 'node:net'
import { connect, createSecureContext, type SecureContext, type TLSSocket } from 'node:tls'
import { type AddressFilter, ConnectFailure, guardedLookup, toConnectFailure } from './connector.ts'
import { checkEndpoint } from './endpoint.ts'
import { PveError } from './errors.ts'
import { sanitizeText } from './sanitize.ts'

export type ProbedCertificate = {
  subject: string
  issuer: string
  /** ISO 8601 */
  validFrom: string
  validTo: string
  /** SHA-256 as 'AA:BB:…' */
  fingerprint: string
  altNames: string[]
  selfSigned: boolean
  /** Whether the system trusts the certificate for this host, so that no pinning is needed. */
  trustedBySystem: boolean
}

/**
 * Reads the certificate at an address. Sends no request, only the TLS handshake, and closes the connection.
 *
 * @throws PveError of kind unreachable, timeout, target-refused; bad-request for an invalid address.
 */
export async function probeCertificate(options: {
  host: string
  port: number
  timeoutMs?: number
  isAllowedAddress?: AddressFilter
}): Promise<ProbedCertificate> {
  const fail = (failure: ConnectFailure): PveError =>
    new PveError({
      kind: failure.kind,
      reason: failure.message,
      call: 'probeCertificate',
      path: '',
      retryable: failure.kind !== 'target-refused',
    })
  try {
    return await probe(options)
  } catch (failure) {
    if (failure instanceof TypeError)
      throw new PveError({ kind: 'bad-request', reason: failure.message, call: 'probeCertificate', path: '' })
    throw fail(toConnectFailure(failure instanceof Error ? failure : new Error(String(failure))))
  }
}

/**
 * No secret is sent over probe connections, so they skip post-quantum key exchange, which takes most of a handshake's
 * CPU time. Each node is probed several times a minute to check that it is up.
 */
let context: SecureContext | null = null
const ecdhCurve = 'X25519:P-256:P-384:P-521'

function probe(options: {
  host: string
  port: number
  timeoutMs?: number
  isAllowedAddress?: AddressFilter
}): Promise<ProbedCertificate> {
  const { isAllowedAddress, timeoutMs = 5_000 } = options
  const { host, port } = checkEndpoint({ name: '', host: options.host, port: options.port, fingerprint: null })
  if (isAllowedAddress && isIP(host) && !isAllowedAddress(host))
    throw new ConnectFailure('target-refused', 'connections to this address are not allowed')
  return new Promise((resolve, reject) => {
    const socket = connect({
      host,
      port,
      secureContext: (context ??= createSecureContext({ ecdhCurve })),
      // Verification still runs and sets `authorized`, but a failure must not abort the handshake.
      rejectUnauthorized: false,
      ...(!isIP(host) && { servername: host }),
      ...(isAllowedAddress && { lookup: guardedLookup(isAllowedAddress) }),
    })
    const timer = setTimeout(() => {
      reject(new ConnectFailure('timeout', 'the connection timed out'))
      socket.destroy()
    }, timeoutMs)
    socket.once('close', () => {
      clearTimeout(timer)
      reject(new ConnectFailure('unreachable', 'the connection was closed during the TLS handshake'))
    })
    socket.once('error', reject)
    socket.once('secureConnect', () => {
      const seen = readCertificate(socket)
      if (seen) resolve(seen)
      else reject(new ConnectFailure('unreachable', 'the server presented no certificate'))
      socket.destroy()
    })
  })
}

function readCertificate(socket: TLSSocket): ProbedCertificate | null {
  const certificate = socket.getPeerX509Certificate()
  if (!certificate) return null
  return {
    // The names in a certificate are untrusted.
    subject: sanitizeText(certificate.subject ?? '', 500),
    issuer: sanitizeText(certificate.issuer ?? '', 500),
    validFrom: certificate.validFromDate.toISOString(),
    validTo: certificate.validToDate.toISOString(),
    fingerprint: certificate.fingerprint256,
    altNames: altNames(certificate.subjectAltName ?? ''),
    selfSigned: certificate.checkIssued(certificate),
    trustedBySystem: socket.authorized,
  }
}

/** 'DNS:pve1, IP Address:10.0.0.1' → ['pve1', '10.0.0.1'] */
const altNames = (names: string): string[] =>
  names === '' ? [] : names.split(', ').map((name) => sanitizeText(name.replace(/^[A-Za-z ]+:/, ''), 255))
