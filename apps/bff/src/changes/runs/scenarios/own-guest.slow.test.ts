import os from 'node:os'
import type { RunPlan } from '@steward/contracts'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { callAsRoot, eventually, guestsOf } from '../../../testing/steward.ts'
import { cluster, openWorld, type RunWorld } from '../testing/world.ts'

const mac = 'bc:24:11:5e:1f:01'
const [vmid, other] = [900, 901]
let world: RunWorld

async function post(path: string, args: Record<string, string | number> = {}) {
  await callAsRoot(world.simulator, { method: 'POST', path: `/nodes/attic${path}`, args })
  await world.simulator.advance(60)
}
const ownGuests = async () => (await guestsOf(world.root, cluster)).filter(({ runsSteward }) => runsSteward)
const ownChecks = ({ checks }: RunPlan) => checks.filter(({ says }) => says.key.startsWith('check.self'))

beforeAll(async () => {
  const card = {
    mac,
    internal: false,
    address: '192.0.2.9',
    netmask: '255.255.255.0',
    family: 'IPv4',
    cidr: null,
  } as const
  vi.spyOn(os, 'networkInterfaces').mockReturnValue({ eth0: [card] })
  world = await openWorld('single-node')
  world.steward.scan()
  await post('/qemu', { vmid, name: 'steward', net0: `virtio=${mac.toUpperCase()},bridge=vmbr0`, memory: 512 })
  await post('/qemu', { vmid: other, name: 'other', memory: 512 })
  await post(`/qemu/${vmid}/snapshot`, { snapname: 'before' })
  await post('/vzdump', { vmid, storage: 'local' })
  for (const id of [vmid, other]) await post(`/qemu/${id}/status/start`)
  await eventually(async () => {
    world.steward.clock.jump(3)
    return (await ownGuests()).length > 0
  }, 'Steward to find its guest')
})
afterAll(async () => {
  vi.restoreAllMocks()
  await world.end()
})

test('the list marks the guest that has the network card of this machine', async () => {
  expect(await ownGuests()).toMatchObject([{ vmid }])
})

test('replacing it with a backup is refused, with the commands for a shell', async () => {
  const { rows } = await world.root.call('listBackups', { params: { cluster, vmid: String(vmid) } })
  const plan = await world.plan('guest-restore', { vmid, archive: rows[0]?.volid, from: 'attic', over: true })
  expect(plan).toMatchObject({ blocked: true, steps: [] })
  expect(ownChecks(plan)).toMatchObject([
    { level: 'block', command: expect.stringMatching(/^qm shutdown 900 && qmrestore .+ && qm start 900$/) },
  ])
})

test('it is not shut down to prepare another change', async () => {
  const plan = await world.plan('prepared-change', { first: 'shutdown', runbook: 'guest-delete', input: { vmid } })
  expect(plan.blocked).toBe(true)
  expect(ownChecks(plan)).toMatchObject([{ level: 'block', command: 'qm shutdown 900' }, { level: 'block' }])
})

test('a batch of shutdowns leaves it out, and a batch of reboots does not', async () => {
  const planBatch = (action: string) =>
    world.plan('many', { runs: [vmid, other].map((id) => ({ runbook: 'guest-power', input: { vmid: id, action } })) })
  const shutdown = await planBatch('shutdown')
  expect(shutdown.steps.map(({ id }) => id)).toEqual([String(other)])
  expect(ownChecks(shutdown)).toMatchObject([{ command: 'qm shutdown 900' }])
  expect((await planBatch('reboot')).steps).toHaveLength(2)
})

test('the save point that a plan offers first leaves it out', async () => {
  const guests = { [vmid]: { onboot: true }, [other]: { onboot: true } }
  expect(await world.plan('guests-wanted', { guests })).toMatchObject({ blocked: false, saves: [other] })
})

test('a rollback says that Steward’s own data goes back too', async () => {
  const plan = await world.plan('guest-rollback', { vmid, name: 'before', start: true })
  expect(plan.blocked).toBe(false)
  expect(ownChecks(plan)).toMatchObject([
    { says: { key: 'check.self-rollback', params: { moment: expect.stringMatching(/UTC$/) } } },
  ])
})

test('a shutdown says how to get back, and is done when Steward runs again', async () => {
  const { id, plan } = await world.start('guest-power', { vmid, action: 'shutdown' })
  expect(ownChecks(plan)).toMatchObject([{ level: 'warning', says: { params: { command: 'qm start 900' } } }])
  await eventually(async () => (await world.read(id)).steps[0]?.upid, 'the task')
  const { clock } = world.steward
  await world.steward.end(true)
  await world.simulator.advance(120)
  await post(`/qemu/${vmid}/status/start`)
  clock.jump(600)
  await world.restart(clock)
  await world.root.signIn(cluster)
  expect((await world.read(id)).endedAt).toBeNull()
  expect(await world.settled(id)).toMatchObject({ state: 'succeeded' })
})
