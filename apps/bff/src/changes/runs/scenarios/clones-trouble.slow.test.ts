import { afterAll, beforeAll, expect, test } from 'vitest'
import { callAsRoot, eventually, pauseWhen } from '../../../testing/steward.ts'
import { openWorld, type RunWorld } from '../testing/world.ts'

let world: RunWorld
beforeAll(async () => {
  world = await openWorld('home-lab')
})
afterAll(() => world.end())

type Guest = { vmid: number; node: string; config: Record<string, unknown> }
const guests = async () => (await world.simulator.ask<{ guests: Guest[] }>('/world')).guests
const isBeingCopied = async (vmid: number) =>
  (await guests()).some((guest) => guest.vmid === vmid && guest.config['lock'] === 'clone')
const key = 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ0wqW3H8v0m5wq7lqv9m6d2sJq8yTtYd0m1rjv2yQx9 lena'

test('a clone that is removed in PVE while the run waits for its address is noticed at once', async () => {
  const { id } = await world.start('guest-clones', { vmid: 900, name: 'gone', first: 400, keys: [key] })
  await pauseWhen(() => isBeingCopied(400), 'its copy to be in progress')
  await world.simulator.event('guest-set', { vmid: 400, agent: 'dead' })
  await eventually(async () => {
    world.steward.clock.jump(1)
    const [child] = (await world.read(id)).runs
    const steps = child ? (await world.read(child.id)).steps : []
    return steps.find((step) => step.id === 'address')?.state === 'doing' ? steps : null
  }, 'its address to be awaited')
  const [clone] = (await guests()).filter(({ vmid }) => vmid === 400)
  await callAsRoot(world.simulator, { method: 'POST', path: `/nodes/${clone?.node}/qemu/400/status/stop`, args: {} })
  await eventually(async () => {
    await callAsRoot(world.simulator, { method: 'DELETE', path: `/nodes/${clone?.node}/qemu/400`, args: {} }).catch(
      () => null,
    )
    return !(await guests()).some(({ vmid }) => vmid === 400)
  }, 'it to be removed')
  const before = world.steward.clock.now()
  const { runs } = await world.settled(id)
  expect(runs[0]).toMatchObject({ state: 'needs-attention', told: { key: 'migrate.nowhere' } })
  expect(world.steward.clock.now() - before).toBeLessThan(30_000)
})

test('a bridge that is missing when a clone starts is named, and the clone continues once it exists again', async () => {
  const [source] = (await guests()).filter(({ vmid }) => vmid === 900)
  const line = String(source?.config['net0'])
  const bridge = (name: string) => line.replace(/bridge=[^,]+/, `bridge=${name}`)
  const { id } = await world.start('guest-clones', { vmid: 900, name: 'bridged', first: 410, keys: [key] })
  await pauseWhen(() => isBeingCopied(410), 'its copy to be in progress')
  await world.simulator.event('guest-set', { vmid: 410, config: { net0: bridge('vmbr7') } })
  const { runs } = await world.settled(id)
  const child = await world.read(runs[0]?.id ?? 0)
  expect(child).toMatchObject({ state: 'needs-attention', may: { retry: true, undo: true } })
  expect(child.steps.find((step) => step.id === 'start')?.words).toBe("bridge 'vmbr7' does not exist")
  await world.simulator.event('guest-set', { vmid: 410, config: { net0: line } })
  await world.root.call('decideRun', { params: { cluster: 'cluster', run: String(child.id) }, body: { what: 'retry' } })
  await eventually(async () => {
    world.steward.clock.jump(1)
    return (await world.read(id)).state === 'succeeded'
  }, 'the whole to be done')
})

test('cancelling finishes the clones that have begun, and creates no more', async () => {
  const input = { vmid: 900, name: 'few', count: 8, first: 440, copy: 'full', keys: [key], ip: '192.168.1.60/24' }
  const { id } = await world.start('guest-clones', input)
  const made = async () => (await guests()).filter(({ vmid }) => vmid >= 440 && vmid < 448)
  await pauseWhen(
    async () => (await made()).some(({ config }) => config['lock'] === 'clone'),
    'a copy to be in progress',
  )
  await world.root.call('decideRun', { params: { cluster: 'cluster', run: String(id) }, body: { what: 'cancel' } })
  const run = await world.settled(id)
  const clones = await made()
  expect(clones.length).toBeGreaterThan(0)
  expect(clones.length).toBeLessThan(8)
  for (const { vmid, config } of clones) expect(config['ipconfig0']).toBe(`ip=192.168.1.${vmid - 380}/24`)
  expect(run).toMatchObject({
    state: 'cancelled',
    told: { key: 'many.cancelled', params: { done: clones.length, left: 8 - clones.length } },
  })
})

