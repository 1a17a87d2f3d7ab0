import type { CallResult, RunCheck, TokenPlan, TokenSetUpReply } from '@steward/contracts'
import type { PveApi } from '@steward/pve-client'
import { block, say } from '@steward/runbooks'
import type { AuditEntry } from '../data/store/tables/audit.ts'
import type { RolePrivileges } from '../pve/permissions/grants.ts'
import { AppError, errorMessageOf } from '../runtime/app-error.ts'
import { privilegesOfRole, tokenKinds, type TokenKind } from './kinds.ts'
import {
  createRoleStep,
  createTokenStep,
  createUserStep,
  editedRoleMessage,
  grantStep,
  isRoleEdited,
  removeRoleStep,
  removeTokenStep,
  removeUserStep,
  type AccountStep,
  type Grant,
} from './steps.ts'

// Plans, creates, renews and removes all of Steward's own tokens. A feature says what it needs, and stores the secret.

/** `token`: `user@realm!name`. */
export type OwnToken = { kind: TokenKind; token: string }

/** A token that has only these grants, and only as long as its user has them too. */
export type TokenSpec = OwnToken & {
  grants: readonly Grant[]
  /** By default, that of the kind's account. */
  comment?: string
  /** Creates what the grants refer to. */
  prepare?: readonly AccountStep[]
}

export type PlannedToken = OwnToken & { plan: TokenPlan; steps: readonly AccountStep[]; editedRole: string | null }

/** `token` has the secret of a new token. */
type Sent = TokenSetUpReply & { token: string | null }

type PlanOptions = {
  /** The token exists and works, so only its roles and grants are sent. */
  isKept?: boolean
  /** The other calls are listed for an administrator. */
  maySend?: (call: AccountStep['planned']) => boolean
}

/** The ID of a token of the kind's own account. */
export const accountTokenId = (kind: TokenKind, name: string): string => `${tokenKinds[kind].account?.user}!${name}`

export function grantStepOf({ kind, token }: OwnToken, grant: Grant): AccountStep {
  const { roles, account } = tokenKinds[kind]
  if (!(grant.role in roles)) throw new TypeError(`tokenKinds.${kind} does not declare the role ${grant.role}`)
  return grantStep(grant, token, account?.user)
}

/** Plans a new token, or the renewal of one under its name. Without `existing`, the roles are only checked when sent. */
export function planToken(
  spec: TokenSpec,
  existing: RolePrivileges = new Map(),
  { isKept = false, maySend = () => true }: PlanOptions = {},
): PlannedToken {
  const { kind, token, grants, prepare = [] } = spec
  const { account, optionalPrivileges } = tokenKinds[kind]
  const roles = [...new Set(grants.map(({ role }) => role))].flatMap((role) => {
    const privileges = privilegesOfRole(role)
    return privileges ? { role, privileges } : []
  })
  const all = [
    ...roles
      .filter(({ role }) => !existing.has(role))
      .map(({ role, privileges }) => createRoleStep(role, privileges, optionalPrivileges)),
    ...(account ? [createUserStep(account.user, account.comment)] : []),
    ...prepare,
    ...(isKept ? [] : [createTokenStep(token, spec.comment ?? account?.comment ?? '')]),
    ...grants.map((grant) => grantStepOf(spec, grant)),
  ]
  const steps = all.filter(({ planned }) => maySend(planned))
  const permissions = grants.map(({ path, role }) => ({
    path,
    privileges: [...(privilegesOfRole(role) ?? existing.get(role) ?? [])].toSorted(),
  }))
  const adminCommands = all.flatMap((step) => (steps.includes(step) ? [] : step.planned.command))
  return {
    kind,
    token,
    steps,
    editedRole: roles.find(({ role, privileges }) => isRoleEdited(role, privileges, existing))?.role ?? null,
    plan: { token, permissions, calls: steps.map(({ planned }) => planned), adminCommands },
  }
}

