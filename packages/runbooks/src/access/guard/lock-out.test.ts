import type { RunbookId } from '@steward/contracts'
import { expect, test } from 'vitest'
import type { AccessDependent } from '../../pve-reader.ts'
import { expectBlock } from '../../testing/assertions.ts'
import { now } from '../../testing/samples.ts'
import { readerFor, type Situation } from '../../testing/situation.ts'
import { testWarnings } from '../../testing/step-tables.ts'
import { planIn, plannedStep, testChecks, testGuard, testUndoGuard } from '../../testing/tables.ts'
import { inPool, office, onlyAcl, withAcl, withUsers } from '../testing/situation.ts'

const [lena, mia, root] = ['lena@pve', 'mia@pve', 'root@pam']
const partial: Situation = { may: (path) => path !== '/access' }
const asToken = { user: 'lena@pve!full' }
type Attempt = [RunbookId, Record<string, unknown>, Situation?]

const blocks = (key: 'access.own-account' | 'access.own-permissions', attempts: Attempt[]) => {
  for (const [id, input, more] of attempts)
    test(`${id} with ${JSON.stringify(input)} may not lock out the acting user`, async () => {
      const situation = { ...office(input), ...more }
      expectBlock((await planIn(id, situation)).plan.checks, key)
      expectBlock((await planIn(id, { ...situation, user: root })).plan.checks, null)
    })
}

blocks('access.own-account', [
  ['user-edit', { userid: lena, enable: false }],
  ['user-edit', { userid: lena, expire: now - 1 }],
  ['user-edit', { userid: lena, expire: now + 86_400 }, asToken],
  ['user-remove', { userid: lena }],
  ['settings-put-back', { kind: 'user', id: lena, lines: { enable: '0' } }],
  ['api-token-remove', { id: asToken.user }, asToken],
  ['api-token-regenerate', { id: asToken.user }, asToken],
])
blocks('access.own-permissions', [
  ['user-edit', { userid: lena, groups: [] }],
  ['user-edit', { userid: lena, groups: ['admins', 'family'] }, withAcl('@family / NoAccess')],
  ['group-members', { groupid: 'admins', users: [mia] }],
  ['role-edit', { roleid: 'Boss', privs: ['VM.Audit'] }],
  ['settings-put-back', { kind: 'role', id: 'Boss', lines: { privs: 'VM.Audit' } }],
  ['permission-remove', { id: '@admins / Boss' }],
  ['permission-edit', { id: '@admins / Boss', role: 'PVEAuditor' }],
  ['permission-edit', { id: '@admins / Boss', propagate: false }],
  ['permission-create', { holder: lena, path: '/', role: 'PVEAuditor' }],
  ['permission-create', { holder: '@admins', path: '/access', role: 'NoAccess' }],
  ['access-put-back', { path: '/', lines: { '@admins': null } }],
  ['access-put-back', { path: '/', lines: { [lena]: 'PVEAuditor' } }],
  ['guest-share', { vmid: 101, user: lena, level: 'look' }],
  ['guest-pool', { vmid: 101, pool: 'family' }, withAcl('@admins /pool/family NoAccess')],
  ['pool-members', { poolid: 'family', vms: [101] }, withAcl('@admins /pool/family NoAccess')],
  ['api-token-edit', { id: asToken.user, privsep: true }, asToken],
])

const disableRoot = office({ userid: root, enable: false })
testChecks('user-edit', disableRoot, [
  ['nobody else is an administrator', onlyAcl(), 'access.last-administrator'],
  ['the other administrator expires', withUsers({ [lena]: { expire: now + 60 } }), 'access.last-administrator'],
  ['the other administrator is locked', withUsers({ [lena]: { 'totp-locked': 1 } }), 'access.last-administrator'],
  ['not all permissions can be read', partial, 'access.needs-full-view'],
])
testGuard('user-edit', 'write', disableRoot, [
  ['the other administrator loses the role', onlyAcl(), 'access.last-administrator'],
  ['somebody edits another setting', withUsers({ [root]: { comment: 'Root' } }), null],
])
testChecks('permission-create', { ...office({ holder: mia, path: '/vms/101', role: 'PVEAuditor' }), ...partial }, [
  ['it may replace roles of the user that they cannot see', { input: { holder: '@admins' } }, 'access.needs-full-view'],
])
testChecks('guest-pool', { ...office({ vmid: 101 }), ...inPool, ...partial }, [
  [
    'the user only has the guest through its pool',
    { may: (path) => path === '/pool/family' },
    'access.own-permissions',
  ],
])
testGuard('user-edit', 'write', office({ userid: mia, groups: [] }), [
  ['somebody adds a group', withUsers({ [mia]: { groups: 'admins,family' } }), 'put-back.changed'],
])

const direct = `${lena} / Administrator`
testUndoGuard(
  'permission-create',
  `permission ${direct}`,
  { ...office({ holder: lena, path: '/', role: 'Administrator' }), atStep: withAcl(direct) },
  [['it has become the user’s only permission', onlyAcl(direct), 'access.own-permissions']],
)
testUndoGuard('user-create', 'create', { ...office({ userid: 'sam@pve' }), atStep: withUsers({ 'sam@pve': {} }) }, [
  ['the user gets a permission', withAcl('sam@pve /vms PVEAuditor'), 'resource.edit-instead'],
])

testUndoGuard('group-create', 'create', office({ groupid: 'staff' }), [
  ['the group gets a member', { 'GET /access/groups': [{ groupid: 'staff', users: mia }] }, 'resource.in-use'],
])

const dependent = (kind: AccessDependent['kind']): Situation => ({
  'access.dependents': [{ kind, id: '1', holder: 'mia@pve!app', pool: 'family', params: { name: 'web' } }],
})
const kinds = ['reader', 'schedule', 'change', 'board', 'restore-tests', 'backups', 'ups'] as const
const disableMia = office({ userid: mia, enable: false })
testWarnings(
  'user-edit',
  disableMia,
  kinds.map((kind) => [`a token of the user serves ${kind}`, dependent(kind), `access.stops-${kind}`]),
)
testGuard('user-edit', 'write', disableMia, [
  ['the user saves a schedule', dependent('schedule'), 'access.stops-schedule'],
])
testWarnings(
  'group-members',
  {
    ...office({ groupid: 'family', users: [] }),
    ...withAcl('@family /vms PVEVMUser', 'mia@pve!app /vms/101 PVEVMUser'),
  },
  [['a board relies on the group', dependent('board'), 'access.limits-board']],
)
testWarnings('api-token-regenerate', office({ id: 'mia@pve!app' }), [
  ['Steward reads with it', dependent('reader'), 'access.stops-reader'],
])
testWarnings('guest-pool', { ...office({ vmid: 101 }), ...inPool }, [
  ['a schedule selects its pool', dependent('schedule'), 'pool.leaves-schedule'],
])
testChecks('pool-remove', office({ poolid: 'family' }), [
  ['a schedule selects it', dependent('schedule'), 'pool.in-schedule'],
])

test('a change fails if PVE reports other privileges than expected', async () => {
  const id = `${mia} /vms/101 PVEVMUser`
  const step = await plannedStep('permission-remove', `permission ${id}`, { ...office({ id }), ...withAcl(id) })
  const verify = (held: object) =>
    step.verify(readerFor({ ...office(), 'GET /access/permissions': { '/vms/101': held } }), null)
  expect(await verify({})).toBeNull()
  expect(await verify({ 'VM.Console': 0 })).toMatchObject({ key: 'access.differs', params: { names: 'VM.Console' } })
})
