import { expect, test } from 'vitest'
import { noGuest, noQuorum } from '../testing/rows.ts'
import { now } from '../testing/samples.ts'
import { testWarnings } from '../testing/step-tables.ts'
import { planIn, plannedCalls, plannedStep, testChecks } from '../testing/tables.ts'
import { inPool, office, withAcl, withRoles, withUsers } from './testing/situation.ts'

const [mia, sam, password] = ['mia@pve', 'sam@pve', 'correct horse']
const day = 86_400

testChecks('user-create', office({ userid: sam, password }), [
  ['the realm does not exist', { input: { userid: 'sam@example.org', password: undefined } }, 'access.no-realm'],
  ['it would set a Linux password', { input: { userid: 'sam@pam' } }, 'access.foreign-password'],
  ['a group does not exist', { input: { groups: ['staff'] } }, 'access.unknown'],
])
testChecks('user-remove', office({ userid: mia }), [
  ['it is root', { input: { userid: 'root@pam' } }, 'access.built-in'],
])
testChecks('user-password', office({ userid: mia, password, ownPassword: password }), [
  noQuorum,
  ['a token asks', { user: 'lena@pve!full' }, 'access.password-by-token'],
  [
    'a directory has the password',
    { ...withUsers({ 'sam@ldap': {} }), input: { userid: 'sam@ldap' } },
    'access.foreign-password',
  ],
  ['it is the Linux account of another', { input: { userid: 'root@pam' } }, 'access.pam-by-root'],
  ['the user’s own password is missing', { input: { ownPassword: undefined } }, 'access.own-password-needed'],
  ['root gives no password', { user: 'root@pam', input: { ownPassword: undefined } }, null],
])
test.each([
  ['invalid credentials', 'access.own-password-wrong'],
  ['Authentication failure', 'access.own-password-wrong'],
  ["change password failed: user 'mia' does not exist", 'access.no-linux-account'],
])('a password change explains PVE’s “%s”', async (words, key) => {
  const step = await plannedStep('user-password', 'password', office({ userid: mia, password, ownPassword: password }))
  expect(step.explainFailure?.({ outcome: 'failed', words, warnings: 0 })?.key).toBe(key)
})
testChecks('user-sign-out', office({ userid: mia }), [
  ['it is the user’s own account', { input: { userid: 'lena@pve' } }, 'access.sign-out-own'],
])
test.each([
  ['user-sign-out', {}],
  ['user-password', { password, ownPassword: password }],
  ['user-edit', { enable: false }],
] as const)('%s names the scheduled and running changes of that account', async (id, input) => {
  const dependents = [mia, 'root@pam'].flatMap((holder) =>
    (['change', 'run'] as const).map((kind) => ({ kind, id: holder, holder, params: { name: 'R-1' } })),
  )
  const { plan } = await planIn(id, { ...office({ userid: mia, ...input }), 'access.dependents': dependents })
  expect(plan.checks.filter(({ level }) => level === 'warning')).toMatchObject([
    { id: `change-${mia}` },
    { id: `run-${mia}`, advisory: true },
  ])
})
testChecks('api-token-regenerate', office({ id: 'mia@pve!app' }), [
  ['PVE is too old', { 'GET /version': { release: '8.4' } }, 'access.cannot-regenerate'],
])
testChecks(
  'api-token-edit',
  {
    ...office({ id: 'mia@pve!app', comment: null }),
    ...withUsers({ [mia]: { tokens: [{ tokenid: 'app', comment: 'old' }] } }),
  },
  [
    ['PVE would keep the comment', { 'GET /version': { release: '8.4' } }, 'access.comment-stays'],
    ['the comment is replaced', { 'GET /version': { release: '8.4' }, input: { comment: 'new' } }, null],
  ],
)
testChecks('role-edit', { ...office({ roleid: 'Spare', privs: ['VM.Audit'] }), ...withRoles({ Spare: '' }) }, [
  ['this version lacks a privilege', { input: { privs: ['VM.Monitor'] } }, 'access.unknown'],
  ['the role is built in', { input: { roleid: 'NoAccess' } }, 'access.built-in'],
])
testChecks('role-remove', { ...office({ roleid: 'Spare' }), ...withRoles({ Spare: '' }) }, [
  ['a permission uses it', withAcl(`${mia} / Spare`), 'resource.in-use'],
])
testChecks('pool-members', office({ poolid: 'family', vms: [101], storage: ['nas'] }), [
  noQuorum,
  ['a guest does not exist', { guest: null }, 'access.unknown'],
])
testChecks('reading-access', { ...office(), 'cluster.readingToken': 'mia@pve!app' }, [
  ['Steward has no token', { 'cluster.readingToken': null }, 'access.no-reading-token'],
  ['a node is hidden on purpose', withAcl(`${mia} /nodes/beech NoAccess`), 'access.why-denied'],
])

