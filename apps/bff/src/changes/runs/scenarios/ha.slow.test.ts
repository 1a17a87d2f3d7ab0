import { afterAll, beforeAll, expect, test } from 'vitest'
import { cluster, openWorld, type RunWorld } from '../testing/world.ts'

let world: RunWorld
beforeAll(async () => {
  world = await openWorld('small-firm')
  await world.run('ha-rule-create', { rule: 'spread', vmids: [100, 101], keep: 'apart' })
  await world.run('ha-rule-create', { rule: 'other', vmids: [100, 102], keep: 'apart' })
})
afterAll(() => world.end())

async function readRules() {
  const { rows } = await world.root.call('listEntries', { params: { cluster, kind: 'ha-rule' }, query: {} })
  return Object.fromEntries(rows.map(({ id, settings }) => [id, settings]))
}
const spread = { type: 'resource-affinity', affinity: 'negative', resources: 'vm:100,vm:101' }
const both = { spread, other: { ...spread, resources: 'vm:100,vm:102' } }

test.each([
  ['ha-remove', { sid: 'vm:100' }],
  ['guest-ha', { vmid: 100, managed: false }],
] as const)('the undo of %s restores the rules of the guest', async (runbook, input) => {
  const { id, steps } = await world.run(runbook, input)
  expect(steps[0]?.title).toMatchObject({ key: 'ha.step-end', params: { id: 'other' } })
  expect(await readRules()).toEqual({})
  await world.root.call('decideRun', { params: { cluster, run: String(id) }, body: { what: 'undo' } })
  expect(await world.settled(id)).toMatchObject({ state: 'undone', problem: null })
  expect(await readRules()).toEqual(both)
})

test('a removed rule can be put back', async () => {
  await world.run('ha-rule-remove', { rule: 'spread' })
  await world.run('settings-put-back', { kind: 'ha-rule', id: 'spread', lines: spread })
  expect(await readRules()).toEqual(both)
})
