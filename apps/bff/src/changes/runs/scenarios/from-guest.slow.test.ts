import { parseTemplateNotes } from '@steward/images'
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest'
import { callAsRoot, eventually, guestsOf } from '../../../testing/steward.ts'
import { cluster, openWorld, type RunWorld } from '../testing/world.ts'

let world: RunWorld
beforeAll(async () => (world = await openWorld('healthy', 50)), 60_000)
afterAll(() => world.end())
beforeEach(() => world.simulator.event('guest-set', { vmid: 101, agent: 'alive' }))

type Inside = {
  vmid: number
  name: string
  state: string
  config: Record<string, string | number>
  files: Record<string, string>
}
const guests = async () => (await world.simulator.ask<{ guests: Inside[] }>('/world')).guests
const insideOf = async (name: string) => {
  const found = (await guests()).find((guest) => guest.name === name)
  if (!found) throw new Error(`no guest ${name}`)
  return found
}
const plan = (input: object) => world.plan('template-from-guest', { vmid: 101, name: 'base', ...input })
const checksOf = async (input: object) =>
  Object.fromEntries((await plan(input)).checks.map(({ id, level, says }) => [id, `${level} ${says.key}`]))

test('a copy becomes the template, and is never in the network at the same time as its original', async () => {
  const before = await insideOf('home-assistant')
  const run = await world.run('template-from-guest', { vmid: 101, name: 'base' })
  expect(run, JSON.stringify(run.steps)).toMatchObject({ state: 'succeeded' })
  expect(run.steps.map(({ id }) => id)).toEqual([
    'allocate',
    'clone',
    'unplug',
    'start',
    'agent',
    'clean',
    'shutdown',
    'plug',
    'convert',
    'notes',
  ])
  expect(await insideOf('home-assistant')).toEqual(before)
  const { config } = await insideOf('base')
  expect(config).toMatchObject({ template: 1, net0: expect.not.stringMatching(/link_down/) })
  expect(config['net0']).not.toBe(before.config['net0'])
  expect(parseTemplateNotes(String(config['description']))).toMatchObject({
    template: 'base',
    name: 'home-assistant',
    source: 'VM 101',
  })
  expect(run.next).toMatchObject([{ runbook: 'template-test' }])
})

test('clones of a template made from a used guest are independent systems (4)', async () => {
  const original = await insideOf('home-assistant')
  const template = await eventually(
    async () => (await guestsOf(world.root, cluster)).find(({ name }) => name === 'base'),
    'the template',
  )
  const run = await world.run('guest-clones', { vmid: template.vmid, name: 'own-#', count: 2, copy: 'linked' })
  expect(run.state, JSON.stringify(run)).toBe('succeeded')
  const systems = [original, await insideOf('own-1'), await insideOf('own-2')]
  for (const file of ['/etc/machine-id', '/etc/ssh/ssh_host_ed25519_key.pub']) {
    const contents = systems.map(({ files }) => files[file])
    expect(new Set(contents.map(Boolean)), file).toEqual(new Set([true]))
    expect(new Set(contents).size, file).toBe(3)
  }
})

test('the plan warns that the change cannot be undone, and names the obstacles in PVE or HA', async () => {
  expect(await checksOf({ way: 'itself' })).toMatchObject({
    'one-way': 'warning convert.one-way-or-copy',
    inside: 'ok convert.agent-cleans',
  })
  expect((await plan({ way: 'itself' })).confirm).toBe('home-assistant')
  expect(await checksOf({ vim: true })).toMatchObject({ packages: 'block convert.no-network' })
  await callAsRoot(world.simulator, {
    method: 'POST',
    path: '/nodes/ash/qemu/101/snapshot',
    args: { snapname: 'before' },
  })
  // The snapshot is listed before its task has ended, but cannot be deleted until then.
  await world.simulator.advance(5)
  await eventually(async () => (await checksOf({ way: 'itself' }))['snapshots'], 'the snapshot')
  expect(await checksOf({})).not.toHaveProperty('snapshots')
  await callAsRoot(world.simulator, { method: 'DELETE', path: '/nodes/ash/qemu/101/snapshot/before' })
  await eventually(async () => !(await checksOf({ way: 'itself' }))['snapshots'], 'the snapshot to go')
})

test('an export says that it does not wait for commands inside the guest', async () => {
  const body = { form: 'curl' as const, runbook: 'template-from-guest', input: { vmid: 101, name: 'other' } }
  const { notes } = await world.root.call('exportRun', { params: { cluster }, body })
  expect(notes.map(({ key }) => key)).toContain('export.inside')
})

test('without an agent the commands are shown, and the run continues once the guest is off', async () => {
  await world.simulator.event('guest-set', { vmid: 101, agent: 'refuses' })
  expect(await checksOf({})).toMatchObject({ inside: 'warning convert.hand-refuses' })
  await world.simulator.event('guest-set', { vmid: 101, agent: 'dead' })
  const { checks, steps } = await plan({ way: 'itself', git: true })
  expect(checks.find(({ id }) => id === 'inside')?.says.key).toBe('convert.hand-silent')
  const [inside] = steps
  expect(JSON.stringify(inside?.act)).toMatch(/apt-get .*install -y git".*truncate -s 0 \/etc\/machine-id.*poweroff/)
})

test('a package that does not exist is named, and nothing is converted', async () => {
  const run = await world.run(
    'template-from-guest',
    { vmid: 101, way: 'itself', packages: 'no-such-thing' },
    { confirm: 'home-assistant' },
  )
  expect(run.problem).toMatchObject({
    key: 'convert.install-failed',
    params: { words: 'E: Unable to locate package no-such-thing' },
  })
  expect((await insideOf('home-assistant')).config).not.toHaveProperty('template')
})

test('a guest that is off is started, gets its packages, and becomes the template itself', async () => {
  await world.simulator.event('guest-set', { vmid: 101, state: 'stopped' })
  const input = { vmid: 101, way: 'itself', vim: true, docker: true }
  const run = await world.run('template-from-guest', input, { confirm: 'home-assistant' })
  expect(run, JSON.stringify(run.steps)).toMatchObject({ state: 'succeeded' })
  expect(run.steps.map(({ id }) => id).slice(0, 3)).toEqual(['start', 'agent', 'install'])
  expect(await insideOf('home-assistant')).toMatchObject({ state: 'stopped', config: { template: 1 } })
})
