import { isOwnHolder } from '@steward/contracts'
import { expect, test } from 'vitest'
import type { AccessDependent } from '../../pve-reader.ts'
import { expectBlock } from '../../testing/assertions.ts'
import { now } from '../../testing/samples.ts'
import { combine, readerFor, type Situation } from '../../testing/situation.ts'
import { testConfirmation, testWarning } from '../../testing/step-tables.ts'
import { planIn, plannedCalls, testChecks, testGuard, testUndoGuard, type Row } from '../../testing/tables.ts'
import { withChanges, type AccessChange } from '../model/config.ts'
import { readAccess } from '../model/read.ts'
import { inPool, office, onlyAcl, withAcl, withRoles, withUsers } from '../testing/situation.ts'
import { reviewAccess } from './review.ts'
import { isBuiltInRole } from './validate.ts'

const [lena, mia, root, app] = ['lena@pve', 'mia@pve', 'root@pam', 'mia@pve!app']
const partial: Situation = { may: (path) => path !== '/access' }
const change = (
  kind: AccessChange['kind'],
  id: string,
  from: AccessChange['from'],
  to: AccessChange['to'],
): AccessChange => ({ kind, id, from, to })
const grant = (id: string) => change('permission', id, null, { propagate: '1' })
const withdraw = (id: string) => change('permission', id, { propagate: '1' }, null)
const disable = (id: string) => change('user', id, {}, { enable: '0' })
const review = (changes: AccessChange[], ...more: Situation[]) =>
  reviewAccess(changes, readerFor(combine(office(), ...more)))
const warningsOf = async (...args: Parameters<typeof review>) =>
  (await review(...args)).checks.flatMap(({ level, says }) => (level === 'warning' ? says.key : []))

test.each<[string, AccessChange[], boolean, Situation?]>([
  ['editing a role', [change('role', 'Boss', { privs: 'VM.Audit' }, { privs: '' })], true],
  ['adding a role', [change('role', 'New', null, { privs: 'VM.Audit' })], false],
  ['leaving a group', [change('user', lena, { groups: 'admins' }, {})], true],
  ['leaving it with somebody else', [mia, lena].map((id) => change('user', id, { groups: 'admins' }, {})), true],
  ['taking somebody else out', [change('user', mia, { groups: 'family' }, {})], false],
  ['editing one’s own comment', [change('user', lena, {}, { comment: 'Lena' })], false],
  ['removing one’s own group', [change('group', 'admins', {}, null)], true],
  ['editing its comment', [change('group', 'admins', {}, { comment: 'All' })], false],
  ['removing another group', [change('group', 'family', {}, null)], false],
  [
    'separating the acting token',
    [change('api-token', `${lena}!full`, { privsep: '0' }, {})],
    true,
    { user: `${lena}!full` },
  ],
  ['a grant to the acting token’s user', [grant(`${lena} /vms PVEAuditor`)], true, { user: `${lena}!full` }],
])('with a partial view: %s', async (_, changes, isBlocked, more = {}) => {
  expectBlock((await review(changes, partial, more)).checks, isBlocked ? 'access.needs-full-view' : null)
})

test.each(['/access', '/access/groups', '/pool'])('the view is partial without %s', async (hidden) => {
  expect(await warningsOf([disable(mia)], { may: (path) => path !== hidden })).toEqual(['access.no-preview'])
})

const lesserRoles = withRoles({ Keeper: 'Permissions.Modify,VM.Audit', Blind: 'Permissions.Modify' })
test.each([
  [['/vms/101 Keeper'], null],
  [['/vms/101 Blind'], 'access.own-permissions'],
  [['/vms/101 PVEAuditor'], 'access.own-permissions'],
  [['/vms/101 Keeper', '/vms/102 PVEAuditor'], 'access.own-permissions'],
] as const)('users only reduce their own permissions if they can undo all of it: %j', async (entries, key) => {
  const changes = entries.map((entry) => grant(`${lena} ${entry}`))
  expectBlock((await review(changes, lesserRoles)).checks, key)
  expect((await warningsOf(changes, lesserRoles)).includes('access.own-reduced')).toBe(key === null)
})

