import { PveError, type CallReply, type PveApi } from '@steward/pve-client'
import { nodeClockOffsets, type Cluster } from '../../clusters/cluster.ts'
import type { ClusterSignIn } from '../../clusters/user-access.ts'
import type { ConsoleProxy } from '../../pve/pass-through/consoles.ts'
import { hasPrivilegeAt } from '../../pve/permissions/visibility.ts'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import type { Log } from '../../runtime/log.ts'
import { ticketLifetimeMs } from '../sessions/live-session.ts'
import type { Sessions } from '../sessions/sessions.ts'
import { createPasswordChangeReader, type PasswordChangeReader } from './password-changes.ts'
import type { Revocation, RevocationReason } from './revocation.ts'
import type { SignInService } from '../sessions/sign-in.ts'

/** With the job's interval and PVE's delay of a refusal, a change takes effect within a minute. */
const intervalMs = 47_000
const answerMs = 8_000

/**
 * Ends the access of accounts that have changed in PVE. Steward answers most requests from its own data, so PVE's
 * refusals alone would not. Only an answer from PVE signs anybody out.
 */
export type AccountMonitor = {
  checkIfDue(cluster: Cluster): Promise<void>
  checkNow(cluster: Cluster): Promise<void>
}

type Deps = {
  clock: Clock
  log: Log
  sessions: Pick<Sessions, 'all' | 'ofUser' | 'ticketOf' | 'dropTicket'>
  signIn: Pick<SignInService, 'cancel'>
  consoles: Pick<ConsoleProxy, 'all'>
  revocation: Pick<Revocation, 'endAccess'>
}
type State = { dueMs: number; checking: Promise<void>; readPasswordChanges: PasswordChangeReader }
/** `accepted`: the users whose ticket PVE has accepted in this check. */
type Context = Deps & { cluster: Cluster; state: State; accepted: Set<string> }

export function createAccountMonitor(deps: Deps): AccountMonitor {
  const { clock, log } = deps
  const states = new WeakMap<Cluster, State>()

  function stateOf(cluster: Cluster): State {
    return states.getOrInsertComputed(cluster, () => ({
      dueMs: -Infinity,
      checking: Promise.resolve(),
      readPasswordChanges: createPasswordChangeReader(answerMs),
    }))
  }

  async function check(context: Context) {
    if (signInsOf(context).length === 0) return
    for (const part of [checkPasswords, checkAccounts, checkConsoles])
      await part(context).catch((error: unknown) => {
        const kind = error instanceof PveError ? error.kind : String(error)
        log.info({ cluster: context.cluster.record.id, kind }, 'the signed-in accounts could not be checked')
      })
  }

  function checkNow(cluster: Cluster) {
    const state = stateOf(cluster)
    state.dueMs = clock.monotonic() + intervalMs
    return (state.checking = state.checking.then(() => check({ ...deps, cluster, state, accepted: new Set() })))
  }

  return {
    checkNow,
    async checkIfDue(cluster) {
      const state = stateOf(cluster)
      if (cluster.anyPoller()?.status().connection.state === 'away') return
      await (clock.monotonic() < state.dueMs ? state.checking : checkNow(cluster))
    },
  }
}

const signInsOf = ({ sessions, cluster }: Context): ClusterSignIn[] =>
  sessions.all().flatMap(({ holders }) => holders.get(cluster.record.id) ?? [])

const isRefusal = (error: unknown) => error instanceof PveError && error.kind === 'unauthorized'

/** Null without a reading token that PVE accepts. */
async function readUsers(cluster: Cluster): Promise<CallReply<'users'> | null> {
  try {
    return (await readerOf(cluster)?.call('users', {}, { answerMs }))?.data ?? null
  } catch (error) {
    if (isRefusal(error)) return null
    throw error
  }
}

/** The poller retries a refused token, with a back-off. */
const readerOf = (cluster: Cluster): PveApi | null =>
  cluster.sharedPoller()?.status().connection.state === 'token-refused' ? null : cluster.reader()

