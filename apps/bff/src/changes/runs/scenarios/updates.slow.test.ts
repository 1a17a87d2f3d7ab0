import { afterAll, beforeAll, expect, test } from 'vitest'
import { expectEventually } from '../../../testing/expect-eventually.ts'
import { eventually } from '../../../testing/time.ts'
import { setUpSsh } from '../testing/ssh.ts'
import { cluster, openWorld, type RunWorld } from '../testing/world.ts'

let world: RunWorld
beforeAll(async () => {
  world = await openWorld('maintenance', 60)
  await setUpSsh(world)
})
afterAll(() => world.end())

type Dump = { nodes: { name: string }[]; guests: { vmid: number; node: string; state: string }[] }
const places = async () =>
  (await world.simulator.ask<Dump>('/world')).guests.map(({ vmid, node, state }) => [vmid, node, state])

test('nodes are updated at night one by one, stop at the first failure, and get their guests back', async () => {
  const before = await places()
  // A guest that cannot be moved keeps its node, and all later ones, unchanged.
  const peers = async (on: boolean) => {
    for (const { name: node } of world.simulator.nodes) await world.simulator.event('peers-refuse', { node, on })
  }
  await peers(true)
  const kept = await world.start('cluster-update', { runningGuests: 'migrate' }, { confirm: '2' })
  expect(await world.settled(kept.id)).toMatchObject({ state: 'partly', next: [{ title: { key: 'update.rest' } }] })
  await peers(false)

  await world.simulator.event('upgrade-fail', { node: 'rowan' })
  const from = Math.floor(world.steward.clock.now() / 1000) + 3600
  const planned = { from, until: from + 10_800 }
  const { id, plan } = await world.start('cluster-update', { runningGuests: 'migrate' }, { confirm: '2', planned })
  await expectEventually(() => world.read(id)).toMatchObject({ state: 'paused', pausedFor: 'time', runs: [] })
  world.steward.clock.jump(3600)
  expect(plan.checks).toContainEqual(
    expect.objectContaining({ id: 'order', says: expect.objectContaining({ params: { names: 'hazel, rowan' } }) }),
  )
  const child = async (at: number) => (await world.read(id)).runs[at]?.id ?? 0
  // The limit only ends a test that hangs.
  await eventually(() => child(1), 'the update of the second node', { withinSec: 240 })
  const [hazel, rowan] = [await world.read(await child(0)), await world.settled(await child(1))]
  expect(hazel.state).toBe('succeeded')
  expect(hazel.steps.find((step) => step.id === 'upgrade')?.problem).toMatchObject({
    key: 'update.kept',
    params: { files: '/etc/ssl/openssl.cnf' },
  })
  expect(rowan).toMatchObject({ state: 'needs-attention', problem: { key: 'update.failed' } })

  // The list of updates may have changed since the failure, so a retry reads it again.
  await world.root.call('decideRun', { params: { cluster, run: String(rowan.id) }, body: { what: 'retry' } })
  expect(await world.settled(rowan.id)).toMatchObject({ state: 'succeeded' })
  expect(await places()).toEqual(before)
  expect(await world.plan('cluster-update', { runningGuests: 'migrate' })).toMatchObject({ blocked: true })
})

test('a refresh that reached no repository has failed, though PVE calls it successful, and others go on', async () => {
  await world.simulator.event('repositories-away', { node: 'hazel' })
  const { id } = await world.start('packages-refresh', {})
  const run = await world.settled(id)
  expect(run.steps.map(({ id: step, state }) => [step, state])).toEqual([
    ['refresh-alder', 'done'],
    ['refresh-hazel', 'failed'],
    ['refresh-rowan', 'done'],
  ])
  expect(run.problem?.key).toBe('sources.unreachable')
  expect(run.steps[1]?.words).toContain("Temporary failure resolving 'deb.debian.org'")
  await world.simulator.event('repositories-away', { node: 'hazel', on: false })
})