const grant = office({ holder: mia, path: '/vms/101', role: 'PVEVMUser' })
testChecks('permission-create', grant, [
  noQuorum,
  ['it exists', withAcl(`${mia} /vms/101 PVEVMUser`), 'access.permission-taken'],
  ['it is for root', { input: { holder: 'root@pam' } }, 'access.root-always'],
  ['the token does not exist', { input: { holder: 'mia@pve!gone' } }, 'access.unknown'],
])
const owning = (privileges: string, propagate = 1) => ({
  may: (_: string, privilege: string) => privilege !== 'Permissions.Modify',
  'GET /access/permissions': { '/vms/101': Object.fromEntries(privileges.split(',').map((name) => [name, propagate])) },
})
const vmAdmin = 'VM.Allocate,VM.Audit,VM.Console,VM.GuestAgent.FileWrite,VM.PowerMgmt'
testChecks('permission-create', { ...grant, ...owning(vmAdmin) }, [
  ['the role has more than its giver', owning('VM.Allocate,VM.Audit'), 'access.cannot-delegate'],
  ['a guest’s owner denies access', { input: { role: 'NoAccess' } }, 'access.cannot-delegate'],
  ['only the new permission propagates', owning(vmAdmin, 0), 'access.cannot-propagate'],
])

test('the administrator of one group sends it with each edit', async () => {
  const situation = {
    ...office({ userid: mia, enable: false }),
    ...withUsers({ [mia]: { groups: 'admins,family' } }),
    may: (path: string) => path === '/access/groups/family',
  }
  expect(await plannedCalls('user-edit', situation)).toEqual([
    'PUT /access/users/mia@pve enable=0 groups=family append=1',
  ])
  const sharing = {
    ...office({ vmid: 101, user: mia, expire: now + day }),
    may: (path: string, privilege: string) => privilege !== 'User.Modify' || path === '/access/groups/family',
  }
  expect(await plannedCalls('guest-share', sharing)).toContain(
    `PUT /access/users/mia@pve expire=${now + day} groups=family append=1`,
  )
})

const ending = (role: string) => ({
  'access.dependents': [
    {
      kind: 'change' as const,
      id: '1',
      holder: 'lena@pve',
      removes: `${mia} /vms/101 ${role}`,
      params: { name: 'R-1' },
    },
  ],
})
testWarnings('permission-create', grant, [
  ['its removal is scheduled', ending('PVEVMUser'), 'access.still-ends'],
  ['the removal of another role is scheduled', ending('PVEVMAdmin'), 'access.no-longer-ends'],
  ['it replaces a larger role', withAcl('@family /vms PVEVMAdmin'), 'access.replaces'],
  ['the pool denies access', { ...inPool, ...withAcl('@family /pool/family NoAccess') }, 'access.why-denied'],
  ['the token’s user has less', { input: { holder: 'mia@pve!app' } }, 'access.user-limits'],
  ['the token has no privilege separation', { input: { holder: 'lena@pve!full' } }, 'access.not-separated'],
])

test('a plan says what each holder may do before and after', async () => {
  const { plan } = await planIn('permission-create', { ...grant, ...withAcl('@family /vms PVEVMAdmin') })
  expect(plan.comparison).toMatchObject([
    {
      label: { params: { name: mia } },
      before: [{ key: 'access.manage-guest' }],
      after: [{ key: 'access.files-guest', params: { names: 'web' } }],
    },
  ])
})

test.each([
  ['user-remove', { userid: mia }, mia],
  ['user-password', { userid: mia, password, ownPassword: password }, mia],
  ['api-token-remove', { id: 'mia@pve!app' }, 'app'],
  ['api-token-regenerate', { id: 'mia@pve!app' }, 'app'],
] as const)('%s says that it has no undo, and asks for the name', async (id, input, confirm) => {
  expect((await planIn(id, office(input))).plan).toMatchObject({
    confirm,
    impact: { irreversible: true },
    steps: [{ undo: { possible: false } }],
  })
})

