import { errorCodes, type ErrorBody, type ErrorCode } from '@steward/contracts'
import { PveError, type PveErrorKind } from '@steward/pve-client'

type Extra = {
  fields?: Record<string, string>
  says?: ErrorBody['says']
  reason?: ErrorBody['reason']
  pve?: ErrorBody['pve']
  node?: string | undefined
  cause?: unknown
}

/** An error that may be shown to users and scripts. Any other error is reported as `internal`, and only logged. */
export class AppError extends Error {
  override readonly name = 'AppError'
  readonly code: ErrorCode
  readonly fields: Record<string, string> | undefined
  readonly says: ErrorBody['says']
  readonly reason: ErrorBody['reason']
  readonly pve: ErrorBody['pve']
  readonly node: string | undefined

  constructor(code: ErrorCode, message: string, extra: Extra = {}) {
    super(message, { cause: extra.cause })
    this.code = code
    this.fields = extra.fields
    this.says = extra.says
    const [name] = Object.keys(extra.fields ?? {})
    // `bad-input` alone would not tell the user what to correct.
    const firstField: ErrorBody['reason'] = name === undefined ? undefined : { key: 'field-invalid', params: { name } }
    this.reason = extra.reason ?? (code === 'bad-input' ? firstField : undefined)
    this.pve = extra.pve
    this.node = extra.node
  }

  get status(): number {
    return errorCodes[this.code].status
  }
}

/**
 * A rate limit was exceeded, which may be an attack. Other errors with the code `too-many-requests` only mean that a
 * capacity is used up, which can happen to any user.
 */
export class TooManyAttempts extends AppError {
  constructor(message = 'Too many requests. Wait a moment and try again.') {
    super('too-many-requests', message)
  }
}

const codeOfKind: Record<PveErrorKind, ErrorCode> = {
  unauthorized: 'signed-out',
  forbidden: 'pve-refused',
  'bad-request': 'pve-bad-input',
  failed: 'pve-failed',
  'not-in-this-version': 'pve-too-old',
  'node-unreachable': 'pve-node-away',
  unreachable: 'pve-away',
  resting: 'pve-resting',
  timeout: 'pve-timeout',
  reset: 'pve-away',
  'certificate-changed': 'certificate-changed',
  'certificate-untrusted': 'certificate-changed',
  'target-refused': 'address-refused',
  'bad-reply': 'pve-garbled',
  'too-large': 'pve-garbled',
  aborted: 'pve-away',
  'no-quorum': 'pve-no-quorum',
}

/** Converts a PVE error to an `AppError`, keeping PVE's own message. */
export function fromPveError(error: PveError): AppError {
  const pve = { status: error.status, path: error.path, message: error.reason }
  return new AppError(codeOfKind[error.kind], error.reason, {
    pve,
    ...(error.fields ? { fields: error.fields } : {}),
    node: error.kind === 'resting' ? /^\/nodes\/([^/]+)\//.exec(error.path)?.[1] : undefined,
    cause: error,
  })
}

/** Converts an expected error to an `AppError`. Returns null for anything else, which is a bug. */
export function toAppError(error: unknown): AppError | null {
  if (error instanceof AppError) return error
  if (error instanceof PveError) return fromPveError(error)
  return null
}

export const errorCodeOf = (error: unknown): ErrorCode => toAppError(error)?.code ?? 'internal'
export const errorMessageOf = (error: unknown): string =>
  error instanceof PveError ? error.reason : error instanceof Error ? error.message : String(error)
