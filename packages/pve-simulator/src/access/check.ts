import type { CallSchema, PermissionRule } from '../protocol/call-types.ts'
import type { Params } from '../protocol/check-params.ts'
import { permissionError, type ApiError } from '../protocol/errors.ts'
import type { Permissions } from './permissions.ts'
import type { AccessStore } from './store.ts'

interface Question {
  readonly authid: string
  readonly params: Params
  readonly permissions: Permissions
  readonly store: AccessStore
}

/**
 * Throws PVE's own error unless the caller has the permissions that the call needs (pve-access-control:
 * src/PVE/RPCEnvironment.pm).
 */
export function checkPermission(row: CallSchema, question: Question): void {
  if (row.check !== undefined) {
    const refusal = refuse(row.check, question)
    if (refusal) throw refusal
  } else if (row.user === undefined && question.authid !== 'root@pam') throw permissionError('user != root@pam')
}

const texts = (check: PermissionRule | undefined): string[] =>
  Array.isArray(check) ? check.map(String) : check === undefined ? [] : [String(check)]

function refuse(check: PermissionRule, question: Question): ApiError | undefined {
  if (typeof check !== 'object') return undefined
  const [kind, first, second] = check
  if (kind === 'and')
    return check
      .slice(1)
      .map((part) => refuse(part, question))
      .find((reason) => reason !== undefined)
  if (kind === 'or')
    return check.slice(1).some((part) => refuse(part, question) === undefined) ? undefined : permissionError()
  if (kind === 'perm') return refusePerm(check, question)
  if (kind === 'userid-param') return refuseUser(String(first), question)
  if (kind === 'userid-group') return refuseGroup(texts(first), texts(check[3])[0], question)
  if (kind === 'perm-modify') return refuseModify(String(first), question)
  return second === undefined ? undefined : permissionError()
}

function filled(path: string, params: Params): string {
  return path.replace(/\{(\w[\w-]*)\}/g, (_, name: string) => String(params[name] ?? ''))
}

/** Before PVE 9, one privilege covered everything that a guest agent does. */
const nameIn = (store: AccessStore, name: string): string =>
  name.startsWith('VM.GuestAgent') && !store.isPrivilege(name) ? 'VM.Monitor' : name

function refusePerm(check: readonly PermissionRule[], question: Question): ApiError | undefined {
  const { store } = question
  const path = filled(String(check[1]), question.params)
  const names = texts(check[2]).map((name) => nameIn(store, name))
  const options = check.slice(3).map(String)
  const needed = options.indexOf('require_param')
  if (needed >= 0 && question.params[options[needed + 1] ?? ''] === undefined) return permissionError()
  const held = question.permissions.of(question.authid, path)
  if (options.includes('any'))
    return names.some((name) => held.has(name)) ? undefined : permissionError(`${path}, ${names.join('|')}`)
  const missing = names.find((name) => !held.has(name))
  return missing === undefined ? undefined : permissionError(`${path}, ${missing}`)
}

function refuseUser(what: string, { authid, params, permissions }: Question): ApiError | undefined {
  const userid = String(params.userid ?? '')
  if (what === 'self') return authid === userid ? undefined : permissionError()
  const path = `/access/realm/${userid.split('@')[1] ?? ''}`
  return permissions.has(authid, path, what) ? undefined : permissionError(`${path}, ${what}`)
}

/** `mode`: `create` or `update`, if the groups that are sent are checked too. */
function refuseGroup(
  names: readonly string[],
  mode: string | undefined,
  { authid, params, permissions, store }: Question,
): ApiError | undefined {
  if (permissions.any(authid, '/access/groups', names)) return undefined
  if (mode !== undefined) {
    const paths = String(params.groups ?? '')
      .split(',')
      .map((group) => `/access/groups${group && `/${group}`}`)
    const refused = paths.find((path) => !permissions.any(authid, path, names))
    if (refused) return permissionError(`${refused}, ${names.join('|')}`)
    if (mode === 'create') return undefined
  }
  const groups = store.users.get(String(params.userid ?? ''))?.groups ?? new Set<string>()
  return [...groups].some((group) => permissions.any(authid, `/access/groups/${group}`, names))
    ? undefined
    : permissionError(`/access/groups, ${names.join('|')}`)
}

/** Permission to allocate a kind of object includes permission to grant others access to it. */
function refuseModify(path: string, { authid, params, permissions }: Question): ApiError | undefined {
  const at = filled(path, params)
  const also: Record<string, string> = { vms: 'VM.Allocate', storage: 'Datastore.Allocate', pool: 'Pool.Allocate' }
  const extra = also[at.split('/')[1] ?? '']
  const names = extra === undefined ? ['Permissions.Modify'] : ['Permissions.Modify', extra]
  return permissions.any(authid, at, names) ? undefined : permissionError(`${at}, ${names.join('|')}`)
}
