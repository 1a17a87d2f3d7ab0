import { renewTicket, signIn, type TicketAuth } from '@steward/pve-client'
import { AppError, toAppError } from '../../../runtime/app-error.ts'
import type { Cluster } from '../../../clusters/cluster.ts'
import type { Clock } from '../../../runtime/clock.ts'
import { createAccountLockout } from '../../../users/sessions/account-lockout.ts'

export type RootSignIn = { password: string; otp?: string | undefined }

/**
 * Tickets of root@pam that users gave for one run. They are kept only in memory, used only by that run while it belongs
 * to the same user, and removed when it ends or after two hours (counted from the scheduled time, if there is one).
 */
export type RootTickets = {
  /** Requests from PVE a ticket of root@pam. @throws AppError when it refuses */
  signIn(cluster: Cluster, given: RootSignIn, address: string): Promise<TicketAuth>
  /** Keeps a ticket for a run. `from` is the run's start, if that is later. */
  put(run: number, user: string, auth: TicketAuth, from?: number): void
  /** The ticket for a run whose current owner is `user`. A user who takes the run over does not get root's ticket. */
  of(run: number, user: string): TicketAuth | null
  drop(run: number): void
  /** Removes all tickets, when it is no longer certain where they would be sent. */
  clear(): void
  keepAlive(clusterOf: (run: number) => Cluster | null): Promise<void>
}

const renewAfterMs = 45 * 60_000
const lifeMs = 2 * 60 * 60_000

type Ticket = { user: string; auth: TicketAuth; untilMs: number; renewedAtMs: number }

export function createRootTickets(clock: Clock): RootTickets {
  const held = new Map<number, Ticket>()
  const isOver = ({ untilMs }: Ticket) => clock.now() >= untilMs
  const guessing = createAccountLockout(clock)
  return {
    async signIn(cluster, { password, otp }, address) {
      const account = `root@pam ${cluster.record.id}`
      guessing.check(account, address)
      const given = { username: 'root', realm: 'pam', password, ...(otp !== undefined && { otp }) }
      const result = await signIn(cluster.transport, given).catch((error: unknown) => {
        if (toAppError(error)?.code !== 'signed-out') throw error
        guessing.refused(account)
        throw new AppError('sign-in-refused', 'PVE did not accept this password of root@pam.')
      })
      if (result.kind === 'tfa')
        throw new AppError('second-factor-refused', 'root@pam has a second factor: give its code too.', {
          reason: { key: 'second-factor-needed' },
        })
      guessing.accepted(account, address)
      return result.auth
    },
    put(run, user, auth, from = 0) {
      const now = clock.now()
      held.set(run, { user, auth, untilMs: Math.max(now, from * 1000) + lifeMs, renewedAtMs: clock.monotonic() })
    },
    of(run, user) {
      const ticket = held.get(run)
      return ticket && ticket.user === user && !isOver(ticket) ? ticket.auth : null
    },
    drop: (run) => void held.delete(run),
    clear: () => held.clear(),
    async keepAlive(clusterOf) {
      for (const [run, ticket] of held) {
        const cluster = clusterOf(run)
        if (!cluster || isOver(ticket)) held.delete(run)
        else if (clock.monotonic() - ticket.renewedAtMs > renewAfterMs) {
          const renewed = await renewTicket(cluster.transport, ticket.auth, 'root@pam').catch(() => null)
          // The run may have ended in the meantime.
          if (renewed && held.get(run) === ticket)
            held.set(run, { ...ticket, auth: renewed.auth, renewedAtMs: clock.monotonic() })
        }
      }
    },
  }
}
