import type { RunReply } from '@steward/contracts'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { expectEventually } from '../../../testing/expect-eventually.ts'
import { eventually } from '../../../testing/steward.ts'
import { openWorld, params, type RunWorld } from '../testing/world.ts'

let world: RunWorld
beforeAll(async () => {
  world = await openWorld('home-lab')
})
afterAll(() => world.end())

const key = 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ0wqW3H8v0m5wq7lqv9m6d2sJq8yTtYd0m1rjv2yQx9 lena@laptop'
const states = ({ result }: RunReply) => result.created.map(({ state }) => state)
const finish = ({ id, result }: RunReply) =>
  world.run(result.remainder?.runbook ?? '', result.remainder?.input, { continues: id })
const guestOf = (run: RunReply, vmid: number) => ({ params: { ...params, run: String(run.id), vmid: String(vmid) } })

test('the remainder of clones keeps their password, and its result includes the earlier ones', async () => {
  for (const vmid of [301, 302]) await world.simulator.event('cfs-lock-take', { lock: `storage-nas/${vmid}` })
  const input = { vmid: 900, name: 'web', count: 3, first: 300, password: 'correct horse', start: false }
  const first = await world.run('guest-clones', input)
  expect(states(first)).toEqual(['created', 'not-created', 'not-created'])
  expect(first.result.unfinished).toMatchObject(
    ['web-2', 'web-3'].map((name) => ({ name, problem: { params: { cause: 'storage-busy' } } })),
  )

  await world.simulator.event('cfs-lock-release', { lock: 'storage-nas/301' })
  const second = await finish(first)
  expect(second.result).toMatchObject({ outcome: null, total: 3, unfinished: [{ name: 'web-3' }] })
  expect((await world.read(first.id)).result).toMatchObject({ remainder: null, continuedBy: second.id })

  await world.simulator.event('cfs-lock-release', { lock: 'storage-nas/302' })
  const third = await finish(second)
  expect(states(third)).toEqual(['created', 'created', 'created'])
  expect(third.result).toMatchObject({ outcome: { key: 'done.clone.title', params: { count: 3 } }, remainder: null })
  const { guests } = await world.simulator.ask<{ guests: { vmid: number; config: object }[] }>('/world')
  expect(guests.find(({ vmid }) => vmid === 302)?.config).toHaveProperty('cipassword')
  // The password is deleted once nothing is left to do.
  const body = { runbook: 'many', input: second.result.remainder?.input }
  expect(JSON.stringify(await world.root.refusal('planRun', { params, body }))).toContain('password-expired')
})

test('the remainder is blocked if its VMID or address has been taken since', async () => {
  const input = { vmid: 900, name: 'late', first: 305, keys: [key], ip: '192.168.1.62/24', start: false }
  await world.simulator.event('cfs-lock-take', { lock: 'storage-nas' })
  const { result } = await world.run('guest-clones', input)
  await world.simulator.event('cfs-lock-release', { lock: 'storage-nas' })
  await world.run('guest-clones', { ...input, name: 'other' })
  const { blocked, checks } = await world.plan('many', result.remainder?.input)
  expect(blocked).toBe(true)
  expect(checks.map(({ id }) => id)).toEqual(['many', '305/vmid', '305/address'])
})

test('a clone gets another VMID if the user did not choose the one that has been taken since', async () => {
  const input = { vmid: 900, name: 'slow', keys: [key], start: false }
  await world.simulator.event('cfs-lock-take', { lock: 'storage-nas' })
  const { id } = await world.run('guest-clones', input)
  await world.simulator.event('cfs-lock-release', { lock: 'storage-nas' })
  expect((await world.run('guest-clones', { ...input, name: 'quick' })).result.created).toMatchObject([{ vmid: 100 }])
  await expectEventually(async () => (await world.read(id)).result.remainder?.input).not.toMatchObject({
    runs: [{ input: { newid: 100 } }],
  })
  expect((await finish(await world.read(id))).result).toMatchObject({
    created: [{ name: 'slow', state: 'created' }],
    unfinished: [],
  })
})

test('the result of a template made from a copy names the template', async () => {
  const { result } = await world.run('template-from-guest', { vmid: 105, way: 'copy', name: 'base', newid: 320 })
  expect(result.created).toEqual([{ vmid: 320, name: 'base', state: 'created' }])
})

test('a new guest is checked until it answers, and can be removed while it runs', async () => {
  const input = { vmid: 900, name: 'app', first: 310, user: 'lena', keys: [key], ip: '192.168.1.61/24' }
  const run = await world.run('guest-clones', input)
  const access = await eventually(async () => {
    const now = await world.root.call('checkCreatedGuest', guestOf(run, 310))
    return now.isBooting ? null : now
  }, 'the clone to boot')
  expect(access).toMatchObject({ address: '192.168.1.61', user: 'lena', answersSsh: true, agent: 'answers' })
  expect(await world.root.refusal('checkCreatedGuest', guestOf(run, 105))).toMatchObject({ code: 'not-found' })

  expect((await world.run('guest-delete', { vmid: 310, stop: true }, { confirm: 'app' })).state).toBe('succeeded')
  world.steward.clock.jump(61)
  await eventually(async () => states(await world.read(run.id))[0] === 'removed', 'the result to notice')
})

test('a run that had nothing to do does not claim a change', async () => {
  const { result } = await world.run('guest-power', { vmid: 105, action: 'start' })
  expect(result).toMatchObject({ outcome: { key: 'done.nothing' }, changed: [105], created: [] })
})

test('container clones wait for one command, and only then count as having the key', async () => {
  await world.run('guest-power', { vmid: 102, action: 'stop' })
  const { id } = await world.start('guest-clones', { vmid: 102, name: 'dns', count: 2, first: 330, keys: [key] })
  const [command] = await eventually(async () => {
    world.steward.clock.jump(1)
    return (await world.read(id)).manual?.commands
  }, 'the manual step')
  const access = async () => world.root.call('checkCreatedGuest', guestOf(await world.read(id), 331))
  expect(await access()).toMatchObject({ signIn: 'unknown' })
  expect(await world.simulator.ask('/terminal', command)).toMatchObject({ status: 0 })
  expect((await world.settled(id)).state).toBe('succeeded')
  expect(await access()).toMatchObject({ signIn: 'key', user: 'root', keys: ['lena@laptop'] })
})

test('a guest without an address has the reason', async () => {
  const input = { node: 'alder', from: 'nothing', system: 'other', name: 'bsd', newid: 335, memory: 512 }
  const run = await world.run('vm-create', { ...input, storage: 'nas', gib: 8, bridge: 'vmbr0' })
  expect(await world.root.call('checkCreatedGuest', guestOf(run, 335))).toMatchObject({ whyNoAddress: 'no-agent' })
})
