import type { Cluster } from '../../clusters/cluster.ts'
import type { Clock } from '../../runtime/clock.ts'
import { ticketTime } from '../sessions/live-session.ts'
import type { ScriptTokens } from '../sessions/script-tokens.ts'
import type { Sessions } from '../sessions/sessions.ts'
import type { AccountMonitor } from './account-monitor.ts'
import type { PermissionRefresher } from './permission-refresher.ts'
import type { Revocation } from './revocation.ts'

/** A write that PVE has not refused. */
type Write = { by: string; method: string; path: string; parameters: Readonly<Record<string, string>> }

/** Applies Steward's own changes of access at once. It looks at the calls, so it covers every runbook and undo. */
export type AccessChanges = {
  afterWrite(cluster: Cluster, write: Write): Promise<void>
  signOut(cluster: Cluster, user: string): Promise<void>
}

type Deps = {
  clock: Clock
  sessions: Pick<Sessions, 'ofUser' | 'save'>
  revocation: Pick<Revocation, 'endAccess'>
  accounts: Pick<AccountMonitor, 'checkNow'>
  access: Pick<PermissionRefresher, 'invalidate'>
  scripts: Pick<ScriptTokens, 'invalidate'>
}

/** A ticket's time is in whole seconds, and its reply took a moment. */
const ticketErrorSec = 3

export function createAccessChanges({ clock, sessions, revocation, accounts, access, scripts }: Deps): AccessChanges {
  /** Otherwise the entry in the cluster log would sign the user out. */
  async function keepSignedIn(cluster: string, user: string) {
    const own = sessions.ofUser(cluster, user)
    for (const signIn of own.flatMap(({ holders }) => holders.get(cluster) ?? [])) {
      const issuedAt = ticketTime(signIn.auth)
      if (issuedAt !== undefined)
        signIn.signedInAt = issuedAt + Math.ceil((clock.now() - signIn.ticketAtMs) / 1000) + ticketErrorSec
    }
    for (const session of own) await sessions.save(session)
  }

  return {
    signOut: (cluster, user) => revocation.endAccess({ cluster: cluster.record.id, user }, 'signed-out'),
    async afterWrite(cluster, { by, method, path, parameters }) {
      if (!/^\/(?:access|pools)(?:\/|$)/.test(path)) return
      const { id } = cluster.record
      if (path === '/access/password') {
        const user = parameters['userid'] ?? ''
        return user === by ? keepSignedIn(id, user) : revocation.endAccess({ cluster: id, user }, 'new-password')
      }
      access.invalidate(cluster)
      scripts.invalidate()
      const user = decodeURIComponent(/^\/access\/users\/([^/]+)$/.exec(path)?.[1] ?? '')
      const reason = method === 'DELETE' ? 'removed' : parameters['enable'] === '0' ? 'disabled' : null
      await (user && reason ? revocation.endAccess({ cluster: id, user }, reason) : accounts.checkNow(cluster))
    },
  }
}
