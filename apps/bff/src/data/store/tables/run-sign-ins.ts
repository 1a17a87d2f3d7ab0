import type { TicketAuth } from '@steward/pve-client'
import type { Database } from '../database.ts'
import { writeOrDefer } from '../deferred-writes.ts'
import type { SecretCipher } from '../secret-cipher.ts'

/** A user's sign-in to one cluster, kept for one run. `ticket` is null once PVE no longer accepts it. */
export type StoredClusterSignIn = { cluster: string; user: string; ticket: TicketAuth | null; ticketAt: number }
export type RunSignIn = { run: number; until: number; holders: readonly StoredClusterSignIn[] }

/**
 * The sealed tickets of scheduled runs, so that a restart does not lose the sign-in. A ticket expires two hours after
 * its last renewal, and its row is removed with the run.
 */
export type RunSignInStore = {
  list(): Promise<RunSignIn[]>
  /** Replaces all sign-ins stored for this run. */
  save(kept: RunSignIn): Promise<void>
  remove(run: number): Promise<void>
}

const purpose = (run: number, cluster: string, user: string) => `kept-sign-in/${run}/${cluster}/${user}`

export const runSignInStore = (database: Database, seal: SecretCipher): RunSignInStore => ({
  async list() {
    const rows = await database.selectFrom('kept_sign_ins').selectAll().orderBy('run').execute()
    const kept = new Map<number, RunSignIn & { holders: StoredClusterSignIn[] }>()
    for (const { run, cluster, user, until, ticket_at: ticketAt, sealed } of rows) {
      const signIn = kept.get(run) ?? { run, until, holders: [] }
      const ticket = sealed === null ? null : ticketIn(seal, sealed, purpose(run, cluster, user))
      signIn.holders.push({ cluster, user, ticket, ticketAt })
      kept.set(run, signIn)
    }
    return [...kept.values()]
  },
  async save({ run, until, holders }) {
    const rows = holders.map(({ cluster, user, ticket, ticketAt }) => ({
      run,
      cluster,
      user,
      until,
      ticket_at: ticketAt,
      sealed: ticket && seal.seal(JSON.stringify([ticket.ticket, ticket.csrf]), purpose(run, cluster, user)),
    }))
    const write = () =>
      database.transaction().execute(async (change) => {
        await change.deleteFrom('kept_sign_ins').where('run', '=', run).execute()
        if (rows.length > 0) await change.insertInto('kept_sign_ins').values(rows).execute()
      })
    await writeOrDefer(database, `kept-sign-in/${run}`, write)
  },
  async remove(run) {
    const query = database.deleteFrom('kept_sign_ins').where('run', '=', run)
    await writeOrDefer(database, `kept-sign-in/${run}`, () => query.execute())
  },
})

/** Null if another key has sealed the ticket: the user must sign in again, but Steward still starts. */
function ticketIn(seal: SecretCipher, sealed: string, of: string): TicketAuth | null {
  try {
    const [ticket, csrf] = JSON.parse(seal.open(sealed, of))
    return { kind: 'ticket', ticket, csrf }
  } catch {
    return null
  }
}
