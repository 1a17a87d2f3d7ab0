import { noEndpoint, PveError, unresolvedNodeName } from '@steward/pve-client'
import { NoNodeAddress, ReadFailed, ReadRefused, PveUnreachable, TicketExpired } from '@steward/runbooks'
import { AppError, toAppError } from '../../../runtime/app-error.ts'

/** Failures before the call was sent, so that PVE has changed nothing. */
const notSent = new Set(['unreachable', 'resting', 'certificate-changed', 'certificate-untrusted', 'target-refused'])
/**
 * Errors for which Steward itself did not send the call, because another one to that node hangs or too many are
 * waiting.
 */
const heldBack = new Set<string>(['pve-resting', 'too-many-requests'])
/** Failures without an answer, after which a write may have been carried out. */
const noAnswer = new Set(['timeout', 'reset', 'node-unreachable', 'aborted', 'bad-reply', 'too-large'])

export const wasNotSent = (error: PveError) => notSent.has(error.kind) || unresolvedNodeName(error) !== null
export const isOutcomeUnknown = (error: PveError) => noAnswer.has(error.kind)

/** PVE's error message: the reason, followed by its messages about single parameters. */
export const pveErrorMessage = ({ reason, fields }: PveError): string =>
  [reason, ...Object.entries(fields ?? {}).map(([name, message]) => `${name}: ${message}`)].join('\n')

/**
 * Converts a connection error to `PveUnreachable`. For a cluster-wide call, it names a node only if PVE could not find that
 * node's address.
 */
export const toUnreachableError = (error: PveError): PveUnreachable =>
  new PveUnreachable(error.reason, {
    cause: error,
    node: unresolvedNodeName(error) ?? /^\/nodes\/([^/]+)\//.exec(error.path)?.[1] ?? null,
  })

/**
 * Converts the error of a read into the run's reaction: wait for PVE, wait for the user, or stop with PVE's message.
 */
export function toEngineError(error: unknown): unknown {
  if (error instanceof AppError && heldBack.has(error.code))
    return new PveUnreachable(error.message, { cause: error, node: error.node ?? null })
  if (!(error instanceof PveError)) return error
  if (error.kind === 'unauthorized') return new TicketExpired(error.reason)
  if (error.reason === noEndpoint)
    return new NoNodeAddress(error.reason, { cause: error, node: toUnreachableError(error).node })
  if (wasNotSent(error) || isOutcomeUnknown(error)) return toUnreachableError(error)
  if (error.kind === 'failed' || error.kind === 'no-quorum') return new ReadFailed(pveErrorMessage(error))
  return new ReadRefused(pveErrorMessage(error))
}

/** Throws an API error with the reason, in cases where a run would wait but a request for a plan cannot. */
export function throwUnavailable(error: unknown): never {
  if (error instanceof PveUnreachable) {
    const cause = toAppError(error.cause)
    const isUnresolved = error.cause instanceof PveError && unresolvedNodeName(error.cause) !== null
    const code = isUnresolved ? 'pve-node-away' : (cause?.code ?? 'pve-away')
    throw new AppError(code, error.message, { node: cause?.node, cause: error })
  }
  if (error instanceof TicketExpired) throw new AppError('signed-out', error.message)
  throw error
}

/** For a page that reads like a run. */
export function throwReadError(error: unknown): never {
  if (!(error instanceof ReadRefused)) return throwUnavailable(error)
  throw new AppError(error instanceof ReadFailed ? 'pve-failed' : 'pve-refused', error.message)
}