test.each<[string, AccessChange, Situation]>([
  ['their group is removed', change('group', 'admins', {}, null), {}],
  ['one of their roles is emptied', change('role', 'Boss', {}, { privs: '' }), withAcl('@admins /sdn PVEAuditor')],
  [
    'the role of the acting token’s user is emptied',
    change('role', 'Boss', {}, { privs: '' }),
    { user: `${lena}!full` },
  ],
])('users lock themselves out if %s', async (_, made, more) => {
  expectBlock((await review([made], more)).checks, 'access.own-permissions')
})

testChecks('user-edit', office({ userid: root, enable: false }), [
  ...[
    ['@admins /access Boss'],
    ['@admins / Boss 0', '@admins /access Boss 0'],
    ['@admins / Boss 0', '@admins /access/groups Boss'],
  ].map((acl): Row => [`the other user only has ${acl.join()}`, onlyAcl(...acl), 'access.last-administrator']),
  [
    'only Steward’s own account remains',
    { ...withUsers({ 'steward@pve': {} }), ...onlyAcl('steward@pve / Boss') },
    'access.last-administrator',
  ],
  [
    'the other administrator is disabled',
    { ...withUsers({ [mia]: { enable: 0 } }), ...onlyAcl(`${mia} / Boss`) },
    'access.last-administrator',
  ],
  [
    'the other one is locked for a while',
    withUsers({ [lena]: { 'tfa-locked-until': now + 1 } }),
    'access.last-administrator',
  ],
  ['that lock has ended', withUsers({ [lena]: { 'tfa-locked-until': now } }), null],
])

test('Steward’s own accounts and PVE’s own roles are told from similar names', () => {
  const own = [
    'steward@pve',
    'steward-board@pve!a',
    'steward-test@pve',
    'steward-backups@pve!list-1',
    'mia@pve!steward-schedule-1',
  ]
  expect([...own, 'my-steward@pve', 'steward@pve2', app].filter(isOwnHolder)).toEqual(own)
  const builtIn = ['PVEAdmin', 'pveMine', 'Administrator', 'NoAccess']
  expect([...builtIn, 'MyPVE'].filter(isBuiltInRole)).toEqual(builtIn)
})

const serves = (more: Partial<AccessDependent>): Situation => ({
  'access.dependents': [{ kind: 'schedule', id: '1', holder: app, params: { name: 'web' }, ...more }],
})
const share = `${mia} /vms/101 PVEVMUser`
const sharedToken = serves({ holder: `${lena}!full`, owner: mia })
const ending = serves({ kind: 'change', holder: lena, removes: share })

test.each<[string, AccessChange, Situation, string[]]>([
  ['disabling root@pam', disable(root), {}, ['access.without-root']],
  ['disabling a schedule’s owner', disable(mia), sharedToken, ['access.stops-schedule']],
  [
    'removing a schedule’s token',
    change('api-token', app, {}, null),
    serves({ owner: lena }),
    ['access.stops-schedule'],
  ],
  [
    'disabling an owner who has expired',
    disable(mia),
    { ...sharedToken, ...withUsers({ [mia]: { expire: now - 1 } }) },
    [],
  ],
  [
    'a loss of a shared token’s owner',
    withdraw(share),
    { ...sharedToken, ...withAcl(share) },
    ['access.limits-schedule'],
  ],
  [
    'a loss that the owner’s own token never had',
    withdraw(share),
    { ...serves({ owner: mia }), ...withAcl(share) },
    [],
  ],
  ['a gain of the owner', grant(share), sharedToken, []],
  ['granting what a schedule removes', grant(share), ending, ['access.still-ends']],
  ['granting another role there', grant(`${mia} /vms/101 PVEAuditor`), ending, ['access.no-longer-ends']],
  ['a grant on another guest', grant(`${mia} /vms/1010 PVEAuditor`), ending, []],
  ['ending a share early', withdraw(share), { ...ending, ...withAcl(share) }, []],
  ['a grant that replaces more', grant(share), withAcl(`${mia} /vms PVEVMAdmin`), ['access.replaces']],
  ['a denial', grant(`${mia} /vms/101 NoAccess`), withAcl(`${mia} /vms PVEVMAdmin`), []],
  [
    'a grant that a token’s user has in part',
    grant(`${app} /vms/101 PVEVMAdmin`),
    withAcl(share),
    ['access.user-limits'],
  ],
  ['removing a user with a token', change('user', mia, {}, null), {}, ['access.also-deleted']],
  [
    'removing a token with a permission',
    change('api-token', app, {}, null),
    withAcl(`${app} /vms PVEAuditor`),
    ['access.also-deleted'],
  ],
  ['an expiry in the past', change('user', mia, {}, { expire: '5' }), {}, ['access.past']],
  ['an expiry in the future', change('user', mia, {}, { expire: `${now + 5}` }), withAcl(share), []],
])('the warnings about %s', async (_, made, more, expected) => {
  expect(await warningsOf([made], more)).toEqual(expected)
})

