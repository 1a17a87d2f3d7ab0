import { randomBytes } from 'node:crypto'
import type { CallResult, PermissionCheck } from '@steward/contracts'
import { PveError, signIn, type PveAuth, type TicketResult } from '@steward/pve-client'
import { AppError } from '../../runtime/app-error.ts'
import { unixSeconds } from '../../runtime/clock.ts'
import { checkFeaturePermissions } from '../../pve/permissions/features.ts'
import { readRoles } from '../../pve/permissions/grants.ts'
import type { Cluster } from '../cluster.ts'
import type { ConnectionDeps, Credentials, ConnectionAuditor, ReadingAccountService } from './service.ts'
import {
  accountTokenId,
  createToken,
  planToken,
  removalSteps,
  removeToken,
  toAuditCalls,
  type OwnToken,
} from '../../tokens/own-tokens.ts'

const planReadingToken = (name: string) =>
  planToken({
    kind: 'reader',
    token: accountTokenId('reader', name),
    grants: [{ path: '/', role: 'StewardReader', propagate: true }],
  })

/** Those of schedules may belong to other users, so PVE is most likely to refuse them. The UPS must work the longest. */
const removalRank = ({ kind }: OwnToken): number => (kind === 'schedule' ? 0 : kind === 'ups' ? 2 : 1)

const readingTokenOf = (secret: string) => ({ kind: 'reader', token: secret.split('=')[0] ?? '' }) as const