async function checkAccounts(context: Context) {
  const { cluster, sessions, revocation } = context
  const { id } = cluster.record
  // Listed first, because a sign-in during the call is newer than its reply.
  const signIns = signInsOf(context)
  const rows = await readUsers(cluster)
  const checks = [...Map.groupBy(signIns, ({ user }) => user)].map(async ([user, own]) => {
    const row = rows?.find(({ userid }) => userid === user)
    if (!row && context.accepted.has(user)) return
    const reason = row ? checkListed(context, row) : await checkUnlisted(context, own, rows)
    if (reason === null) return
    const ended = sessions
      .ofUser(id, user)
      .filter(({ holders }) => own.some((signIn) => signIn === holders.get(id)))
      // If the account may be intact, its scheduled changes only wait for the next sign-in.
      .filter(({ run }) => run === null || reason !== 'unverified')
    if (ended.length > 0) await revocation.endAccess({ cluster: id, user }, reason, ended)
  })
  await Promise.all(checks)
}

/** pve-access-control: src/PVE/AccessControl.pm, check_user_enabled. */
function checkListed({ clock, cluster, state }: Context, row: CallReply<'users'>[number]): RevocationReason | null {
  if (row.enable !== undefined && !row.enable) return 'disabled'
  if (!row.expire) return null
  const [offset = 0] = nodeClockOffsets(cluster).toSorted((a, b) => a - b)
  const leftSec = row.expire - (unixSeconds(clock) + offset)
  if (leftSec < 0) return 'expired'
  state.dueMs = Math.min(state.dueMs, clock.monotonic() + (leftSec + 1) * 1000)
  return null
}

/** The account is gone, or no reading token may see it, so its own ticket decides. */
async function checkUnlisted(
  { clock, cluster, sessions }: Context,
  signIns: readonly ClusterSignIn[],
  rows: CallReply<'users'> | null,
): Promise<RevocationReason | null> {
  const tickets = signIns
    .toSorted((a, b) => b.ticketAtMs - a.ticketAtMs)
    .flatMap(({ auth, ticketAtMs }) => (auth && clock.now() - ticketAtMs < ticketLifetimeMs ? auth : []))
  const [newest] = tickets
  // Without a ticket and without a reading token, a session gets no new data.
  if (!newest && rows === null) return null
  if (newest) {
    const asked = cluster.api(newest).call('accessPermissions', { path: '/' }, { answerMs })
    if (!(await asked.then(() => false, isRefusal))) return null
    for (const ticket of tickets) sessions.dropTicket(cluster.record.id, ticket)
  }
  // root@pam always exists, so a list without it is partial.
  return rows?.some(({ userid }) => userid === 'root@pam') ? 'removed' : 'unverified'
}

async function checkPasswords(context: Context) {
  const { cluster, sessions, revocation } = context
  const { id } = cluster.record
  for (const { user, at } of (await readPasswordChanges(context)) ?? []) {
    context.signIn.cancel(id, user, at)
    const older = sessions
      .ofUser(id, user)
      .filter(({ holders, createdAtMs }) => (holders.get(id)?.signedInAt ?? createdAtMs / 1000) < at)
    if (older.length > 0) await revocation.endAccess({ cluster: id, user }, 'new-password', older)
  }
}

async function readPasswordChanges(context: Context): ReturnType<PasswordChangeReader> {
  const { cluster, state, accepted } = context
  const token = readerOf(cluster)
  const byToken = token && (await state.readPasswordChanges(token))
  if (byToken) return byToken
  const reader = signInsOf(context).find(
    ({ user, auth }) => auth && hasPrivilegeAt(cluster.userAccess.get(user)?.permissions ?? {}, '/', 'Sys.Syslog'),
  )
  if (!reader?.auth) return []
  const changes = await state.readPasswordChanges(cluster.api(reader.auth))
  accepted.add(reader.user)
  return changes
}

/** PVE checks a console's permission only when it is opened. */
async function checkConsoles({ cluster, consoles, sessions }: Context) {
  const { id } = cluster.record
  const checks = consoles
    .all()
    .filter((open) => open.cluster === id && open.user !== 'root@pam')
    .map(async ({ user, subject, end }) => {
      const [path, privilege] =
        subject.kind === 'node' ? [`/nodes/${subject.node}`, 'Sys.Console'] : [`/vms/${subject.vmid}`, 'VM.Console']
      const auth = sessions.ticketOf(id, user)
      const reply = auth && (await cluster.api(auth).call('accessPermissions', { path }, { answerMs }))
      if (reply?.data[path]?.[privilege] === undefined) end()
    })
  await Promise.all(checks)
}
