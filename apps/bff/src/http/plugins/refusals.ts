import type { ErrorCode } from '@steward/contracts'
import type { FastifyRequest } from 'fastify'
import { z } from 'zod'
import type { AuditLog } from '../../data/store/tables/audit.ts'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import type { Log } from '../../runtime/log.ts'
import { TooManyAttempts, type AppError } from '../../runtime/app-error.ts'

/** Error codes that suggest password guessing or a cross-site request. */
const watched = new Set<ErrorCode>([
  'sign-in-refused',
  'second-factor-refused',
  'terminal-code-wrong',
  'setup-code-wrong',
  'origin-refused',
])
/**
 * At most this many refusals a minute go to the audit log, so that a flood cannot fill the disk. The server's log gets
 * all of them.
 */
const auditedPerMinute = 60

const Account = z.object({ username: z.string(), realm: z.string() })
const accountIn = (body: unknown) => {
  const { data } = Account.safeParse(body)
  return data ? `${data.username}@${data.realm}`.slice(0, 100) : ''
}

/**
 * Records refused access in the server's log, which fail2ban reads (docs/fail2ban), and in the audit log. A
 * rate-limited address is recorded once a minute.
 */
export function createRefusalRecorder({ clock, log, audit }: { clock: Clock; log: Log; audit: AuditLog }) {
  let minute = 0
  let audited = 0
  const lockedOut = new Set<string>()
  return (error: AppError, request: FastifyRequest) => {
    const isLockedOut = error instanceof TooManyAttempts
    if (!isLockedOut && !watched.has(error.code)) return
    const now = Math.floor(clock.monotonic() / 60_000)
    if (now !== minute) {
      minute = now
      audited = 0
      lockedOut.clear()
    }
    const address = request.ip.replace(/^::ffff:/, '')
    if (isLockedOut) {
      if (lockedOut.has(address)) return
      lockedOut.add(address)
    }
    const user = accountIn(request.body)
    // Keep the fields in this order: the fail2ban filter matches the start of the line, which must not contain text
    // from the request.
    log.warn({ refused: error.code, address, user }, 'access refused')
    audited += 1
    if (audited > auditedPerMinute) return
    const entry = { at: unixSeconds(clock), cluster: null, user, address, action: error.code, calls: [] }
    audit
      .append({ ...entry, outcome: 'refused', detail: `${request.method} ${request.routeOptions.url ?? ''}`.trim() })
      .catch((failure: unknown) => log.error({ err: failure }, 'a refusal could not be written to the audit log'))
  }
}