const enable = change('user', mia, { enable: '0' }, {})
const disabledWith = (entry: string) => ({ ...withUsers({ [mia]: { enable: 0 } }), ...withAcl(entry) })
test.each<[string, AccessChange, Situation, string | null]>([
  ['enabling an administrator of one node', enable, disabledWith(`${mia} /nodes/alder Boss`), mia],
  ['enabling an ordinary user', enable, disabledWith(share), null],
  ['disabling an administrator', disable(mia), withAcl(`${mia} / Boss`), null],
  ['an administrator’s expiry', change('user', mia, {}, { expire: `${now + 5}` }), withAcl(`${mia} / Boss`), null],
  [
    'renewing an expired administrator',
    change('user', mia, { expire: '5' }, {}),
    { ...withUsers({ [mia]: { expire: 5 } }), ...withAcl(`${mia} / Boss`) },
    mia,
  ],
  ['withdrawing a role with a partial view', withdraw(`${mia} / Boss`), partial, null],
  ['stopping Steward’s token', disable(mia), serves({ kind: 'reader' }), app],
  ['leaving Steward’s token alone', grant(share), serves({ kind: 'reader' }), null],
  ['stopping a schedule', disable(mia), serves({}), null],
])('the typed confirmation for %s', async (_, made, more, expected) => {
  expect((await review([made], more)).confirm).toBe(expected)
})

test.each(['Permissions.Modify', 'User.Modify', 'Sys.Modify', 'Sys.Console'])(
  '%s makes an administrator',
  async (name) => {
    for (const view of [{}, partial]) {
      const { confirm, checks } = await review([grant(`${mia} / One`)], withRoles({ One: `${name},VM.Audit` }), view)
      expect(confirm).toBe(mia)
      expect(checks.map(({ says }) => says.key)).toContain('access.promotes')
    }
  },
)

test.each([change('api-token', 'sam@pve!a', null, {}), grant(`${mia} /vms Missing`)])(
  '$id names something unknown',
  async (made) => {
    expectBlock((await review([made])).checks, 'access.unknown')
  },
)

test.each(['/pool/family', '/pool'])('a grant on %s reaches the guests in the pool', async (path) => {
  const token = serves({ holder: mia })
  expect(
    await warningsOf([grant(`${mia} ${path} NoAccess`)], inPool, withAcl(`${mia} /vms PVEVMUser`), token),
  ).toContain('access.limits-schedule')
})

test('a change keeps what others have edited since', async () => {
  const config = await readAccess(readerFor({ ...office(), ...withUsers({ [mia]: { enable: 0, groups: 'admins' } }) }))
  const after = withChanges(config, [change('user', mia, { groups: 'family' }, { groups: 'family', comment: 'Mia' })])
  expect(after.user.get(mia)).toMatchObject({ enable: '0', groups: 'admins', comment: 'Mia' })
})

const holding = (own: object): Situation => ({ 'GET /access/permissions': ({ path }) => ({ [path]: own }) })
const mixed = holding({ 'VM.Audit': 1, 'VM.Console': 0 })
const delegate = combine(withRoles({ Two: 'VM.Audit,VM.Console' }), holding({ 'VM.Audit': 1, 'VM.Console': 1 }), {
  may: (_, privilege) => privilege !== 'Permissions.Modify',
})
testChecks(
  'permission-create',
  combine(office({ holder: mia, path: '/vms', role: 'Two', propagate: true }), delegate),
  [
    ['the user lacks one privilege', holding({ 'VM.Audit': 1 }), 'access.cannot-delegate'],
    ['it is a denial', { input: { role: 'NoAccess' } }, 'access.cannot-delegate'],
    ['PVE says that the user may modify permissions', holding({ 'Permissions.Modify': 0 }), null],
    ['one privilege does not propagate', mixed, 'access.cannot-propagate'],
    ['neither does the grant', { ...mixed, input: { propagate: false } }, null],
  ],
)
testChecks(
  'permission-remove',
  combine(office({ id: `${mia} /vms Two` }), delegate, mixed, withAcl(`${mia} /vms Two`)),
  [['the user lacks its privileges', holding({}), 'access.cannot-delegate']],
)