/** The account with which Steward reads a cluster, and its permissions. */
export function createReadingAccountService(
  deps: ConnectionDeps,
  note: ConnectionAuditor,
  learnNodes: (cluster: Cluster) => Promise<void>,
): ReadingAccountService {
  const { registry, clock } = deps
  const tokenIds = new Map<string, string>()

  function tokenIdOf(id: string): string {
    return tokenIds.getOrInsertComputed(id, () => `reading-${randomBytes(3).toString('hex')}`)
  }

  async function checkIdentity(cluster: Cluster, identity: string, auth: PveAuth): Promise<PermissionCheck> {
    const api = cluster.api(auth)
    const permissions = (await api.call('accessPermissions', {})).data
    const version = await api.call('version', {}).catch(() => null)
    const major = version ? Number.parseInt(version.data.version, 10) : null
    const [userid = identity] = identity.split('!')
    const owner = userid === identity ? null : await api.call('accessPermissions', { userid }).catch(() => null)
    return checkFeaturePermissions({
      identity,
      permissions,
      owner: owner?.data ?? null,
      roles: await readRoles(api),
      major: Number.isNaN(major) ? null : major,
      now: unixSeconds(clock),
    })
  }

  /**
   * Stores a token only if PVE accepts it. It may still have no permissions, which the permission check then explains.
   */
  async function takeToken(cluster: Cluster, token: string, madeReader: boolean): Promise<PermissionCheck> {
    const identity = token.split('=')[0] ?? ''
    let check: PermissionCheck
    try {
      check = await checkIdentity(cluster, identity, { kind: 'token', token })
    } catch (error) {
      if (error instanceof PveError && error.kind === 'unauthorized')
        throw new AppError('token-refused', 'PVE does not accept this token. It may be mistyped, removed or expired.', {
          pve: { status: 401, path: error.path, message: error.reason },
        })
      throw error
    }
    await registry.change(cluster.record.id, { token, reading: 'token', madeReader })
    await learnNodes(cluster).catch(() => undefined)
    return check
  }

  /** In the order of their removal. The reading token comes last, and only if Steward has created it. */
  async function tokensToRemove(id: string, removeReader: boolean): Promise<OwnToken[]> {
    const { madeReader, token } = registry.get(id).record
    const others = (await deps.heldTokensOf(id))
      .filter(({ kind }) => kind !== 'reader')
      .toSorted((a, b) => removalRank(a) - removalRank(b))
    return [...others, ...(removeReader && madeReader && token ? [readingTokenOf(token)] : [])]
  }

  return {
    checkIdentity,
    async readWithSignIn(id, actor) {
      const cluster = await registry.change(id, { reading: 'sign-in', token: null, madeReader: false })
      await note({ cluster: id, action: 'reading-by-sign-in', outcome: 'done', detail: '' }, actor)
      return cluster.connection()
    },
    planReader: (id) => {
      registry.get(id)
      return planReadingToken(tokenIdOf(id)).plan.calls
    },
    async makeReader(id, credentials, actor) {
      const cluster = registry.get(id)
      const { username: user, auth } = await signInAdmin(cluster, credentials)
      const holder = { cluster: id, user, auth, ticketAtMs: clock.now() }
      const { results, token } = await createToken(planReadingToken(tokenIdOf(id)), cluster.api(auth))
      const by = { ...actor, user: `${credentials.username}@${credentials.realm}` }
      await note(
        {
          cluster: id,
          action: 'reader-made',
          outcome: token === null ? 'failed' : 'done',
          detail: token?.split('=')[0] ?? '',
          calls: toAuditCalls(results),
        },
        by,
      )
      // Another attempt must not replace the token that is in use.
      tokenIds.delete(id)
      if (token === null) return { ok: false, results, check: null, holder }
      return { ok: true, results, check: await takeToken(cluster, token, true), holder }
    },
    async pasteToken(id, text, actor) {
      const token = normalizePastedToken(text)
      const check = await takeToken(registry.get(id), token, false)
      await note({ cluster: id, action: 'token-pasted', outcome: 'done', detail: check.identity }, actor)
      return check
    },
    async checkReader(id) {
      const cluster = registry.get(id)
      const { token } = cluster.record
      if (token === null)
        throw new AppError('not-found', 'This cluster is read with each user’s own sign-in; there is no reading token.')
      return checkIdentity(cluster, token.split('=')[0] ?? '', { kind: 'token', token })
    },
    async planRemoval(id, removeReader) {
      const calls = (await tokensToRemove(id, removeReader)).flatMap(removalSteps).map(({ planned }) => planned)
      // A user or role goes with the last token that uses it.
      return calls.filter((call, at) => at === calls.findLastIndex(({ command }) => command === call.command))
    },
    async remove(id, { removeReader, leavesTokens = false }, { actor, auth }) {
      const cluster = registry.get(id)
      const tokens = leavesTokens ? [] : await tokensToRemove(id, removeReader)
      if (tokens.length > 0 && !auth)
        throw new AppError('signed-out', 'Sign in to this cluster first: tokens are removed with your own permissions.')
      const results: CallResult[] = []
      let ok = true
      for (const token of tokens) {
        // Without its token, a connection that stays could not read. And a silent cluster would time out for each.
        if (!ok || !auth) break
        const removed = await removeToken(token, cluster.api(auth))
        results.push(...removed.results)
        // A user or role without a token gives no access.
        ok = removed.isGone
      }
      await note(
        {
          cluster: id,
          action: 'connection-removed',
          outcome: ok ? 'done' : 'failed',
          detail: cluster.record.name,
          calls: toAuditCalls(results),
        },
        actor,
      )
      // If a token is left, the connection stays, so that the user can try again or decide to leave it.
      if (ok) {
        await registry.remove(id)
        await deps.onRemoved(id)
      }
      return { ok, results }
    },
  }
}

export async function signInAdmin(
  cluster: Pick<Cluster, 'transport'>,
  { username, realm, password, otp }: Credentials,
): Promise<TicketResult> {
  try {
    const result = await signIn(cluster.transport, { username, realm, password, ...(otp ? { otp } : {}) })
    if (result.kind === 'tfa')
      throw new AppError(
        'second-factor-refused',
        'This account has a second factor: enter the current six digits or a recovery key too.',
        { reason: { key: 'second-factor-needed' } },
      )
    return result
  } catch (error) {
    if (error instanceof PveError && error.kind === 'unauthorized')
      throw new AppError('sign-in-refused', error.reason, {
        pve: { status: 401, path: error.path, message: error.reason },
      })
    throw error
  }
}

/** Normalises a pasted token, with or without the `PVEAPIToken=` prefix. */
export function normalizePastedToken(text: string): string {
  const token = text.trim().replace(/^(Authorization:\s*)?PVEAPIToken[= ]/i, '')
  if (
    !/^[^\s:/@!=]+@[A-Za-z][A-Za-z0-9._-]*![A-Za-z][A-Za-z0-9._-]+=[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/.test(
      token,
    )
  ) {
    throw new AppError('token-malformed', 'A token looks like user@realm!name=01234567-89ab-cdef-0123-456789abcdef.', {
      fields: { token: 'malformed' },
    })
  }
  return token
}
