import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import type { Simulator } from '@steward/testing/start-simulator'
import { runbooksById } from '../../../../../../packages/runbooks/src/registry.ts'
import { openSimulator } from '../../../testing/simulator.ts'
import { callAsRoot, eventually, guestsOf } from '../../../testing/steward.ts'
import { toyCopy } from '../testing/toy-copy.ts'
import { toyBooks } from '../testing/toy-fleet.ts'
import { cluster, openWorld, params, pressKey, type RunWorld } from '../testing/world.ts'

const toys = [toyCopy, ...toyBooks]

beforeAll(() => {
  for (const toy of toys) runbooksById.set(toy.id, toy)
  return () => toys.forEach(({ id }) => runbooksById.delete(id))
})

const typed = 'Tr0ub4dor & "3"/ä'
const unconnectedOwn = 'steward-demo'

let world: RunWorld
let other: Simulator
let second: string
beforeAll(async () => {
  world = await openWorld('healthy')
  other = await openSimulator(['--scenario', 'healthy', '--speed', '20'])
  const [node] = other.nodes
  if (!node) throw new Error('no node')
  const body = { host: node.host, port: node.port, trust: node.fingerprint, name: 'second' }
  second = (await world.root.call('createConnection', { body })).id
  await world.root.call('pasteToken', { params: { cluster: second }, body: { token: other.readingToken } })
  await world.root.signIn(second)
  await eventually(async () => (await guestsOf(world.root, second)).length > 0, 'the second cluster')
})
afterAll(async () => {
  await world.end()
  await other.stop()
})

/** All stored data and all replies. */
async function everythingOf(id: number): Promise<string> {
  const files = readdirSync(world.steward.dataDir).map((name) =>
    readFileSync(join(world.steward.dataDir, name), 'latin1'),
  )
  const published = [
    await world.read(id),
    await world.root.call('listRuns', { params }),
    await world.root.call('listAudit', { query: {} }),
  ]
  return [...files, world.steward.log(), JSON.stringify(published)].join('\n')
}
const formsOf = (text: string) => [
  text,
  Buffer.from(text).toString('latin1'),
  encodeURIComponent(text),
  new URLSearchParams({ text }).toString().slice(5),
  JSON.stringify(text).slice(1, -1),
  Buffer.from(text).toString('base64').replaceAll('=', ''),
  Buffer.from(text).toString('hex'),
]
const hasNone = (text: string, secret: string) => formsOf(secret).filter((form) => text.includes(form))

test('a wizard for two clusters uses the values that it finds, and its password is stored nowhere', async () => {
  const input = { vmid: 101, password: typed, there: { cluster: second }, note: 101 }
  const plan = await world.plan('toy-copy', input)
  expect(plan).toMatchObject({ blocked: false, missing: [] })
  expect(JSON.stringify(plan)).not.toContain('Tr0ub4dor')
  expect(plan.steps.map((step) => step.act)).toMatchObject([
    { kind: 'look' },
    { parameters: { newid: [{ output: 'vmid', step: 1 }] } },
    { parameters: { cipassword: [{ secret: 'password' }] } },
    { at: { cluster: second }, parameters: { description: ['copied to ', { output: 'vmid', step: 1 }] } },
  ])
  // The same input makes the same plan, also with the values of the first reply.
  expect((await world.plan('toy-copy', input)).hash).toBe(plan.hash)
  expect((await world.plan('toy-copy', plan.input)).hash).toBe(plan.hash)
  for (const form of ['shell', 'curl', 'ansible'] as const) {
    const { text } = await world.root.call('exportRun', { params, body: { form, runbook: 'toy-copy', input } })
    expect(text).toMatch(/PASSWORD/)
    expect(text).toMatch(/VMID_1/)
    expect(hasNone(text ?? '', typed)).toEqual([])
  }

  const body = { runbook: 'toy-copy', input: plan.input, hash: plan.hash, key: pressKey() }
  const { id } = await world.root.call('startRun', { params, body })
  const during = await everythingOf(id)
  const run = await world.settled(id)
  expect(run, JSON.stringify(run)).toMatchObject({ state: 'succeeded' })
  const vmid = run.steps[0]?.found['vmid']
  expect(run.steps[3]?.act).toMatchObject({ parameters: { description: `copied to ${vmid}` } })
  const { guests } = await other.ask<{ guests: { vmid: number; config: Record<string, unknown> }[] }>('/world')
  expect(guests.find((guest) => guest.vmid === 101)?.config['description']).toContain(`copied to ${vmid}`)
  const here = await world.simulator.ask<{ guests: { vmid: number; config: Record<string, unknown> }[] }>('/world')
  expect(here.guests.find((guest) => guest.vmid === vmid)?.config['cipassword']).toBe(typed)

  expect(hasNone(during, typed)).toEqual([])
  expect(hasNone(await everythingOf(id), typed)).toEqual([])
  // The secret was removed with the run, so its reference no longer works.
  const again = await world.root.refusal('planRun', { params, body: { runbook: 'toy-copy', input: plan.input } })
  expect(again).toMatchObject({ code: 'bad-input', fields: { password: 'type it again' } })
})

