import type { RunCheck } from '@steward/contracts'
import { advise, block, listChecks, warn } from '../../define-runbook.ts'
import { say } from '../../say.ts'
import { listNames } from '../../shared/list-names.ts'
import {
  hasHolder,
  isToken,
  noAccess,
  parsePermissionId,
  permissionsRemovedBy,
  privilegesOfRole,
  rootUser,
  splitCommaList,
  userOf,
  type AccessChange,
} from '../model/config.ts'
import { nameOfPath, relevantOn } from '../model/describe.ts'
import { decidingEntries, isSeparated, privilegesOf } from '../model/evaluate.ts'
import type { GuardContext } from './lock-out.ts'

export const isBuiltInRole = (role: string): boolean =>
  /^pve/i.test(role) || role === 'Administrator' || role === noAccess

/** What PVE would refuse, or would accept without the intended effect. */
export function entryChecks(change: AccessChange, context: GuardContext): RunCheck[] {
  const { kind, id, from, to } = change
  const { before, now } = context
  const unknown = unknownNames(change, context)
  const tokens = kind === 'user' && !to ? [...before['api-token'].keys()].filter((token) => userOf(token) === id) : []
  const deleted = [
    ...tokens,
    ...permissionsRemovedBy(before, change).map(({ role, path }) => `${role} (${nameOfPath(path, context)})`),
  ].toSorted()
  const expire = Number(to?.['expire'] ?? 0)
  return listChecks(
    unknown.length > 0 && block('unknown', say('access.unknown', { names: listNames(unknown) })),
    (kind === 'role' ? isBuiltInRole(id) : kind === 'user' && id === rootUser && !to) &&
      block('built-in', say('access.built-in', { id })),
    deleted.length > 0 && warn('deleted', say('access.also-deleted', { names: listNames(deleted) })),
    expire > 0 && expire < now && to?.['expire'] !== from?.['expire'] && advise('past', say('access.past')),
    kind === 'permission' && to && context.isComplete && unknown.length === 0 && grantCheck(id, context),
  )
}

function unknownNames({ kind, id, to }: AccessChange, { after, isComplete }: GuardContext): string[] {
  if (!to) return []
  const missing = (...holders: string[]) => holders.filter((holder) => isComplete && !hasHolder(after, holder))
  if (kind === 'user') return missing(...splitCommaList(to['groups']).map((group) => `@${group}`))
  if (kind === 'api-token') return missing(userOf(id))
  if (kind === 'role')
    return splitCommaList(to['privs']).filter((name) => !privilegesOfRole(after, 'Administrator').includes(name))
  if (kind !== 'permission') return []
  const { holder, role } = parsePermissionId(id)
  return [...missing(holder), ...(after.role.has(role) ? [] : [role])]
}

function grantCheck(id: string, { after }: GuardContext): RunCheck | null {
  const { holder, path, role } = parsePermissionId(id)
  // PVE accepts the call, but does not store the entry.
  if (holder === rootUser) return block('root-entry', say('access.root-always'))
  const user = userOf(holder)
  if (isToken(holder) && !isSeparated(after, holder)) return advise('effect', say('access.not-separated', { user }))
  const held = privilegesOf(after, holder, path)
  if (relevantOn(path, privilegesOfRole(after, role)).every((name) => held.has(name))) return null
  const denial = decidingEntries(after, holder, path).find((entry) => entry.role === noAccess)
  return advise('effect', denial ? say('access.why-denied', denial) : say('access.user-limits', { user }))
}
