import { scheduleLimits, type ComparisonRow, type RunCheck, isOwnHolder } from '@steward/contracts'
import * as z from 'zod'
import { pveshAct } from '../acts.ts'
import type { FormContext } from '../form/field-types.ts'
import { choice, entry, guest as guestField } from '../form/fields.ts'
import { refinementError } from '../form/form.ts'
import { block, listChecks, listNames, inform, readEntry, say, warn, type PveReader } from '../resource/index.ts'
import { timeParameter } from '../say.ts'
import { guestExistsCheck } from '../shared/guest/checks.ts'
import { guestTitleParams, readGuest, type GuestReadings } from '../shared/guest/read-guest.ts'
import type { Undo } from '../step.ts'
import { defineAccessRunbook } from './define-access-runbook.ts'
import { expiry, newPassword, newUser, userPattern } from './fields.ts'
import { abilitiesOn } from './model/abilities.ts'
import {
  changeTo,
  noAccess,
  parsePermissionId,
  permissionId,
  privilegesOfRole,
  realmOf,
  rootUser,
  withChanges,
  type AccessChange,
  type AccessConfig,
} from './model/config.ts'
import { whyRefused } from './model/describe.ts'
import { entriesOf, privilegesOf, validUntil } from './model/evaluate.ts'
import { seesAllAccess } from './model/read.ts'
import { permissionResource } from './permission.ts'
import { roleResource } from './role.ts'

/** PVEAuditor and PVEVMUser reach into the guest through its agent, so the lower levels have their own roles. */
const levels = {
  look: { role: 'StewardGuestViewer', privs: 'VM.Audit' },
  use: { role: 'StewardGuestUser', privs: 'VM.Audit,VM.Console,VM.PowerMgmt' },
  manage: { role: 'PVEVMAdmin', privs: null },
}

const forNewUser = { shown: ({ typed }: FormContext) => !typed['user'] }
const Input = z
  .object({
    vmid: guestField(),
    user: entry({
      of: ['user'],
      pattern: userPattern,
      label: 'share.with',
      none: 'share.new-person',
      toValue: ({ id }) => (id === rootUser || isOwnHolder(id) ? null : id),
    }).optional(),
    userid: newUser({
      ...forNewUser,
      help: 'share.name-help',
      refused: (name) => (name ? null : say('access.user-name-rule')),
    }).optional(),
    level: choice(
      (['look', 'use', 'manage'] as const).map((value) => ({
        value,
        label: `share.${value}` as const,
        help: `share.${value}-help` as const,
      })),
      { label: 'share.level' },
    ).default('use'),
    password: newPassword({ ...forNewUser, refused: (text) => (text ? null : say('access.password-rule')) }).optional(),
    expire: expiry(),
  })
  .refine(
    ({ user, userid }) => (user === undefined) !== (userid === undefined),
    refinementError(say('access.user-name-rule'), 'userid'),
  )
  .refine(({ userid }) => !userid || realmOf(userid) === 'pve', refinementError(say('share.realm-rule'), 'userid'))
  .refine(({ userid, password }) => !userid || password, refinementError(say('access.password-rule'), 'password'))
type Input = z.infer<typeof Input>
/** `endsBySchedule`: PVE's permissions do not expire, and the account is needed for more than this guest. */
type Own = Pick<GuestReadings, 'guest'> & { abilities: ComparisonRow[]; endsBySchedule: boolean }

const entryOf = ({ vmid, user, userid, level }: Input) => ({
  holder: user ?? userid ?? '',
  path: `/vms/${vmid}`,
  role: levels[level].role,
})

