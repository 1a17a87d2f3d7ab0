import { isIP, type LookupFunction } from 'node:net'
import { createSecureContext, type SecureContext } from 'node:tls'
import { Agent, buildConnector } from 'undici'
import type { PveEndpoint } from './endpoint.ts'
import type { PveErrorKind } from './errors.ts'
import { lookupOrRecall } from './lookup.ts'

/** The connection could not be made, and no part of the request was sent. */
export class ConnectFailure extends Error {
  readonly kind: PveErrorKind
  readonly seenFingerprint: string | null
  constructor(kind: PveErrorKind, message: string, seenFingerprint: string | null = null) {
    super(message)
    this.kind = kind
    this.seenFingerprint = seenFingerprint
  }
}

export type AddressFilter = (address: string) => boolean

type ConnectorOptions = {
  connectMs: number
  headersMs: number
  bodyMs: number
  isAllowedAddress: AddressFilter | undefined
}

/** Creates the connection pool of one endpoint. The certificate is verified before undici can send anything. */
export function createHttpAgent(endpoint: PveEndpoint, options: ConnectorOptions): Agent {
  return new Agent({
    connect: createConnector(endpoint, options),
    // No more than pveproxy's workers can handle, but enough that a few calls that hang for 30 s do not block the rest.
    connections: 16,
    pipelining: 1,
    allowH2: false,
    // pveproxy closes idle connections after 5 s (PVE::APIServer::AnyEvent). The client closes them earlier, otherwise
    // a write could be sent on a connection that is being closed.
    keepAliveTimeout: 3_000,
    keepAliveMaxTimeout: 3_000,
    headersTimeout: options.headersMs,
    bodyTimeout: options.bodyMs,
  })
}

/**
 * Key shares for the two starred groups go into the first TLS message: the best group of PVE 9, and that of PVE 8. By
 * default, more are prepared, which takes half of the connection time.
 */
const curves = '*X25519MLKEM768:*X25519:P-256:P-384:P-521'

/**
 * The TLS context is created once. Otherwise Node would reload all root certificates for each connection, and pveproxy
 * closes idle connections quickly.
 */
let context: SecureContext | null = null

function secureContext(): SecureContext {
  if (context) return context
  try {
    context = createSecureContext({ ecdhCurve: curves })
  } catch {
    // Node builds with an older OpenSSL do not understand the list of curves.
    context = createSecureContext()
  }
  return context
}

function createConnector(
  endpoint: PveEndpoint,
  { connectMs, isAllowedAddress }: ConnectorOptions,
): buildConnector.connector {
  const pin = endpoint.fingerprint
  // With a pin, the chain is not checked, because the pin is stricter. Node does not call checkServerIdentity for a
  // certificate that fails verification, so the comparison has to happen here, after the handshake. A resumed TLS
  // session would have no certificate, so there is no session cache.
  const connect = buildConnector({
    rejectUnauthorized: pin === null,
    timeout: connectMs,
    maxCachedSessions: 0,
    secureContext: secureContext(),
    // A hung call has no timeout, so only TCP keep-alive reveals that its node was restarted.
    keepAliveInitialDelay: 10_000,
    ...(isAllowedAddress && { lookup: guardedLookup(isAllowedAddress) }),
  })
  return (target, callback) => {
    // Literal addresses do not go through the resolver.
    if (isAllowedAddress && isIP(endpoint.host) && !isAllowedAddress(endpoint.host)) {
      callback(new ConnectFailure('target-refused', 'connections to this address are not allowed'), null)
      return
    }
    connect({ ...target, servername: target.servername ?? '' }, (...[failure, socket]) => {
      if (failure) {
        callback(toConnectFailure(failure), null)
        return
      }
      const seen = 'getPeerX509Certificate' in socket ? (socket.getPeerX509Certificate()?.fingerprint256 ?? null) : null
      if (pin !== null && seen !== pin) {
        socket.destroy()
        callback(new ConnectFailure('certificate-changed', 'the certificate is not the pinned one', seen), null)
        return
      }
      callback(null, socket)
    })
  }
}

/** Creates a DNS resolver that filters out disallowed addresses. */
export function guardedLookup(isAllowedAddress: AddressFilter): LookupFunction {
  return (hostname, options, callback) => {
    lookupOrRecall(hostname, options, (failure, addresses) => {
      if (failure) return callback(failure, '', 0)
      const allowed = addresses.filter(({ address }) => isAllowedAddress(address))
      const [first] = allowed
      if (!first)
        return callback(new ConnectFailure('target-refused', 'connections to this address are not allowed'), '', 0)
      return options.all ? callback(null, allowed) : callback(null, first.address, first.family)
    })
  }
}

const untrusted =
  /^(CERT_|ERR_TLS_CERT|DEPTH_ZERO_|SELF_SIGNED_|UNABLE_TO_(GET_ISSUER|VERIFY)|HOSTNAME_MISMATCH|INVALID_CA|INVALID_PURPOSE)/

/** Classifies an error that occurred while connecting. */
export function toConnectFailure(failure: Error): ConnectFailure {
  if (failure instanceof ConnectFailure) return failure
  const code = 'code' in failure && typeof failure.code === 'string' ? failure.code : ''
  if (code === 'UND_ERR_CONNECT_TIMEOUT') return new ConnectFailure('timeout', 'the connection timed out')
  if (untrusted.test(code))
    return new ConnectFailure('certificate-untrusted', `the certificate is not trusted (${code})`)
  return new ConnectFailure('unreachable', connectText(code, failure))
}

function connectText(code: string, failure: Error): string {
  switch (code) {
    case 'ECONNREFUSED':
      return 'connection refused'
    case 'EHOSTUNREACH':
    case 'ENETUNREACH':
      return 'no route to the host'
    case 'ENOTFOUND':
    case 'EAI_AGAIN':
      return 'the host name is not known'
    case 'ETIMEDOUT':
      return 'the connection timed out'
    case 'ECONNRESET':
      return 'the connection was closed during the TLS handshake'
    default:
      return code === '' ? failure.message : code
  }
}
