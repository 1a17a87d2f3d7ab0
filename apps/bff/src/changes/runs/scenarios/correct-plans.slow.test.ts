import { en } from '@steward/runbooks/messages/en'
import { afterEach, expect, test } from 'vitest'
import { callAsRoot, eventually, guestsOf, type TestBrowser } from '../../../testing/steward.ts'
import { cluster, openWorld, params, type RunWorld } from '../testing/world.ts'

/** Plans and offers are correct, also for users from whom PVE hides some objects. */
let world: RunWorld
afterEach(() => world.end())

/** A user with all permissions on one guest and none elsewhere. */
async function ownerOf(vmid: number): Promise<TestBrowser> {
  const args = { path: `/vms/${vmid}`, users: 'nobody@pve', roles: 'PVEVMAdmin' }
  await callAsRoot(world.simulator, { method: 'PUT', path: '/access/acl', args })
  const owner = world.steward.browser()
  await owner.signIn(cluster, 'nobody@pve')
  return owner
}
async function running() {
  const guests = await guestsOf(world.root, cluster)
  const guest = guests.find(({ kind, state, lock, ha }) => kind === 'qemu' && state === 'running' && !lock && !ha)
  return guest ?? expect.fail('no guest runs')
}

test("without permission to see others' tasks, the user learns that this is why a lock is not proven to be left over", async () => {
  world = await openWorld('stale-locks')
  const { checks, blocked } = await world.plan('guest-clear-lock', { vmid: 101 }, await ownerOf(101))
  expect(blocked).toBe(true)
  const keys = checks.map(({ says }) => says.key)
  expect(keys).toContain('lock.unseen-others-tasks')
  for (const key of keys) expect(Object.keys(en.runs), key).toContain(key)
})

test('a hidden storage is not described', async () => {
  world = await openWorld('home-lab')
  const { vmid, node } = await running()
  const storages = (await world.root.call('listStorages', { params })).rows
  const { storage } =
    storages.find((candidate) => candidate.node === node && candidate.content.includes('backup')) ?? expect.fail()
  const wanted = { vmid, storage }
  const keysOf = async (browser?: TestBrowser) =>
    (await world.plan('guest-backup', wanted, browser)).checks.map(({ says }) => says.key)
  expect(await keysOf()).toContain('backup.storage')
  expect(await keysOf(await ownerOf(vmid))).not.toContain('backup.storage')
})

test('a restart is offered only where a change waits for one', async () => {
  world = await openWorld('home-lab')
  const { vmid } = await running()
  const restart = expect.objectContaining({ runbook: 'guest-power', input: { vmid, action: 'reboot' } })
  expect((await world.run('guest-config', { vmid, set: { description: 'a note' } })).next).toEqual([])
  expect((await world.run('guest-config', { vmid, set: { memory: '3072' } })).next).toEqual([restart])
})

test('ending a clone does not offer to delete anything, because PVE has removed the incomplete guest', async () => {
  world = await openWorld('home-lab', 1)
  const { rows } = await world.root.call('listGuests', { params })
  const off = rows.find(({ kind, state, lock }) => kind === 'qemu' && state === 'stopped' && !lock) ?? expect.fail()
  const path = `/nodes/${off.node}/qemu/${off.vmid}/clone`
  await callAsRoot(world.simulator, { method: 'POST', path, args: { newid: 910, full: 1 } })
  const upid = await eventually(async () => {
    const tasks = (await world.root.call('listTasks', { params })).rows
    return tasks.find(({ type, state }) => type === 'qmclone' && state === 'running')?.id
  }, 'the clone')
  await eventually(async () => (await guestsOf(world.root, cluster)).some(({ vmid }) => vmid === 910), 'the new guest')
  const { confirm } = await world.plan('guest-end-task', { vmid: 910, upid })
  const run = await world.run('guest-end-task', { vmid: 910, upid }, { confirm })
  expect(run).toMatchObject({ state: 'succeeded', next: [] })
  expect(run.steps.map(({ problem }) => problem)).toEqual([null, null])
  await eventually(async () => (await guestsOf(world.root, cluster)).every(({ vmid }) => vmid !== 910), 'it to be gone')
})
