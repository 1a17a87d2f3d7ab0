import { afterEach, beforeEach, expect, test } from 'vitest'
import { expectEventually } from '../../../testing/expect-eventually.ts'
import { callAsRoot, passTime } from '../../../testing/steward.ts'
import { cluster, openWorldOf, type RunWorld } from '../testing/world.ts'

let world: RunWorld
beforeEach(async () => {
  world = await openWorldOf({
    nodes: [{ name: 'pve' }],
    storages: [{ id: 'local-lvm', type: 'lvmthin', content: 'images,rootdir', total: 2 ** 40, used: 0 }],
    guests: [101, 102].map((vmid) => ({
      vmid,
      name: `web${vmid}`,
      node: 'pve',
      run: 'stopped',
      config: { memory: '192' },
    })),
  })
  world.steward.scan()
})
afterEach(() => world.end())

async function schedule(runbook: string, input: object) {
  const now = Math.floor(world.steward.clock.now() / 1000)
  const { confirm } = await world.plan(runbook, input)
  const planned = { from: now + 1800, until: now + 7200 }
  return (await world.start(runbook, input, { planned, ...(confirm && { confirm }) })).id
}
const forBoth = (runbook: string, more: object = {}) => ({
  runs: [101, 102].map((vmid) => ({ runbook, input: { vmid, ...more } })),
})
const startNow = (id: number) =>
  world.root.call('decideRun', { params: { cluster, run: String(id) }, body: { what: 'start-now' } })
const edit = (vmid: number, args: Record<string, string>) =>
  callAsRoot(world.simulator, { method: 'PUT', path: `/nodes/pve/qemu/${vmid}/config`, args })
const configs = async () =>
  (await world.simulator.ask<{ guests: { vmid: number; config: object }[] }>('/world')).guests
    .toSorted((a, b) => a.vmid - b.vmid)
    .map(({ config }) => config)

async function replaceGuest({ isNoticed = true } = {}) {
  await callAsRoot(world.simulator, { method: 'DELETE', path: '/nodes/pve/qemu/101', args: {} })
  await world.simulator.advance(60)
  const args = { vmid: 101, name: 'payroll', scsi0: 'local-lvm:8' }
  await callAsRoot(world.simulator, { method: 'POST', path: '/nodes/pve/qemu', args })
  await world.simulator.advance(60)
  if (isNoticed) await passTime(world, 30)
}

test.each([
  ['deletion', 'guest-delete', { vmid: 101 }],
  ['start', 'guest-power', { vmid: 101, action: 'start' }],
  ['batch of deletions', 'many', forBoth('guest-delete')],
  ['batch of edits', 'many', forBoth('guest-cpu-limit', { limit: '1' })],
])('a scheduled %s leaves a new guest with the same VMID alone', async (_, runbook, input) => {
  const id = await schedule(runbook, input)
  await replaceGuest()
  const before = await configs()
  world.steward.clock.jump(1900)
  expect(await world.settled(id)).toMatchObject({
    state: 'needs-attention',
    problem: { key: expect.stringMatching(/^planned\.(guest-replaced|confirm-again)$/) },
    may: { startNow: false, keepTime: false, giveUp: true },
  })
  expect(await configs()).toEqual(before)
})

test('a scheduled start leaves a new guest alone that no poll has seen yet', async () => {
  const id = await schedule('guest-power', { vmid: 101, action: 'start' })
  await replaceGuest({ isNoticed: false })
  world.steward.clock.jump(1900)
  expect(await world.settled(id)).toMatchObject({ problem: { key: 'planned.guest-replaced' } })
})

test('"Start now" still compares the plan with the confirmed one', async () => {
  const id = await schedule('guest-delete', { vmid: 101 })
  await replaceGuest()
  await startNow(id)
  expect(await world.settled(id)).toMatchObject({ state: 'needs-attention', may: { startNow: false } })
  expect(await configs()).toMatchObject([{ name: 'payroll' }, { name: 'web102' }])
})

test('a batch stops for each edited setting, and "Start now" accepts only the one that was shown', async () => {
  const id = await schedule('many', forBoth('guest-config', { set: { memory: '160' } }))
  await edit(101, { memory: '512' })
  await edit(102, { memory: '768' })
  world.steward.clock.jump(1900)
  for (const now of ['512', '768']) {
    await expectEventually(() => world.read(id)).toMatchObject({
      problem: { key: 'planned.setting-differs', params: { now } },
    })
    await startNow(id)
  }
  await expectEventually(() => world.read(id)).toMatchObject({ state: 'succeeded' })
})

test('a batch starts after an edit of another setting', async () => {
  const id = await schedule('many', forBoth('guest-config', { set: { memory: '160' } }))
  await edit(101, { cores: '3' })
  world.steward.clock.jump(1900)
  expect(await world.settled(id)).toMatchObject({ state: 'succeeded' })
})
