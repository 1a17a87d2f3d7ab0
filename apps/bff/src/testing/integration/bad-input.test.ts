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
  const wanted = { runbook: 'guest-notes', input: { vmid: guest?.vmid, notes: 'later', before: '' } }
  const { hash } = await world.plan(wanted.runbook, wanted.input)
  const from = Math.floor(world.steward.clock.now() / 1000) + 8 * 86_400
  const body = { ...wanted, hash, key: pressKey(), planned: { from, until: from + 3600 } }
  expect(await world.root.refusal('startRun', { params, body })).toMatchObject({
    code: 'bad-input',
    reason: { key: 'schedule-too-far' },
  })
})

test('twenty sign-ins from one address within a minute all succeed', async () => {
  const office = world.steward.browser()
  for (let count = 0; count < 20; count += 1) expect(await office.signIn(cluster)).toMatchObject({ kind: 'signed-in' })
})
