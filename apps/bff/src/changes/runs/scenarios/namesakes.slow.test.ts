import { afterAll, beforeAll, expect, test } from 'vitest'
import { eventually, guestsOf } from '../../../testing/steward.ts'
import { cluster, openWorld, type RunWorld } from '../testing/world.ts'

let world: RunWorld
beforeAll(async () => {
  world = await openWorld('healthy', 100)
})
afterAll(() => world.end())

const nameIn = (title: { params?: Readonly<Record<string, unknown>> }) => title.params?.['name']

test("a change without undo also shows the guest's number if another guest has the same name", async () => {
  const [first, other, third] = (await guestsOf(world.root, cluster)).filter(({ kind }) => kind === 'qemu')
  if (!first || !other || !third) throw new Error('too few guests')
  for (const { vmid } of [first, other]) await world.simulator.event('guest-set', { vmid, config: { name: 'twin' } })
  await eventually(async () => {
    world.steward.clock.jump(5)
    return (await guestsOf(world.root, cluster)).filter(({ name }) => name === 'twin').length === 2
  }, 'both to be called the same')
  const twin = `twin (${first.vmid})`
  const goal: [string, Record<string, unknown>][] = [
    ['guest-delete', {}],
    ['guest-restore', { archive: 'nas:backup/none', from: first.node, over: true }],
    ['guest-rollback', { name: 'before' }],
    ['guest-power', { action: 'stop' }],
    ['guest-rescue', { after: 'off' }],
  ]
  for (const [runbook, more] of goal) {
    const plan = await world.plan(runbook, { vmid: first.vmid, ...more })
    expect(nameIn(plan.title), runbook).toBe(twin)
    if (plan.confirm !== null) expect(plan.confirm, runbook).toBe(twin)
  }
  const many = { runs: [first, third].map(({ vmid }) => ({ runbook: 'guest-power', input: { vmid, action: 'stop' } })) }
  expect((await world.plan('many', many)).steps.map(({ title }) => nameIn(title))).toEqual([twin, third.name])
  // The name is enough for the confirmation if it is unique; the title always has the number.
  expect(await world.plan('guest-delete', { vmid: third.vmid })).toMatchObject({
    title: { params: { name: `${third.name} (${third.vmid})` } },
    confirm: third.name,
  })
  await world.simulator.event('guest-power-off-inside', { vmid: first.vmid })
  await eventually(async () => !(await world.plan('guest-delete', { vmid: first.vmid })).blocked, 'it to be off')
  await expect(world.start('guest-delete', { vmid: first.vmid }, { confirm: 'twin' })).rejects.toThrow(twin)
  expect((await world.run('guest-delete', { vmid: first.vmid }, { confirm: twin })).state).toBe('succeeded')
})