test('a clone that a user stops before it is configured is named, and can be finished or removed', async () => {
  const input = { vmid: 900, name: 'half', count: 2, first: 450, copy: 'full', keys: [key], start: false }
  const { id } = await world.start('guest-clones', { ...input, user: 'lena' })
  const children = await pauseWhen(async () => {
    const { runs } = await world.read(id)
    return runs.length === 2 && (await guests()).some(({ vmid }) => vmid === 451) ? runs : null
  }, 'both copies to be in progress')
  const decide = (run: number, what: 'cancel' | 'retry' | 'undo') =>
    world.root.call('decideRun', { params: { cluster: 'cluster', run: String(run) }, body: { what } })
  for (const child of children) await decide(child.id, 'cancel')
  await decide(id, 'cancel')
  expect(await world.settled(id)).toMatchObject({
    state: 'cancelled',
    told: { key: 'many.cancelled-clones', params: { count: 2, left: 0 } },
    runs: children.map(() => ({ state: 'needs-attention', told: { key: 'engine.cancelled-made' } })),
  })
  const [first, second] = children
  await decide(first?.id ?? 0, 'retry')
  await decide(second?.id ?? 0, 'undo')
  expect((await world.settled(first?.id ?? 0)).state).toBe('succeeded')
  expect((await world.settled(second?.id ?? 0)).state).toBe('undone')
  const left = (await guests()).filter(({ vmid }) => vmid === 450 || vmid === 451)
  expect(left.map(({ config }) => config['ciuser'])).toEqual(['lena'])
  expect((await world.read(id)).told).toMatchObject({ key: 'many.cancelled', params: { done: 1, left: 1 } })
})

test('if a node fails during many copies, the rest waits, and interrupted copies can be repeated', async () => {
  const input = { vmid: 900, name: 'many', count: 10, first: 420, start: false, copy: 'full', keys: [key] }
  const { id } = await world.start('guest-clones', input)
  const copies = async () => (await guests()).filter(({ vmid }) => vmid >= 420 && vmid < 430)
  const atWork = async () => (await copies()).filter(({ config }) => config['lock'] === 'clone').map(({ vmid }) => vmid)
  const [source] = (await guests()).filter(({ vmid }) => vmid === 900)
  await pauseWhen(async () => (await atWork()).length > 0, 'a copy to be in progress')
  await world.simulator.event('node-power-off', { node: source?.node })
  const halfMade = await atWork()
  expect(halfMade).not.toEqual([])
  await eventually(async () => {
    world.steward.clock.jump(1)
    const { state, pausedFor } = await world.read(id)
    return state === 'paused' && pausedFor === 'pve'
  }, 'the run to say that it waits for PVE')
  await world.simulator.event('node-power-on', { node: source?.node })
  const { runs, state, told } = await world.settled(id)
  const stuck = runs.filter((run) => run.state !== 'succeeded')
  expect(stuck.map(({ subject }) => Number(subject.id))).toEqual(expect.arrayContaining(halfMade))
  expect({ state, told }).toEqual({
    state: 'partly',
    told: { key: 'many.some-failed', params: { failed: stuck.length, count: 10 } },
  })
  for (const { id: child, subject } of stuck) {
    // A task that was interrupted before it began has left nothing.
    if (halfMade.includes(Number(subject.id))) {
      const [leftOver] = (await world.read(child)).next
      const { blocked, checks, confirm } = await world.plan(leftOver?.runbook ?? '', leftOver?.input)
      expect(blocked, JSON.stringify(checks)).toBe(false)
      expect(await world.run('guest-delete', leftOver?.input, { confirm })).toMatchObject({ state: 'succeeded' })
    }
    await world.root.call('decideRun', { params: { cluster: 'cluster', run: String(child) }, body: { what: 'retry' } })
    expect(await world.settled(child)).toMatchObject({ state: 'succeeded' })
    // A user who still has this offer open cannot remove a guest that is complete by now.
    expect(await world.plan('guest-delete', { vmid: Number(subject.id), halfMade: true })).toMatchObject({
      blocked: true,
    })
  }
  expect(await world.read(id)).toMatchObject({ state: 'succeeded', told: null })
  const made = await copies()
  expect(made).toHaveLength(10)
  expect(new Set(made.map(({ config }) => config['name']))).toEqual(
    new Set(Array.from({ length: 10 }, (_, at) => `many-${at + 1}`)),
  )
  expect(new Set(made.map(({ config }) => config['lock'] === undefined))).toEqual(new Set([true]))
})
