import type { ObjectHistory } from '@steward/contracts'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { cluster, openWorld, params, type RunWorld } from '../../changes/runs/testing/world.ts'
import { callAsRoot, eventually } from '../../testing/steward.ts'
import { passTime } from '../../testing/time.ts'

let world: RunWorld
beforeAll(async () => {
  world = await openWorld('home-lab')
})
afterAll(() => world.end())

const past = (id: string, kind: 'guest' | 'node' | 'storage' = 'guest') =>
  world.root.call('readHistory', { params: { cluster, kind }, query: { id, days: 30 } })
const changes = () => world.root.call('listEvents', { params, query: { days: 1 } })
const until = (what: string, id: string, fits: (found: ObjectHistory) => boolean) =>
  eventually(async () => {
    // PVE is read every ten seconds.
    await passTime(world, 2)
    const found = await past(id)
    return found && fits(found) ? found : null
  }, what)

test('records a guest that is stopped and one that is removed', async () => {
  await until('the first state', '110', ({ states }) => states.length > 0)
  // Objects from the first minutes do not count as new.
  expect(await changes()).toMatchObject({ changes: [] })
  await callAsRoot(world.simulator, { method: 'POST', path: '/nodes/birch/qemu/110/status/stop' })
  const stopped = await until('the stop', '110', ({ states }) => states[0]?.state === 'stopped')
  expect(stopped).toMatchObject({ name: 'minecraft', goneAt: null, availability: { stops: 1 } })
  expect((await changes()).changes).toMatchObject([
    { kind: 'guest', id: '110', name: 'minecraft', what: 'state', from: 'running', to: 'stopped' },
  ])

  await callAsRoot(world.simulator, { method: 'DELETE', path: '/nodes/birch/qemu/110' })
  const gone = await eventually(async () => {
    await passTime(world, 30)
    const found = await past('110')
    return found?.goneAt ? found : null
  }, 'the guest to be gone')
  expect(gone.name).toBe('minecraft')
  expect((await changes()).changes).toMatchObject([{ id: '110', what: 'gone' }])
})

test('the history is kept across a restart', async () => {
  const before = await past('101')
  await world.restart(world.steward.clock)
  await world.root.signIn(cluster)
  const after = await until('the same guest', '101', ({ states }) => states.length > 0)
  expect(after.since).toBe(before?.since)
  expect(after.states.at(-1)).toEqual(before?.states.at(-1))
  expect((await past('110'))?.goneAt).not.toBeNull()
})

test('records how full storages and file systems are, and the temperature of disks', async () => {
  const storage = await eventually(() => past('alder/nas', 'storage'), 'the storage')
  expect(storage.series).toMatchObject([
    { unit: 'used', name: '', values: expect.arrayContaining([expect.any(Number)]) },
  ])
  const container = await until('the container’s disk', '102', ({ series }) => series.length > 0)
  expect(container.series).toMatchObject([{ unit: 'used', name: '/' }])
  const node = await eventually(async () => {
    await passTime(world, 30)
    const found = await past('alder', 'node')
    return found && found.series.length > 0 ? found : null
  }, 'the disks of a node')
  expect(node.series).toContainEqual(
    expect.objectContaining({ unit: 'celsius', name: expect.stringContaining('Samsung') }),
  )
})

test('a user who may see one guest sees its history, but no names of others', async () => {
  const other = world.steward.browser()
  await other.signIn(cluster, 'mia@pve')
  const ask = (id: string) =>
    other.refusal('readHistory', { params: { cluster, kind: 'guest' }, query: { id, days: 30 } })
  expect(await ask('105')).toMatchObject({ status: 404 })
  expect(await ask('110')).toMatchObject({ status: 404 })
  const seen = await other.call('listEvents', { params, query: { days: 1 } })
  expect(seen).toMatchObject({ changes: [], problems: null, storages: [] })
})

test('the past usage of a migrated guest stays with its former node, and only visible guests are listed', async () => {
  const usage = (node: string, browser = world.root) =>
    browser.call('readGuestUsage', { params: { cluster, node }, query: { span: 'week' } })
  const firstOf = async (node: string) => (await usage(node)).guests.find(({ id }) => id === '105')?.memory[1]
  await callAsRoot(world.simulator, {
    method: 'POST',
    path: '/nodes/cedar/qemu/105/migrate',
    args: { target: 'alder', online: 1 },
  })
  await until('the migration', '105', ({ states }) => states[0]?.node === 'alder' && states[0].state === 'running')
  expect(await firstOf('cedar')).toBeGreaterThan(2 ** 30)
  expect(await firstOf('alder')).toBeNull()

  const other = world.steward.browser()
  await other.signIn(cluster, 'mia@pve')
  expect(await usage('cedar', other)).toEqual({ times: [], guests: [], unread: 0, seesAll: false })
})