test('only a new administrator needs a typed name', async () => {
  expect((await planIn('user-edit', office({ userid: mia, groups: ['admins'] }))).plan.confirm).toBe(mia)
  expect((await planIn('permission-create', grant)).plan.confirm).toBeNull()
})

const withOthers = { ...office({ vmid: 101, user: mia, expire: now + day }), ...withAcl(`${mia} /vms/102 PVEVMUser`) }
testChecks('guest-share', office({ vmid: 101, userid: sam, password, expire: now + 90 * day }), [
  noGuest,
  ['the name is taken', withUsers({ [sam]: {} }), 'share.taken'],
  ['the role was edited', withRoles({ StewardGuestUser: 'VM.Allocate' }), 'share.role-edited'],
  ['it has already ended', { input: { expire: now - 1 } }, 'access.past'],
])
testChecks('guest-share', withOthers, [
  ['no schedule can end it', { input: { expire: now + 8 * day } }, 'share.too-long'],
  [
    'its end would leave more access',
    withAcl('@family /vms PVEVMAdmin', `${mia} /vms/101 NoAccess`),
    'share.ends-with-more',
  ],
])
testWarnings('guest-share', withOthers, [
  [
    'it replaces a lasting permission',
    withAcl(`${mia} /storage PVEAuditor`, `${mia} /vms/101 PVEAuditor`),
    'share.not-restored',
  ],
])
testWarnings('guest-share', office({ vmid: 101, user: mia }), [
  ['the account expires', withUsers({ [mia]: { expire: now + day } }), 'share.ends'],
  ['it replaces a role with more rights', withAcl(`${mia} /vms/101 PVEVMAdmin`), 'share.reduces'],
  ['it lifts a ban', withAcl(`${mia} /vms/101 NoAccess`), 'share.lifts-no-access'],
])

test('a share that has not succeeded does not end a permission that was there before', async () => {
  const had = withAcl(`${mia} /storage PVEAuditor`, `${mia} /vms/101 StewardGuestUser`)
  const { book, input, plan } = await planIn('guest-share', { ...withOthers, ...had })
  expect(book.cleanUp?.(input, plan.readings, { state: 'succeeded', steps: [], endedAt: 0 })).toMatchObject({
    runbook: 'permission-remove',
  })
  expect(book.cleanUp?.(input, plan.readings, { state: 'cancelled', steps: [], endedAt: 0 })).toBeNull()
})

const hiddenPool = {
  ...withAcl(`${mia} / PVEAuditor`, `${mia} /pool/family NoAccess`),
  'access.dependents': [{ kind: 'reader' as const, id: 'reader', holder: mia, params: {} }],
}
test.each([
  [
    'an administrator is enabled again',
    'user-edit',
    { userid: mia, enable: true },
    { ...withUsers({ [mia]: { enable: 0 } }), ...withAcl(`${mia} / Administrator`) },
  ],
  [
    'the effect of Administrator is hidden',
    'permission-create',
    { holder: mia, path: '/', role: 'Administrator' },
    { may: (_: string, privilege: string) => privilege !== 'Pool.Audit' },
  ],
  ['a pool hides a guest from Steward', 'guest-pool', { vmid: 101, pool: 'family' }, hiddenPool],
  ['a pool hides its members from Steward', 'pool-members', { poolid: 'family', vms: [101] }, hiddenPool],
] as const)('a name must be typed if %s', async (_, runbook, input, situation) => {
  expect((await planIn(runbook, { ...office(input), ...situation })).plan.confirm).toBe(mia)
})

test('sharing replaces an earlier level, and an account for that guest alone expires', async () => {
  expect(await plannedCalls('guest-share', { ...withOthers, ...withAcl(`${mia} /vms/101 PVEVMAdmin`) })).toEqual([
    'POST /access/roles roleid=StewardGuestUser privs=VM.Audit,VM.Console,VM.PowerMgmt',
    `PUT /access/users/mia@pve expire=${now + day}`,
    'PUT /access/acl path=/vms/101 roles=StewardGuestUser users=mia@pve propagate=0',
    'PUT /access/acl path=/vms/101 roles=PVEVMAdmin users=mia@pve delete=1',
  ])
})

test('a new user’s name must be ASCII', async () => {
  await expect(planIn('user-create', office({ userid: 'josé@pve' }))).rejects.toThrow('userid')
})
