import type { RunPlan } from '@steward/contracts'
import { expect, test } from 'vitest'
import { fakeActor, type ActorSetUp } from '../testing/fake-actor.ts'
import { assertMayOverride, overridesIn, withOverrideKeys, withOverrideOffer } from './override.ts'

const soft = { level: 'block', overrideKey: 'ceph:alder' }
const hard = { level: 'block' }
const overridden = { level: 'warning', overrideKey: 'room:alder', overridden: true }
const plan = (checks: object[], more = {}) =>
  ({
    checks,
    blocked: true,
    missing: [],
    confirm: null,
    subject: { kind: 'guest', id: '101' },
    ...more,
  }) as unknown as RunPlan

test('a signed-in administrator may override', async () => {
  await expect(assertMayOverride(fakeActor({}))).resolves.toBeUndefined()
})

test.each<[string, ActorSetUp]>([
  ['a token', { kind: 'token' }],
  ['a user without Sys.Modify', { lacks: 'Sys.Modify' }],
  ['a user who has just lost it', { replies: { accessPermissions: {} } }],
  ['an administrator of nodes only', { permissions: { '/nodes': { 'Sys.Modify': 1 } } }],
])('%s may not override', async (_, setUp) => {
  await expect(assertMayOverride(fakeActor(setUp))).rejects.toMatchObject({ code: 'forbidden' })
})

test('nobody may override while PVE cannot be asked', async () => {
  const actor = fakeActor({})
  Object.assign(actor.cluster, { api: () => ({ call: () => Promise.reject(new Error('no answer')) }) })
  await expect(assertMayOverride(actor)).rejects.toThrow('no answer')
})

test('a run keeps only the overrides that were used', () => {
  expect(overridesIn(plan([soft, { ...overridden, problemKey: 'p1' }]).checks)).toEqual(['room:alder', 'p1'])
})

test.each([
  ['every block has a key', ['room:alder', 'ceph:alder'], plan([soft, overridden, { level: 'ok' }]), []],
  ['one block has none', undefined, plan([soft, hard]), []],
  ['no check blocks', undefined, plan([]), []],
  ['a permission is missing', undefined, plan([soft], { missing: [{}] }), []],
  ['every block of its child runs has a key', ['ceph:alder'], plan([hard]), [plan([soft])]],
  ['other child runs can start', undefined, plan([], { blocked: false }), [plan([soft])]],
])('if %s, a plan offers to override %j', (_, keys, parent, children) => {
  expect(withOverrideKeys(parent, children).mayOverride).toEqual(keys)
})

test.each<[ActorSetUp, boolean]>([
  [{}, true],
  [{ kind: 'token' }, false],
  [{ lacks: 'Sys.Modify' }, false],
])('an actor with %j is offered the override: %s', (setUp, isOffered) => {
  expect('mayOverride' in withOverrideOffer(plan([soft], { mayOverride: ['a'] }), fakeActor(setUp))).toBe(isOffered)
})

test.each([
  ['no override', null, plan([soft])],
  ['its own confirmation', 'yes', plan([], { confirm: 'yes' })],
  ['an override for a guest', 'web', plan([overridden])],
  ['an override for a node', 'alder', plan([overridden], { subject: { kind: 'node', id: 'alder' } })],
  ['an override for a storage', 'nas', plan([overridden], { subject: { kind: 'storage', id: 'nas' } })],
])('a plan with %s asks to type %s', (_, confirm, given) => {
  expect(withOverrideOffer(given, fakeActor({ guest: { name: 'web' } })).confirm).toBe(confirm)
})
