/** Error categories for callers to branch on. Every PVE status and every connection failure maps to one of them. */
export type PveErrorKind =
  /** 401: no ticket, refused ticket or token, wrong password. PVE delays every 401 by 3 s. */
  | 'unauthorized'
  /** 403: the account lacks a privilege, or tokens may not make the call. */
  | 'forbidden'
  /**
   * 400, and requests with an invalid format; `fields` names the parameters. Also thrown by the client before anything
   * is sent.
   */
  | 'bad-request'
  /** PVE ran the call and it failed; `reason` is PVE's own message. */
  | 'failed'
  /** 501, or a call that this version has replaced by another one. */
  | 'not-in-this-version'
  /** 59x: the endpoint answered, but could not reach the node (or its own daemon) that should do the work. */
  | 'node-unreachable'
  /** No server answered at the address. Nothing was sent. */
  | 'unreachable'
  /**
   * The call was not sent, because an earlier call to the node still hangs and each further one would block another
   * worker.
   */
  | 'resting'
  /** The call timed out. A write may have been carried out. */
  | 'timeout'
  /** The connection was closed without an answer. A write may have been carried out; see docs/dev/pve-behaviour.md §1.6. */
  | 'reset'
  /** The certificate is not the pinned one; `seenFingerprint` has the presented one. Nothing was sent. */
  | 'certificate-changed'
  /** No fingerprint is pinned, and the system does not trust the certificate. Nothing was sent. */
  | 'certificate-untrusted'
  /** This installation may not connect to the address. Nothing was sent. */
  | 'target-refused'
  /** The reply is not JSON, or does not match its schema. */
  | 'bad-reply'
  /** The reply is longer than the client accepts. */
  | 'too-large'
  /** The caller aborted the call. */
  | 'aborted'
  /** PVE refused a write because the node that answered has no quorum. */
  | 'no-quorum'

export type PveErrorDetails = {
  kind: PveErrorKind
  status?: number | null
  reason: string
  fields?: Record<string, string> | null
  call: string
  path: string
  via?: string | null
  retryable?: boolean
  sent?: boolean
  seenFingerprint?: string | null
  cause?: unknown
}

/**
 * The error for any failed call. `reason` and `fields` come from PVE and may contain arbitrary text from a guest's
 * owner, so show them as text, never as markup. Secrets that were sent with the call are masked in both.
 */
export class PveError extends Error {
  override readonly name = 'PveError'
  readonly kind: PveErrorKind
  /** HTTP status, null if no status line arrived. */
  readonly status: number | null
  readonly reason: string
  /** Validation errors by parameter name; only set for status 400. */
  readonly fields: Record<string, string> | null
  /** Name in the call table, or method and path template for raw calls. */
  readonly call: string
  /** Path without the query. */
  readonly path: string
  /** The last endpoint that was tried, null if there was none. */
  readonly via: string | null
  /** True if the same call may succeed later and can be repeated without harm. */
  readonly retryable: boolean
  /** Whether any of the request may have reached PVE, in which case it may still be carried out. */
  readonly sent: boolean
  /** For `certificate-changed`: SHA-256 of the presented certificate. */
  readonly seenFingerprint: string | null

  constructor(details: PveErrorDetails) {
    super(
      `${details.call}: ${details.reason}`,
      // The cause may contain the request with its headers, so only its message is kept.
      details.cause === undefined ? undefined : { cause: describeCause(details.cause) },
    )
    this.kind = details.kind
    this.status = details.status ?? null
    this.reason = details.reason
    this.fields = details.fields ?? null
    this.call = details.call
    this.path = details.path
    this.via = details.via ?? null
    this.retryable = details.retryable ?? false
    this.sent = details.sent ?? details.status !== undefined
    this.seenFingerprint = details.seenFingerprint ?? null
  }
}

const describeCause = (cause: unknown): string => (cause instanceof Error ? cause.message : String(cause))

/**
 * Extracts the node name from PVE's error about an unknown node address. After a restart, pmxcfs only has the addresses
 * of nodes that it has seen, so without DNS a call that involves an offline node fails with 500 instead of 595
 * (docs/dev/pve-behaviour.md §6.13).
 */
export const unresolvedNodeName = ({ reason }: Pick<PveError, 'reason'>): string | null =>
  /^hostname lookup '([^']+)' failed/.exec(reason)?.[1] ?? null
