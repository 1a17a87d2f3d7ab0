import type { ServerResponse } from 'node:http'
import type { SettingsAuditor } from '../../data/store/tables/settings-auditor.ts'
import type { Log } from '../../runtime/log.ts'
import type { LiveSession } from '../sessions/live-session.ts'
import type { Sessions } from '../sessions/sessions.ts'
import type { SignInService } from '../sessions/sign-in.ts'

export type Account = { cluster: string; user: string }
/** `unverified`: PVE answers, but neither accepts a ticket of the account nor shows it to the reading token. */
export type RevocationReason = 'disabled' | 'expired' | 'removed' | 'new-password' | 'signed-out' | 'unverified'

export type Revocation = {
  /** Ends an account's sessions with their streams and consoles, and its transfers. `only` limits it to some sessions. */
  endAccess(account: Account, reason: RevocationReason, only?: readonly LiveSession[]): Promise<void>
  /** Registers an upload or download, which PVE only authorises when it begins. */
  trackTransfer(account: Account, response: Pick<ServerResponse, 'once' | 'destroy'>): void
}

type Deps = {
  log: Log
  auditSettings: SettingsAuditor
  sessions: Pick<Sessions, 'ofUser' | 'end'>
  signIn: Pick<SignInService, 'cancel'>
  onEnded: (account: Account, reason: RevocationReason) => void
}

export function createRevocation({ log, auditSettings, sessions, signIn, onEnded }: Deps): Revocation {
  const transfers = new Set<Account & { end: () => void }>()
  return {
    async endAccess(account, reason, only) {
      const { cluster, user } = account
      const ended = only ?? sessions.ofUser(cluster, user)
      signIn.cancel(cluster, user)
      for (const transfer of transfers) if (transfer.cluster === cluster && transfer.user === user) transfer.end()
      await Promise.all(ended.map((session) => sessions.end(session)))
      onEnded(account, reason)
      if (ended.length === 0) return
      await auditSettings('sessions-ended', { user: 'steward', address: '' }, `${user} ${reason}`, { cluster }).catch(
        (error: unknown) => log.error({ err: error }, 'ended sessions could not be recorded in the audit log'),
      )
    },
    trackTransfer({ cluster, user }, response) {
      // A token's transfer ends with its owner's access.
      const transfer = { cluster, user: user.replace(/![^!@]+$/, ''), end: () => void response.destroy() }
      transfers.add(transfer)
      response.once('close', () => transfers.delete(transfer))
    },
  }
}
