import { afterEach, expect, test } from 'vitest'
import { callAsRoot, passTime } from '../../testing/steward.ts'
import { testTile } from '../../boards/testing/helpers.ts'
import { cluster, params, type RunWorld } from '../../changes/runs/testing/world.ts'
import {
  breaking,
  check,
  container,
  detailsOf,
  dns,
  ended,
  harmless,
  isAt,
  openLabFor,
  ranSteps,
  setSystem,
  skipDays,
  turnOn,
  untilRun,
  update,
  updateProblems,
  vm,
} from './testing/lab.ts'

let world: RunWorld
afterEach(() => world.end())

async function tileOf(vmid: number) {
  const tiles = [testTile('a', 'Films', String(vmid))]
  return (await world.root.call('previewBoard', { body: { name: 'Home', locale: 'en', notices: [], tiles } })).tiles[0]
    ?.state
}

test.each([
  ['VM', vm],
  ['container', container],
])('a %s that the update breaks is restarted once, rolled back, and reported', async (_, vmid) => {
  world = await openLabFor(vmid, { packages: [breaking] })
  const run = await update(world, vmid)
  const names = 'nginx.service, TCP 80'
  expect(run).toMatchObject({ state: 'undone', problem: { key: 'guest-update.result-rolled-back', params: { names } } })
  expect(ranSteps(run)).toEqual(['take', 'install', 'restart', 'rollback', 'start'])
  expect(await setSystem(world, vmid)).toMatchObject({ broken: [], installationsRun: 1, packages: [{ name: 'nginx' }] })
  expect(await updateProblems(world)).toMatchObject([
    { severity: 'notice', params: { broken: names, packages: 'nginx 1.1' } },
  ])
  await setSystem(world, vmid, { packages: [{ name: 'nginx', from: '1.0', to: '1.2' }] })
  await check(world, vmid)
  expect(await updateProblems(world)).toHaveLength(1)
  await skipDays(world, 3)
  expect(await updateProblems(world)).toEqual([])
})

test('without automatic rollback the guest stays broken, its snapshot stays, and one plan takes it back', async () => {
  world = await openLabFor(vm, { packages: [breaking] }, { rollBack: false })
  const run = await update(world, vm)
  expect(run).toMatchObject({ state: 'partly', problem: { key: 'guest-update.result-broken' } })
  expect(await updateProblems(world)).toMatchObject([{ severity: 'critical' }])
  expect((await world.root.call('listRuns', { params })).map(({ runbook }) => runbook)).toEqual(['guest-update'])
  expect(await tileOf(vm)).toBe('broken')
  const [offer] = run.next
  expect(await world.run(offer?.runbook ?? '', offer?.input, { confirm: 'web' })).toMatchObject({ state: 'succeeded' })
  await passTime(world, 120)
  await check(world, vm)
  expect(await updateProblems(world)).toEqual([])
  expect(await tileOf(vm)).toBe('works')
})

test('a broken guest stays broken during another guest’s update, and after one that does not repair it', async () => {
  world = await openLabFor(vm, { packages: [breaking] }, { rollBack: false })
  await update(world, vm)
  await turnOn(world, [dns])
  await untilRun(world, (await world.start('guest-update', { vmid: dns })).id, isAt('check'))
  expect(await tileOf(vm)).toBe('broken')
  await setSystem(world, vm, { packages: [harmless] })
  expect(await update(world, vm)).toMatchObject({
    state: 'partly',
    problem: { key: 'guest-update.result-not-repaired', params: { names: 'nginx.service, TCP 80' } },
  })
})

test('a guest that a user stops after its reboot is not started or rolled back', async () => {
  world = await openLabFor(vm, { packages: [{ ...harmless, needsReboot: true }] })
  const { id } = await world.start('guest-update', { vmid: vm })
  await untilRun(world, id, isAt('check'))
  await callAsRoot(world.simulator, { method: 'POST', path: `/nodes/pve/qemu/${vm}/status/stop`, args: {} })
  const run = await ended(world, id)
  expect([run.problem?.key, ranSteps(run)]).toEqual(['guest-update.result-check-failed', ['take', 'install', 'reboot']])
})

test('an update with nothing to compare is not reported as checked', async () => {
  world = await openLabFor(vm, { recordsNothing: true, packages: [breaking] })
  const run = await update(world, vm)
  expect(run.steps.find(({ id }) => id === 'result')).toMatchObject({ unanswered: true })
  expect(await detailsOf(world, vm)).toMatchObject({ last: { outcome: 'updated-unchecked' } })
})

test('a guest that cannot be checked is neither restarted nor rolled back', async () => {
  world = await openLabFor(vm, { packages: [breaking] })
  const { id } = await world.start('guest-update', { vmid: vm })
  await untilRun(world, id, isAt('check'))
  await world.simulator.event('guest-set', { vmid: vm, agent: 'dead' })
  const run = await ended(world, id)
  expect(run).toMatchObject({ state: 'partly', problem: { key: 'guest-update.result-check-failed' } })
  expect([ranSteps(run), run.next[0]?.runbook]).toEqual([['take', 'install'], 'guest-rollback'])
})

test('after Steward was away for an hour, it no longer rolls back by itself', async () => {
  world = await openLabFor(vm, { packages: [breaking] })
  const { id } = await world.start('guest-update', { vmid: vm })
  await untilRun(world, id, isAt('check'))
  await world.restart()
  await passTime(world, 3600)
  await world.root.signIn(cluster)
  const run = await ended(world, id)
  expect([run.problem?.key, ranSteps(run)]).toEqual(['guest-update.result-broken', ['take', 'install', 'restart']])
})

test('a removal is only accepted from a plan that has shown it', async () => {
  world = await openLabFor(vm, { removals: ['postfix'] })
  const unseen = await update(world, vm)
  expect([unseen.problem?.key, ranSteps(unseen)]).toEqual(['guest-update.review-removals', []])
  expect(await world.plan('guests-update', { vmids: [vm] })).toMatchObject({ blocked: true })
  expect(await world.plan('guest-update', { vmid: vm })).toMatchObject({ confirm: 'web' })
  expect(await update(world, vm, { confirm: 'web' })).toMatchObject({ state: 'succeeded' })
})