test('a reference to a secret is useless to other users', async () => {
  const plan = await world.plan('toy-copy', { vmid: 101, password: typed, there: { cluster: second }, note: 101 })
  const lena = world.steward.browser()
  await lena.signIn(cluster, 'lena@pve')
  await lena.signIn(second, 'lena@pve')
  const refused = await lena.refusal('planRun', { params, body: { runbook: 'toy-copy', input: plan.input } })
  expect(refused.code).toBe('bad-input')
})

test('a node outside the cluster is signed in to for this run, and again after a restart', async () => {
  const [node] = other.nodes
  const unconnected = {
    address: node?.host,
    port: node?.port,
    fingerprint: node?.fingerprint,
    user: 'root@pam',
    password: unconnectedOwn,
  }
  const wrong = { vmid: 101, password: typed, note: 101, there: { stranger: { ...unconnected, password: 'wrong!' } } }
  expect(
    (await world.root.refusal('planRun', { params, body: { runbook: 'toy-copy', input: wrong } })).message,
  ).toContain('did not accept')
  const input = { ...wrong, there: { stranger: unconnected } }
  const plan = await world.plan('toy-copy', input)
  expect(JSON.stringify(plan)).not.toContain(unconnectedOwn)
  const body = { runbook: 'toy-copy', input: plan.input, hash: plan.hash, key: pressKey() }
  const { id } = await world.root.call('startRun', { params, body })
  await world.restart()
  await world.root.signIn(cluster)
  const run = await world.settled(id)
  expect(run, JSON.stringify(run)).toMatchObject({ state: 'succeeded' })
  expect(run.steps[3]?.act).toMatchObject({ at: { address: `${node?.host}:${node?.port}` } })
})

test('permissions are checked where they are needed, also in the other cluster', async () => {
  const mia = world.steward.browser()
  await mia.signIn(cluster)
  const input = { vmid: 101, password: typed, there: { cluster: second }, note: 101 }
  expect((await mia.refusal('planRun', { params, body: { runbook: 'toy-copy', input } })).code).toBe('signed-out')
  await mia.signIn(second, 'mia@pve')
  const plan = await mia.call('planRun', { params, body: { runbook: 'toy-copy', input } })
  expect(plan).toMatchObject({ blocked: true, missing: [{ on: 'second', path: '/vms/101' }] })
})

