import { afterAll, beforeAll, expect, test } from 'vitest'
import { cluster, openWorld, params, pressKey, type RunWorld } from '../../changes/runs/testing/world.ts'
import { guestsOf } from '../steward.ts'

let world: RunWorld
beforeAll(async () => {
  world = await openWorld('single-node')
})
afterAll(() => world.end())

test('a plan that is nested thousands of levels deep is refused as bad input', async () => {
  const response = await world.steward.app.inject({
    method: 'POST',
    url: `/api/clusters/${cluster}/runs/plan`,
    headers: { 'x-steward': 'used', 'content-type': 'application/json', cookie: world.root.cookie() },
    payload: `${'{"runbook":"many","input":{"runs":['.repeat(5000)}${']}}'.repeat(5000)}`,
  })
  expect([response.statusCode, response.json().reason.key]).toEqual([400, 'too-deep'])
})

test('a change that is scheduled eight days ahead is refused with its reason', async () => {
  const [guest] = await guestsOf(world.root, cluster)
  const requested = { runbook: 'guest-notes', input: { vmid: guest?.vmid, notes: 'later', before: '' } }
  const { hash } = await world.plan(requested.runbook, requested.input)
  const from = Math.floor(world.steward.clock.now() / 1000) + 8 * 86_400
  const body = { ...requested, hash, key: pressKey(), planned: { from, until: from + 3600 } }
  expect(await world.root.refusal('startRun', { params, body })).toMatchObject({
    code: 'bad-input',
    reason: { key: 'schedule-too-far' },
  })
})

test.each([
  [{ id: 'x' }, { key: 'field-missing', params: { name: 'reason' } }],
  [
    { id: 'x', reason: '' },
    { key: 'field-missing', params: { name: 'reason' } },
  ],
  [
    { id: 'x', reason: 'x'.repeat(501) },
    { key: 'field-too-long', params: { name: 'reason', max: 500 } },
  ],
  [
    { id: 7, reason: 'x' },
    { key: 'field-invalid', params: { name: 'id' } },
  ],
])('a body that violates its schema is refused with a reason that names the field (%#)', async (body, reason) => {
  const refusal = await world.root.refusal('markFinding', { params, body: body as { id: string; reason: string } })
  expect(refusal).toMatchObject({ code: 'bad-input', reason })
})

test.each([
  ['changes?days=32', { key: 'field-too-large', params: { name: 'days', max: 31 } }],
  ['changes?days=0', { key: 'field-too-small', params: { name: 'days', min: 1 } }],
  ['versions?group=pets', { key: 'field-choice', params: { name: 'group' } }],
  ['pve/pools?colour=red', { key: 'field-unexpected', params: { name: 'colour' } }],
])('the query of %s is refused with a reason that names the parameter', async (path, reason) => {
  expect(JSON.parse((await world.root.get(`/api/clusters/${cluster}/${path}`)).text).reason).toEqual({
    ...reason,
    text: expect.stringContaining(reason.params.name),
  })
})

test('an invalid input of a runbook is refused with a reason that names the field', async () => {
  const body = { runbook: 'guest-power', input: { vmid: 100, action: 'explode' } }
  expect((await world.root.refusal('planRun', { params, body })).reason).toEqual({
    key: 'field-choice',
    params: { name: 'action' },
  })
})

test('a body that is not JSON is refused with a reason', async () => {
  const headers = { 'x-steward': 'used', 'content-type': 'application/json' }
  const response = await world.steward.app.inject({
    method: 'POST',
    url: '/api/session/sign-in',
    headers,
    payload: '{',
  })
  expect(response.json()).toMatchObject({ code: 'bad-input', reason: { key: 'request-malformed' } })
})

test('twenty sign-ins from one address within a minute all succeed', async () => {
  const office = world.steward.browser()
  for (let count = 0; count < 20; count += 1) expect(await office.signIn(cluster)).toMatchObject({ kind: 'signed-in' })
})
