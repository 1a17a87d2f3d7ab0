import type { FastifyBaseLogger } from 'fastify'
import { pino, stdSerializers, type DestinationStream, type Logger, type LoggerOptions } from 'pino'

export type Log = Pick<FastifyBaseLogger, 'info' | 'warn' | 'error' | 'debug'>

/**
 * One JSON line per event. Only small, chosen objects are logged, never replies or errors of libraries: redaction
 * covers only one level, so it is a second line of defence.
 */
export function createLog(level: string, sink?: DestinationStream): Logger {
  const options: LoggerOptions = {
    level,
    base: null,
    timestamp: () => `,"time":"${new Date().toISOString()}"`,
    redact: {
      paths: [
        'password',
        'ticket',
        'token',
        'secret',
        'otp',
        '*.password',
        '*.ticket',
        '*.token',
        '*.secret',
        '*.otp',
        'headers.authorization',
        'headers.cookie',
        '*.headers',
      ],
      censor: '[hidden]',
    },
    serializers: { err: (error: unknown) => (error instanceof Error ? safeError(error) : { message: String(error) }) },
  }
  return sink ? pino(options, sink) : pino(options)
}

/** Type, message and stack, without the extra properties that libraries add to their errors. */
const safeError = (error: Error) => {
  const { type, message, stack } = stdSerializers.err(error)
  // A full disk is no bug, and the stack would only fill it further.
  return 'code' in error && (error.code === 'SQLITE_FULL' || error.code === 'ENOSPC')
    ? { type, message }
    : { type, message, stack }
}