export const guestShare = defineAccessRunbook<Input, Own>({
  id: 'guest-share',
  input: Input,
  form: { title: 'share.form' },
  // Everybody who sees a guest also sees its runs, but not who else has access.
  subject: ({ vmid }) => ({ kind: 'cluster', id: `acl /vms/${vmid}` }),
  title: (input, { guest }) =>
    say('share.title', { ...guestTitleParams(input.vmid, guest), user: entryOf(input).holder }),
  async propose(input, config, pve) {
    const { vmid, user, level, expire } = input
    const { holder, path, role } = entryOf(input)
    const readings = await readGuest(vmid, pve)
    const isComplete = seesAllAccess(pve)
    const endsBySchedule =
      Boolean(expire && user) && (!isComplete || entriesOf(config, holder).some((other) => other.path !== path))
    const changes = changesOf(input, config, endsBySchedule)
    const after = withChanges(config, changes)
    const [had, has] = [privilegesOf(config, holder, path), privilegesOf(after, holder, path)]
    const refusal = user && after.user.has(user) && whyRefused(after, user, pve.now())
    const { privs } = levels[level]
    const time = timeParameter(expire ?? null)
    const accountEnd = after.user.has(holder) ? validUntil(after, holder) : Infinity
    const shown = isComplete ? abilitiesOn(path, privilegesOfRole(config, 'Administrator')) : []
    return {
      guest: readings.guest,
      changes,
      endsBySchedule,
      abilities: shown.map(({ label, privilege }) => ({
        label: say(label),
        before: [say(had.has(privilege) ? 'access.yes' : 'access.no')],
        after: [say(has.has(privilege) ? 'access.yes' : 'access.no')],
      })),
      checks: listChecks(
        guestExistsCheck(readings),
        !user && config.user.has(holder) && block('id', say('share.taken', { id: holder })),
        privs && privilegesOfRole(after, role).join() !== privs && block('role', say('share.role-edited', { role })),
        expire && expire < pve.now() && block('past', say('access.past')),
        expire && endsBySchedule && expire > pve.now() + scheduleLimits.farthestSec
          ? block('expire', say('share.too-long', { id: holder }))
          : expire &&
              (endsBySchedule
                ? warn('expire', say('share.ends-by-schedule', { time }))
                : inform('expire', say('share.ends', { id: holder, time }))),
        replacementChecks(input, config, changes, endsBySchedule),
        !refusal &&
          accountEnd < (expire ?? Infinity) &&
          warn('account', say('share.ends', { id: holder, time: timeParameter(accountEnd) })),
        refusal && warn('refused', refusal),
        shown.some(({ privilege }) => has.has(privilege) && !privilegesOfRole(after, role).includes(privilege)) &&
          warn('pool', say('share.more-by-pool', { id: holder })),
      ),
    }
  },
  compare: (input, { abilities, review }) => [
    ...abilities,
    ...review.comparison.filter(({ label }) => label.params?.['name'] !== entryOf(input).holder),
  ],
  stepOptions({ password }, { kind, id, from }) {
    if (kind === 'role') return { undo: removeUnusedRole(id) }
    return kind === 'user' && !from && password ? { parameters: { password: [password] } } : {}
  },
  cleanUp(input, { endsBySchedule, changes }, { state }) {
    const id = permissionId(entryOf(input))
    // An interrupted run may have granted the permission. It only expires if the user did not have it before.
    const mayEnd = state === 'succeeded' || changes.some((change) => change.id === id && !change.from)
    return endsBySchedule && input.expire && mayEnd
      ? { runbook: 'permission-remove', input: { id }, at: input.expire }
      : null
  },
  permissions: [permissionResource.privilege],
})

function changesOf(input: Input, config: AccessConfig, endsBySchedule: boolean): AccessChange[] {
  const wanted = entryOf(input)
  const { holder, path, role } = wanted
  const { privs } = levels[input.level]
  const account = config.user.get(holder)
  const expires = input.expire && !endsBySchedule ? { expire: String(input.expire) } : null
  const replaced = entriesOf(config, holder).filter(
    (other) => other.holder === holder && other.path === path && other.role !== role,
  )
  return [
    privs && !config.role.has(role) && changeTo(config, 'role', role, { privs }),
    (!input.user || (account && expires)) && changeTo(config, 'user', holder, { ...account, ...expires }),
    // A user who has the privileges only through a pool may not grant them with propagation.
    changeTo(
      config,
      'permission',
      permissionId(wanted),
      config.permission.get(permissionId(wanted)) ?? { propagate: '0' },
    ),
    ...replaced.map((other) => changeTo(config, 'permission', permissionId(other), null)),
  ].flatMap((change) => change || [])
}

/** A share replaces the user's own permissions on the guest, and its scheduled end does not bring them back. */
function replacementChecks(
  input: Input,
  config: AccessConfig,
  changes: readonly AccessChange[],
  endsBySchedule: boolean,
): RunCheck[] {
  const { holder, path } = entryOf(input)
  const removals = changes.filter(({ to }) => to === null)
  const roles = removals.map(({ id }) => parsePermissionId(id).role)
  const had = privilegesOf(config, holder, path)
  const endsWithMore = [...privilegesOf(withChanges(config, removals), holder, path)].some((name) => !had.has(name))
  const has = privilegesOf(withChanges(config, changes), holder, path)
  const isReduced = roles.length > 0 && [...had].some((name) => !has.has(name))
  const params = { id: holder, names: listNames(roles) }
  if (endsBySchedule && endsWithMore) return [block('replaced', say('share.ends-with-more', params))]
  return listChecks(
    roles.includes(noAccess) && warn('no-access', say('share.lifts-no-access', { id: holder })),
    endsBySchedule && roles.length > 0 && warn('replaced', say('share.not-restored', params)),
    !endsBySchedule && isReduced && warn('replaced', say('share.reduces', params)),
  )
}

/** Later shares may use the role that the first one has added. */
function removeUnusedRole(roleid: string): Undo {
  const isUsed = async (pve: PveReader) => (await pve.get('/access/acl')).some((row) => row.roleid === roleid)
  return {
    says: say('share.role-undo', { role: roleid }),
    read: isUsed,
    act: (_, __, used) => (used ? null : pveshAct('DELETE /access/roles/{roleid}', { path: { roleid } })),
    verify: async (pve) =>
      (await isUsed(pve)) || !(await readEntry(roleResource, roleid, pve))
        ? null
        : say('resource.still', { id: roleid }),
  }
}