const joining = office({ vmid: 101, pool: 'family' })
testGuard('guest-pool', 'pool', joining, [
  ['the guest joins another pool', { 'guest.pool': 'work' }, 'config.changed'],
  ['the pool is denied to the user', withAcl('@admins /pool/family NoAccess'), 'access.own-permissions'],
])
testUndoGuard('guest-pool', 'pool', { ...joining, atStep: inPool }, [
  ['the user only has the guest through the pool', onlyAcl(`${lena} /pool/family Boss`), 'access.own-permissions'],
])
testWarning('pool.joins-schedule')('guest-pool', joining, [
  ['a schedule selects the pool', serves({ pool: 'family' }), true],
  ['a schedule selects another', serves({ pool: 'work' }), false],
])
const moving = combine(office({ vmid: 101, pool: 'family' }), {
  'guest.pool': 'work',
  may: (path) => path.startsWith('/pool/'),
})
const blind: Situation = { may: (path) => path === '/pool/work' }
testChecks('guest-pool', moving, [
  ['the user cannot see the new pool', blind, 'access.own-permissions'],
  ['the user also has the guest itself', { ...blind, ...withAcl(`${lena} /vms/101 PVEVMUser`) }, null],
  ['that entry is a denial', { ...blind, ...withAcl(`${lena} /vms/101 NoAccess`) }, 'access.own-permissions'],
])

const sharing = office({ vmid: 101, user: mia, level: 'look' })
testWarning('share.more-by-pool')('guest-share', { ...sharing, ...inPool }, [
  ['the pool grants nothing', {}, false],
  ['the pool grants more', withAcl(`${mia} /pool/family PVEVMAdmin`), true],
])
test('a share replaces only the user’s own other roles on that guest', async () => {
  const acl = withAcl(share, '@family /vms/101 PVEAuditor', `${mia} /vms/102 PVEAuditor`, `${mia} /vms/101 PVEVMAdmin`)
  const calls = await plannedCalls('guest-share', combine(sharing, acl, { input: { level: 'manage' } }))
  expect(calls.filter((call) => call.includes('delete=1'))).toEqual([expect.stringContaining('PVEVMUser')])
})
test('a share that fails halfway still ends, unless the permission was there before', async () => {
  const endOf = async (...acl: string[]) => {
    const timed = combine(sharing, withAcl(`${mia} /vms/102 PVEAuditor`, ...acl), { input: { expire: now + 3600 } })
    const { book, input, plan } = await planIn('guest-share', timed)
    return book.cleanUp?.(input, plan.readings, { state: 'failed', steps: [], endedAt: 0 })
  }
  const id = `${mia} /vms/101 StewardGuestViewer`
  expect(await endOf()).toMatchObject({ runbook: 'permission-remove', input: { id }, at: now + 3600 })
  expect(await endOf(id)).toBeNull()
})

testConfirmation('user-remove', office({ userid: mia }), [['it is removed', {}, mia]])
for (const id of ['api-token-remove', 'api-token-regenerate'] as const)
  testConfirmation(id, office({ id: app }), [['its secret is lost', {}, 'app']])

test.each([
  ['user-create', { userid: 'sam@pve' }, ['/access/groups', '/access/realm/pve']],
  ['user-remove', { userid: mia }, ['/access/groups /access/groups/family', '/access/realm/pve']],
  [
    'user-edit',
    { userid: mia, groups: ['admins'] },
    ['/access/groups /access/groups/family', '/access/groups /access/groups/admins'],
  ],
  ['api-token-remove', { id: app }, ['/access/groups /access/groups/family']],
  ['api-token-remove', { id: `${lena}!full` }, []],
] as const)('%s with %j needs privileges on %j', async (id, input, paths) => {
  const { needs } = (await planIn(id, office(input))).plan
  expect(needs.map(({ path, orOn = [] }) => [path, orOn].flat().join(' '))).toEqual(paths)
})
