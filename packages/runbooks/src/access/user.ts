import type { StoredSettings } from '@steward/pve-format'
import * as z from 'zod'
import { entries, text, toggle } from '../form/fields.ts'
import type { PveReader } from '../pve-reader.ts'
import { readEntry, type EntryChange } from '../resource/entries.ts'
import {
  block,
  defineOperation,
  defineResource,
  editableFields,
  listChecks,
  say,
  toEdits,
  warn,
  type Permission,
} from '../resource/index.ts'
import { existingUser, expiry, namePattern, newPassword, newUser, note } from './fields.ts'
import { reviewerFor } from './guard/review.ts'
import { realmOf, splitCommaList } from './model/config.ts'
import { userList } from './model/read.ts'
import { userListView } from './user-list.ts'
import { offering } from '../define-runbook.ts'

/** PVE also accepts the privilege on a group of the user. */
export function modifyPermission(settings: StoredSettings | null): Permission {
  const orOn = splitCommaList(settings?.['groups']).map((group) => `/access/groups/${group}`)
  return { path: '/access/groups', privilege: 'User.Modify', ...(orOn.length > 0 && { orOn }) }
}

/** For an administrator of only some groups: one of them that the user is in. */
export async function readManagedGroup(userid: string, pve: PveReader): Promise<{ managedGroup?: string }> {
  if (pve.may('/access/groups', 'User.Modify')) return {}
  const groups = splitCommaList((await readEntry(userList, userid, pve))?.['groups'])
  const managedGroup = groups.find((group) => pve.may(`/access/groups/${group}`, 'User.Modify'))
  return managedGroup ? { managedGroup } : {}
}

const keepsGroups = ({ from, to }: EntryChange): boolean => from !== null && from['groups'] === to?.['groups']

/** Such an administrator must send at least one group, and only their own. */
function sentGroupPermissions(change: EntryChange, managedGroup?: string): Permission[] {
  const sent = splitCommaList(keepsGroups(change) ? managedGroup : change.to?.['groups'])
  return sent.length === 0 ? [modifyPermission(null)] : sent.map((groups) => modifyPermission({ groups }))
}

export const realmPermission = (userid: string): Permission => ({
  path: `/access/realm/${realmOf(userid)}`,
  privilege: 'Realm.AllocateUser',
})

export const userResource = defineResource({
  ...userList,
  kind: 'user',
  source: 'pve-access-control: src/PVE/API2/User.pm, AccessControl.pm',
  calls: [
    'POST /access/users',
    'PUT /access/users/{userid}',
    'DELETE /access/users/{userid}',
    'PUT /access/password',
    'PUT /access/users/{userid}/unlock-tfa',
  ],
  noun: 'user',
  privilege: { privilege: 'User.Modify' },
  read: readManagedGroup,
  editParameters: (change, { managedGroup }) =>
    managedGroup && keepsGroups(change) ? { groups: managedGroup, append: '1' } : {},
  permissions: ({ id, from, to }, { managedGroup }) => [
    ...(from ? [modifyPermission(from)] : []),
    ...(to ? sentGroupPermissions({ id, from, to }, managedGroup) : []),
    ...(from && to ? [] : [realmPermission(id)]),
  ],
  noEffects: 'changes only who has access',
  versionedAs: 'user',
  revert: { keys: ['enable', 'expire'], addsAndRemoves: false },
  reviewer: reviewerFor('user'),
  list: userListView,
})

const advanced = { advanced: true }
const fields = {
  groups: entries({ of: ['group'], pattern: namePattern, label: 'access.groups' }).optional(),
  expire: expiry(),
  firstname: note('access.first-name', advanced),
  lastname: note('access.last-name', advanced),
  email: text({
    label: 'access.email',
    max: 254,
    pattern: /^[\w+~-]+(\.[\w+~-]+)*@[A-Za-z\d-]+(\.[A-Za-z\d-]+)*$/,
    rule: say('access.email-rule'),
    ...advanced,
  }).optional(),
  comment: note('resource.comment', advanced),
}

export const userCreate = defineOperation(userResource, 'create', {
  input: z.object({
    userid: newUser(),
    password: newPassword({
      shown: ({ typed }) => /^[^@]*$|@pve$/i.test(String(typed['userid'] ?? '').trim()),
    }).optional(),
    ...fields,
  }),
  form: { title: 'access.user-add' },
  read: async ({ userid }, pve) => ({
    hasRealm: (await pve.get('/access/domains')).some(({ realm }) => realm === realmOf(userid)),
  }),
  checks({ userid, password }, { hasRealm }) {
    const realm = realmOf(userid)
    return listChecks(
      !hasRealm && block('realm', say('access.no-realm', { realm })),
      // For @pam, PVE would overwrite the password of an existing Linux account.
      password && realm !== 'pve' && block('password', say('access.foreign-password', { realm })),
      !password && realm === 'pve' && warn('password', say('access.no-password')),
      realm === 'pam' && warn('pam', say('access.pam-account')),
    )
  },
  edits: (input) => toEdits({ ...input, userid: undefined, password: undefined }),
  steps: ({ password }, _, write) => [write(password && { parameters: { password: [password] } })],
  next: ({ userid }) => [
    { title: say('share.form'), runbook: 'guest-share', input: { user: userid }, ask: true },
    { title: say('access.permission-add'), runbook: 'permission-create', input: { holder: userid }, ask: true },
  ],
})

export const userEdit = defineOperation(userResource, 'edit', {
  input: z.object({
    userid: existingUser({ given: true }),
    ...editableFields(userResource, { enable: toggle({ label: 'access.enabled' }), ...fields }),
  }),
  form: { title: 'access.user-edit' },
  title({ userid: id, ...edits }) {
    const enable: unknown = Object.keys(edits).length === 1 ? Reflect.get(edits, 'enable') : undefined
    return say(enable === undefined ? 'access.edit-title' : enable ? 'access.enable-title' : 'access.disable-title', {
      id,
    })
  },
})

export const userRemove = defineOperation(userResource, 'remove', {
  input: z
    .object({ userid: existingUser({ given: true }) })
    .describe('Remove a user with their tokens and permissions'),
  checks: ({ userid }, { entry }) =>
    listChecks(
      entry?.['enable'] !== '0' && {
        ...warn('disable', say('access.disable-instead')),
        ...offering('disable-user'),
        instead: { runbook: 'user-edit', input: { userid, enable: false } },
      },
    ),
  steps: (_, __, write) => [write({ undo: { notPossible: say('access.user-no-undo') } })],
  impact: () => ({ downtime: 'none', data: 'none', irreversible: true, says: say('access.user-no-undo') }),
  confirm: ({ userid }) => userid,
})