export const editedRoleChecks = (role: string | null | undefined): RunCheck[] =>
  role ? [block('role', say('schedule.role-differs', { role }))] : []

export function assertRolesUnedited({ editedRole: role }: PlannedToken): void {
  if (role !== null)
    throw new AppError('token-refused', editedRoleMessage(role), { reason: { key: 'role-edited', params: { role } } })
}

/** A token that does not get its grants is removed again. */
export async function createToken(planned: PlannedToken, api: PveApi): Promise<Sent> {
  assertRolesUnedited(planned)
  const sent = await sendSteps(planned.steps, api)
  if (sent.ok || sent.token === null) return sent
  await sendSteps([removeTokenStep(planned.token)], api)
  return { ...sent, token: null }
}

/** For a token without which nothing can be saved. */
export function assertCreated({ results }: TokenSetUpReply): void {
  const failed = results.find(({ outcome }) => outcome === 'failed')
  if (!failed) return
  const words = `${failed.call.command}: ${failed.message}`
  throw new AppError('pve-refused', `The token could not be created. ${words}`, {
    reason: { key: 'schedule-token', params: { words } },
  })
}

/** The kind's own user and roles go with the last token that uses them. */
export function removalSteps({ kind, token }: OwnToken): AccountStep[] {
  const { account, roles } = tokenKinds[kind]
  const ownRoles = Object.keys(roles).filter((role) => privilegesOfRole(role))
  return [removeTokenStep(token), ...(account ? [removeUserStep(account.user), ...ownRoles.map(removeRoleStep)] : [])]
}

/** `isGone`: the token itself, even if its user or a role could not be removed. */
export async function removeToken(token: OwnToken, api: PveApi): Promise<TokenSetUpReply & { isGone: boolean }> {
  const { ok, results } = await sendSteps(removalSteps(token), api)
  return { ok, results, isGone: results[0]?.outcome === 'done' }
}

/** Sends the steps in order and stops at the first that fails. An existing user, role or pool is not a failure. */
export async function sendSteps(steps: readonly AccountStep[], api: PveApi): Promise<Sent> {
  const results: CallResult[] = []
  let token: string | null = null
  let ok = true
  for (const { planned: call, run } of steps) {
    if (!ok) {
      results.push({ call, outcome: 'not-tried', message: null })
      continue
    }
    try {
      const done = (await run(api)) ?? {}
      token = done.token ?? token
      results.push({ call, outcome: done.existed ? 'already-there' : 'done', message: done.message ?? null })
    } catch (error) {
      const message = errorMessageOf(error)
      ok = message.includes('already exists') && call.purpose !== 'create-token'
      results.push({ call, outcome: ok ? 'already-there' : 'failed', message })
    }
  }
  return { ok, results, token }
}

export const toAuditCalls = (results: readonly CallResult[]): AuditEntry['calls'] =>
  results
    .filter((result) => result.outcome !== 'not-tried')
    .map(({ call, outcome, message }) => ({
      method: call.method,
      path: call.path,
      parameters: call.parameters,
      status: outcome === 'done' ? 200 : null,
      result: message ?? outcome,
    }))

/** A token that Steward holds. `name` is for administrators, if it has a better one than its ID. */
type HeldToken = OwnToken & { name?: string }
export type HeldTokensOf = (cluster: string) => Promise<HeldToken[]>

/** The compiler demands a source for each kind, so that none is missed when a cluster is removed or a user is changed. */
export const listHeldTokens =
  (sources: Record<TokenKind, (cluster: string) => Promise<Omit<HeldToken, 'kind'>[]>>): HeldTokensOf =>
  async (cluster) => {
    const kinds = Object.keys(sources).filter((kind): kind is TokenKind => kind in tokenKinds)
    const held = kinds.map(async (kind) => (await sources[kind](cluster)).map((token) => ({ ...token, kind })))
    return (await Promise.all(held)).flat()
  }
