import { afterAll, beforeAll, expect, test } from 'vitest'
import { openWorld, params, pressKey, type RunWorld } from '../testing/world.ts'

let world: RunWorld
beforeAll(async () => {
  world = await openWorld('healthy', 100)
})
afterAll(() => world.end())

test('a guest that was changed after its removal was planned is kept, and the new plan is shown', async () => {
  const wanted = { runbook: 'guest-delete', input: { vmid: 105 } }
  expect(await world.run('guest-power', { vmid: 105, action: 'stop' })).toMatchObject({ state: 'succeeded' })
  const plan = await world.plan(wanted.runbook, wanted.input)
  expect(plan.blocked).toBe(false)
  const confirmed = (hash: string) => ({ ...wanted, hash, key: pressKey(), confirm: plan.confirm ?? '' })
  await world.simulator.event('guest-set', { vmid: 105, config: { description: 'payroll, keep' } })
  const refused = await world.root.refusal('startRun', { params, body: confirmed(plan.hash) })
  expect(refused.code).toBe('run-plan-changed')
  const again = await world.plan(wanted.runbook, wanted.input)
  const { id } = await world.root.call('startRun', { params, body: confirmed(again.hash) })
  expect(await world.settled(id)).toMatchObject({ state: 'succeeded' })
})
