import type { RunActor } from '@steward/runbooks'
import { expect, test } from 'vitest'
import type { PermissionMap } from '../../pve/permissions/visibility.ts'
import {
  ownerAccessOf,
  canSeeChecks,
  canSeeRun,
  hasPrivilege,
  isAdmin,
  isGuestHidden,
  mayUseSshOn,
  tokenActor,
  toRunActor,
} from './actor.ts'
import { fakeActor, type ActorSetUp } from '../../changes/runs/testing/fake-actor.ts'

const token = (more = {}): RunActor => ({ kind: 'token', scope: 'all', ...more })

test.each([
  ['/vms/101', 'VM.Backup', true],
  ['/vms', 'VM.Backup', true],
  ['/pool/family', 'VM.Backup', true],
  ['/vms/101', 'VM.Allocate', true],
  ['/storage/nas', 'VM.Backup', true],
  ['/storage/nas', 'VM.Allocate', false],
  ['/vms/101', 'VM.Audit', false],
  ['/vms/10', 'VM.Backup', false],
  ['/pool/work', 'VM.Backup', false],
  ['/pool/family', 'VM.Audit', false],
])('a grant on %s of %s meets a need with alternatives: %s', (path, privilege, isMet) => {
  const actor = fakeActor({ permissions: { [path]: { [privilege]: 1 } }, guest: { pool: 'family' } })
  expect(
    hasPrivilege(actor, { path: '/vms/101', privilege: 'VM.Backup', or: 'VM.Allocate', orOn: '/storage/nas' }),
  ).toBe(isMet)
})

test('a permission on all pools does not cover a guest without a pool', () => {
  const actor = fakeActor({ permissions: { '/pool': { 'VM.Backup': 1 } } })
  expect(hasPrivilege(actor, { path: '/vms/101', privilege: 'VM.Backup' })).toBe(false)
})

test('only Sys.Modify on / makes an administrator', () => {
  expect(isAdmin(fakeActor({}))).toBe(true)
  expect(isAdmin(fakeActor({ lacks: 'Sys.Modify' }))).toBe(false)
  expect(isAdmin(fakeActor({ permissions: { '/nodes': { 'Sys.Modify': 1 } } }))).toBe(false)
  expect(isAdmin({ ...fakeActor({}), user: 'unknown@pve' })).toBe(false)
})

test.each<[string, RunActor, boolean]>([
  ['root@pam', { kind: 'user' }, true],
  ['root@pve', { kind: 'user' }, false],
  ['lena@pam', { kind: 'user' }, false],
  ['root@pam!job', token({ sshNodes: ['alder'] }), false],
  ['root@pam!job', token({ owner: 'root@pam' }), false],
  ['root@pam!job', token({ owner: 'root@pam', sshNodes: ['beech'] }), false],
  ['root@pam!job', token({ owner: 'root@pam!script', sshNodes: ['alder'] }), false],
  ['root@pam!job', token({ owner: 'root@pam', sshNodes: ['alder'] }), true],
])('%s as %j may use SSH on alder: %s', (user, actor, may) => {
  expect(mayUseSshOn({ user, actor }, 'alder')).toBe(may)
})

test('a token is stored with its limits and without its secret, and is valid in one cluster', () => {
  const limits = { scope: 'power', owner: 'lena@pve', sshNodes: ['alder'] } as const
  const actor = tokenActor({ ...fakeActor({}), ...limits, token: 'secret' })
  expect(toRunActor(actor)).toEqual({ kind: 'token', ...limits })
  expect(() => actor.elsewhere('office')).toThrow('valid in one cluster')
})

const guest = { kind: 'guest', id: '101' }
const ofNode = { subject: { kind: 'node', id: 'alder' } }
const auditsNode: PermissionMap = { '/nodes/alder': { 'Sys.Audit': 1 } }

