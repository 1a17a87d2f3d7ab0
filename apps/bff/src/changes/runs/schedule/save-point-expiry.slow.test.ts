import { afterEach, expect, test } from 'vitest'
import { eventually, guestsOf } from '../../../testing/steward.ts'
import { thin } from '../scenarios/safety/testing.ts'
import { cluster, openWorldOf, params, type RunWorld } from '../testing/world.ts'

let world: RunWorld
/** Each hour that passes makes Steward read everything again, so the worlds are small. */
async function open(nodes = ['pve1']) {
  const guests = [101, 102, 105].map((vmid, at) => ({
    vmid,
    node: nodes[at] ?? nodes[0],
    config: { scsi0: `local-lvm:vm-${vmid}-disk-0,size=8G` },
  }))
  const members = { ...(nodes.length > 1 && { cluster: { name: 'lab' } }), nodes: nodes.map((name) => ({ name })) }
  world = await openWorldOf({ ...members, storages: [thin], guests })
}
afterEach(() => world.end())

const hour = 3600
const snapshotsOf = async (vmid: number) =>
  (await world.simulator.ask<{ guests: { vmid: number; snapshots: string[] }[] }>('/world')).guests.find(
    (guest) => guest.vmid === vmid,
  )?.snapshots

async function save(vmids: readonly number[]) {
  const { input } = await world.plan('save-point', { label: 'before the new router', vmids, keepDays: 1 })
  return { ...(await world.start('save-point', input)), name: (input as { name: string }).name }
}

const removalsAfter = async (id: number) =>
  (await world.root.call('listRuns', { params })).filter(({ follows }) => follows === id)
const removalAfter = (id: number) =>
  eventually(
    async () => (await removalsAfter(id)).find(({ pausedFor }) => pausedFor === 'time'),
    'the removal to be scheduled',
  )

/** Tickets are renewed meanwhile, as they are each minute. */
async function pass(hours: number) {
  for (let left = hours; left > 0; left -= 1) {
    await world.simulator.advance(hour)
    world.steward.clock.jump(hour)
    await world.steward.keepAlive()
  }
}

test('a save point is removed at its time, with its user signed out, and other snapshots stay', async () => {
  await open()
  const { id, name, plan } = await save([101, 105])
  expect(plan.checks.map((check) => check.id)).toContain('expires')
  await world.settled(id)
  await world.run('guest-snapshot', { vmid: 101, name: 'of-a-person' })
  const removal = await removalAfter(id)
  expect(removal).toMatchObject({ runbook: 'save-point-remove', user: 'root@pam' })
  await world.root.call('signOut', {})
  await pass(23)
  expect(await snapshotsOf(105)).toEqual([name])
  await pass(1)
  await eventually(async () => {
    world.steward.clock.jump(5)
    return (await snapshotsOf(105))?.length === 0 && (await snapshotsOf(101))?.length === 1
  }, 'the snapshots to be removed')
  expect(await snapshotsOf(101)).toEqual(['of-a-person'])
  await world.root.signIn(cluster)
  expect(await world.settled(removal.id)).toMatchObject({ state: 'succeeded' })
})

test('it waits for a guest that is locked at that time', async () => {
  await open()
  const { id, name } = await save([101, 105])
  await world.settled(id)
  const removal = await removalAfter(id)
  await world.simulator.event('guest-set', { vmid: 105, config: { lock: 'backup' } })
  await pass(24)
  await world.root.signIn(cluster)
  await eventually(async () => {
    world.steward.clock.jump(5)
    return (await world.read(removal.id)).pausedFor === 'busy'
  }, 'the removal to wait')
  expect(await snapshotsOf(101)).toEqual([name])
  await pass(6)
  await world.root.signIn(cluster)
  const ended = await world.settled(removal.id)
  expect(ended.checks).toContainEqual(expect.objectContaining({ id: '105/lock', level: 'warning' }))
  expect([await snapshotsOf(101), await snapshotsOf(105)]).toEqual([[], [name]])
})

test('a node that is off does not keep the snapshots on the others', async () => {
  await open(['pve1', 'pve2', 'pve3'])
  const { id, name } = await save([101, 105])
  await world.settled(id)
  const removal = await removalAfter(id)
  const node = (await guestsOf(world.root, cluster)).find(({ vmid }) => vmid === 105)?.node
  await world.simulator.event('node-power-off', { node })
  await pass(31)
  await world.root.signIn(cluster)
  await eventually(async () => {
    world.steward.clock.jump(5)
    return (await snapshotsOf(101))?.length === 0
  }, 'the snapshot on the other node to be removed')
  const ended = await world.settled(removal.id)
  expect(ended.checks).toContainEqual(expect.objectContaining({ id: '105/node', level: 'warning' }))
  expect(ended.title).toMatchObject({ key: 'savepoint.title-remove-some', params: { some: 1, all: 2 } })
  expect(await snapshotsOf(105)).toEqual([name])
})

test('a removal by hand ends the scheduled one, and cancelling that keeps the save point', async () => {
  await open()
  const first = await save([101])
  await world.settled(first.id)
  const scheduled = await removalAfter(first.id)
  await world.run('save-point-remove', { name: first.name, vmids: [101] })
  expect(await world.settled(scheduled.id)).toMatchObject({ state: 'cancelled' })

  const second = await save([105])
  await world.settled(second.id)
  const { id } = await removalAfter(second.id)
  await world.root.call('decideRun', { params: { cluster, run: String(id) }, body: { what: 'cancel' } })
  await pass(25)
  await world.root.signIn(cluster)
  expect(await removalsAfter(second.id)).toMatchObject([{ id, state: 'cancelled' }])
  expect(await snapshotsOf(105)).toEqual([second.name])
})

test('the removal is scheduled once, although Steward ends during the save point and after it', async () => {
  await open()
  const { id } = await save([101, 105])
  await world.restart()
  await world.root.signIn(cluster)
  await world.settled(id)
  const removal = await removalAfter(id)
  await world.restart()
  await world.root.signIn(cluster)
  await world.run('guest-snapshot', { vmid: 102, name: 'meanwhile' })
  expect(await removalsAfter(id)).toMatchObject([{ id: removal.id, pausedFor: 'time' }])
})