test('a run that uses another cluster in a user’s name cannot be taken over', async () => {
  await world.root.signIn(second)
  const there = { params: { cluster: second } }
  await world.root.call('changeFreeze', { ...there, body: { frozen: true, reason: 'swapping disks' } })
  const input = { vmid: 101, password: typed, there: { cluster: second }, note: 101 }
  const { id } = await world.start('toy-copy', input)
  await eventually(async () => {
    world.steward.clock.jump(1)
    return (await world.read(id)).pausedFor === 'freeze'
  }, 'the run to wait for the other cluster')
  const args = { path: '/', users: 'lena@pve', roles: 'Administrator' }
  await callAsRoot(world.simulator, { method: 'PUT', path: '/access/acl', args })
  const lena = world.steward.browser()
  await lena.signIn(cluster, 'lena@pve')
  const run = { ...params, run: String(id) }
  expect((await lena.call('readRun', { params: run })).may).toMatchObject({ cancel: true, takeOver: false })
  expect((await lena.refusal('decideRun', { params: run, body: { what: 'take-over' } })).code).toBe('run-decision-late')
  await world.root.call('changeFreeze', { ...there, body: { frozen: false } })
  expect((await world.settled(id)).state).toBe('succeeded')
})

describe('a batch', () => {
  type Task = { type: string; id: string; starttime: number; endtime?: number }
  const clonesOf = async (vmid: number) =>
    (await world.simulator.ask<{ tasks: Task[] }>('/world')).tasks.filter(
      (task) => task.type === 'qmclone' && task.id === String(vmid),
    )
  const fleet = async (vmids: number[]) => {
    const guest = (await guestsOf(world.root, cluster)).find((row) => row.vmid === 101)
    return { vmid: 101, node: guest?.node ?? '', vmids }
  }

  test('creates one guest, then copies of it in order, across a restart', async () => {
    const { plan, id } = await world.start('toy-fleet', await fleet([701, 702, 703]))
    expect(plan.steps.map(({ act }) => act.kind === 'pve' && act.path)).toEqual([
      false,
      expect.stringContaining('/qemu/101/clone'),
      ...[1, 2, 3].map(() => [expect.any(String), { output: 'vmid', step: 1 }, '/clone']),
    ])
    const taken = await world.plan('guest-power', { vmid: 101, action: 'stop' })
    expect(taken.busyWith).toBe(id)
    await eventually(async () => {
      world.steward.clock.jump(1)
      return (await world.read(id)).runs.length > 1
    }, 'the first copy')
    await world.restart()
    await world.root.signIn(cluster)
    const run = await world.settled(id)
    expect(run, JSON.stringify(run)).toMatchObject({ state: 'succeeded', children: { total: 4, ended: 4, failed: 0 } })
    const made = (await world.read(run.runs[0]?.id ?? 0)).steps[0]?.found['vmid']
    const clones = (await clonesOf(Number(made))).toSorted((a, b) => a.starttime - b.starttime)
    expect(clones).toHaveLength(3)
    for (const [at, clone] of clones.entries())
      expect(clone.starttime).toBeGreaterThanOrEqual(clones[at - 1]?.endtime ?? 0)
  })

  test('reports one correct total when some child runs fail', async () => {
    // VMID 102 already exists: PVE refuses that one, and the others continue.
    const { id } = await world.start('toy-fleet', await fleet([711, 102, 712]))
    const run = await world.settled(id)
    expect(run, JSON.stringify(run)).toMatchObject({
      state: 'partly',
      problem: { params: { failed: 1, count: 4 } },
      children: { total: 4, ended: 4, failed: 1 },
    })
  })

  test('leaves out child runs that depend on a failed one', async () => {
    const { id } = await world.start('toy-fleet', await fleet([721, 722]))
    const first = await eventually(async () => (await world.read(id)).runs[0] ?? null, 'the first part')
    await world.root.call('decideRun', { params: { cluster, run: String(first.id) }, body: { what: 'cancel' } })
    const run = await world.settled(id)
    if (run.runs[0]?.state === 'succeeded') return
    expect(run).toMatchObject({ state: 'partly', problem: { params: { failed: 3, count: 3 } } })
    expect(run.runs).toHaveLength(1)
  })
})