test.each<[string, boolean, ActorSetUp & { record?: object; plan?: object; seesAll?: boolean }]>([
  ['the user sees its guest', true, {}],
  ['the guest is hidden', false, { seesGuest: false }],
  ['the user started it', true, { seesGuest: false, user: 'lena@pve' }],
  ['a token acts for the user', true, { seesGuest: false, record: { actor: token({ owner: 'mia@pve' }) } }],
  ['the user only has Sys.Modify', false, { seesGuest: false, permissions: { '/': { 'Sys.Modify': 1 } } }],
  [
    'the user administers and sees all guests',
    true,
    { seesGuest: false, permissions: { '/': { 'Sys.Modify': 1, 'VM.Audit': 1 } } },
  ],
  ['it is a rebuild', false, { plan: ofNode, permissions: auditsNode, record: { runbook: 'node-rebuild' } }],
  [
    'the user’s own readings may lack guests of its node',
    false,
    { plan: ofNode, permissions: auditsNode, hasReadingToken: false },
  ],
  ['it was about a former guest', false, { record: { id: 5 } }],
  ['it was about a former guest, and the user sees everything', true, { record: { id: 5 }, seesAll: true }],
  [
    'it was about a former guest, and the user only has their own readings',
    false,
    { record: { id: 5 }, seesAll: true, hasReadingToken: false },
  ],
  ['it also changes an unknown guest', false, { plan: { holds: [guest, { ...guest, id: '102' }] } }],
  ['it also changes another cluster', false, { plan: { holds: [guest, { ...guest, cluster: 'office' }] } }],
  ['the user audits its node', true, { plan: ofNode, permissions: auditsNode }],
  ['the user does not audit its node', false, { plan: ofNode }],
  ['its node has a hidden guest', false, { plan: ofNode, permissions: auditsNode, seesGuest: false }],
  ['it is about a storage', false, { plan: { subject: { kind: 'storage', id: 'alder' } }, permissions: auditsNode }],
])('if %s, a run is visible: %s', (_, isVisible, { record, plan, seesAll, ...setUp }) => {
  const viewer = fakeActor({ user: 'mia@pve', permissions: {}, ...setUp })
  Object.assign(viewer.clusterView, { originOf: () => ({ lastRun: 5 }) })
  Object.assign(viewer.clusterView.view.access, { seesAll })
  const run = {
    record: { id: 6, user: 'lena@pve', actor: { kind: 'user' }, ...record },
    plan: { subject: guest, ...plan },
  }
  expect(canSeeRun(viewer, run as never)).toBe(isVisible)
})

test('a guest is hidden only if it exists and the user may not see it', () => {
  expect(isGuestHidden(fakeActor({ seesGuest: false }), '101')).toBe(true)
  expect(isGuestHidden(fakeActor({ seesGuest: false }), '102')).toBe(false)
  expect(isGuestHidden(fakeActor({}), '101')).toBe(false)
})

test('a run of a node is hidden if one of several guests is', () => {
  const viewer = fakeActor({ permissions: auditsNode })
  const guests = new Map([
    ['101', {}],
    ['102', {}],
  ])
  Object.assign(viewer.clusterView.poller, { clusterState: () => ({ guests }) })
  Object.assign(viewer.clusterView, {
    originOf: (vmid: string) => ({ lastRun: vmid === '102' ? 6 : 0 }),
  })
  const run = (id: number) => ({ record: { id, user: 'lena@pve', actor: { kind: 'user' } }, plan: ofNode }) as never
  expect([canSeeRun(viewer, run(6)), canSeeRun(viewer, run(7))]).toEqual([false, true])
})

const auditor = { 'Sys.Audit': 1, 'VM.Audit': 1 }
test.each<[PermissionMap, string[], boolean]>([
  [{ '/': auditor }, [], true],
  [{ '/': auditor }, ['storage/alder/nas'], true],
  [{ '/': auditor }, ['guest/101'], false],
  [{ '/': auditor }, ['guest/999'], true],
  [{ '/': { ...auditor, 'VM.Audit': 0 } }, [], false],
  [{ '/': auditor, '/vms/101': { 'VM.Console': 1 } }, [], false],
  [{ '/': { 'VM.Audit': 1 } }, [], false],
])('with %j and %j denied, the checks of another user’s run are shown: %s', (permissions, denied, isShown) => {
  const viewer = fakeActor({ user: 'mia@pve', permissions })
  Object.assign(viewer.cluster.userAccess.get('mia@pve') ?? {}, { denied })
  expect(canSeeChecks(viewer, { user: 'lena@pve', actor: { kind: 'user' } } as never)).toBe(isShown)
})

test.each([
  [{ owner: 'root@pam' }, 'all'],
  [{ owner: 'lena@pve' }, 'lena'],
  [{ owner: 'unknown@pve' }, undefined],
  [{ owner: 'root@pam', scope: 'power' }, undefined],
  [{}, undefined],
])('a token with %j has the view %s of its owner', (limits, key) => {
  const cluster = { userAccess: new Map([['lena@pve', { access: { key: 'lena' } }]]) }
  expect(ownerAccessOf({ ...token(limits), cluster } as never)?.key).toBe(key)
})
