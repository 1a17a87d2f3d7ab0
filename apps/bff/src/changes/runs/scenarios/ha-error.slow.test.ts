import { afterAll, beforeAll, expect, test } from 'vitest'
import { cluster, openWorld, type RunWorld } from '../testing/world.ts'

let world: RunWorld
beforeAll(async () => {
  world = await openWorld('broken-everything')
})
afterAll(() => world.end())

test('a guest that HA cannot start again is reported as soon as HA gives up', async () => {
  const { clock } = world.steward
  const began = clock.now()
  const run = await world.run('ha-clear-error', { vmid: 118, wanted: 'started' })
  expect(run).toMatchObject({ state: 'needs-attention', problem: { key: 'ha-error.again' } })
  // HA needs some seconds for each of the two states.
  expect(clock.now() - began).toBeLessThan(120_000)
})

test('the HA list says why the start failed, and offers its log and the repair', async () => {
  const list = await world.root.call('listEntries', { params: { cluster, kind: 'ha' }, query: {} })
  expect(list).toMatchObject({
    headline: { key: 'ha.head-error' },
    lead: { key: 'ha.failed-because' },
    action: { runbook: 'ha-clear-error', input: { vmid: 118, wanted: 'started' } },
  })
  expect(list.rows.find(({ guests }) => guests.includes(118))?.failedTask).toMatch(/:(qm|vz)start:118:/)
})

test('a start that the error state blocks offers to clear it', async () => {
  const { checks } = await world.plan('guest-repair-start', { vmid: 118 })
  expect(checks.find(({ says }) => says.key === 'check.ha-error')?.instead).toMatchObject({
    runbook: 'ha-clear-error',
    input: { vmid: 118, wanted: 'stopped' },
  })
})
