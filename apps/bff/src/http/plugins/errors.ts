import type { ErrorBody, ErrorCode, FileProblem } from '@steward/contracts'
import type { FastifyError, FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { hasZodFastifySchemaValidationErrors } from 'fastify-type-provider-zod'
import { DataError, errorCode, explainFileError } from '../../data/store/file-errors.ts'
import { AppError, TooManyAttempts, toAppError } from '../../runtime/app-error.ts'
import { reasonForIssue } from '../../runtime/invalid-field.ts'

/** Turns every error into a JSON response. Unexpected errors become `internal`, and their details are only logged. */
export function installErrorHandler(
  app: FastifyInstance,
  onRefused: (error: AppError, request: FastifyRequest) => void,
  dataDir: string,
) {
  app.setErrorHandler((error: FastifyError, request, reply) => {
    const known = toDataError(error, request, dataDir) ?? toClientError(error, request)
    onRefused(known, request)
    return sendError(known, request, reply)
  })
}

const dataErrorCodes: Record<FileProblem, ErrorCode> = {
  'disk-full': 'disk-full',
  damaged: 'data-damaged',
  key: 'key-missing',
  'read-only': 'data-unwritable',
  'no-folder': 'data-unwritable',
  other: 'data-unwritable',
}

/** Converts errors about the data directory. Other system errors are left alone, because they may come from sockets. */
function toDataError(error: unknown, request: FastifyRequest, dataDir: string): AppError | null {
  const isOfData = error instanceof DataError || /^(SQLITE_|ENOSPC|EDQUOT|EROFS)/.test(errorCode(error))
  const explained = isOfData ? explainFileError(error, dataDir) : null
  if (!(explained instanceof DataError)) return null
  // The disk monitor logs a full disk once.
  if (explained.problem !== 'disk-full') request.log.error({ route: request.routeOptions.url }, explained.message)
  return new AppError(dataErrorCodes[explained.problem], explained.message)
}

/** The error for a URL that matches no route or file. */
export const notFound = (request: FastifyRequest) =>
  new AppError('not-found', `There is nothing at ${request.method} ${request.url.split('?')[0]}.`)

/** Sends an error as a JSON response. */
export function sendError(error: AppError, request: FastifyRequest, reply: FastifyReply) {
  const body: ErrorBody = {
    code: error.code,
    message: error.message,
    requestId: request.id,
    ...(error.fields ? { fields: error.fields } : {}),
    ...(error.says ? { says: error.says } : {}),
    ...(error.reason ? { reason: error.reason } : {}),
    ...(error.pve ? { pve: error.pve } : {}),
    ...(error.node === undefined ? {} : { node: error.node }),
  }
  // Bypasses the route's serializer, because errors have the same format everywhere.
  return reply.code(error.status).type('application/json').send(JSON.stringify(body))
}

/** Converts any error to one that the client may see. Unexpected errors are logged. */
export function toClientError(error: FastifyError, request: FastifyRequest): AppError {
  const known = toAppError(error)
  if (known) return known
  if (hasZodFastifySchemaValidationErrors(error)) {
    const issues = error.validation.map(({ instancePath, keyword, message, params }) => ({
      ...params,
      path: instancePath.split('/').filter(Boolean).join('.') || 'body',
      code: keyword,
      message,
    }))
    const fields = Object.fromEntries(issues.map(({ path, message }) => [path, message ?? 'invalid']))
    const [first] = issues
    return new AppError('bad-input', 'The request has an invalid value.', {
      fields,
      reason: first && reasonForIssue(first),
    })
  }
  if (error.statusCode === 415)
    return new AppError('bad-input', 'Send the body as JSON, with the header Content-Type: application/json.', {
      reason: { key: 'request-malformed' },
    })
  if (error.statusCode === 429) return new TooManyAttempts()
  if (error.statusCode !== undefined && error.statusCode >= 400 && error.statusCode < 500)
    return new AppError('bad-input', error.message, {
      reason: { key: error.statusCode === 413 ? 'too-large' : 'request-malformed' },
    })
  request.log.error({ err: error, route: request.routeOptions.url }, 'a request failed unexpectedly')
  return new AppError('internal', 'Something went wrong inside Steward. The log has the details under this request id.')
}
