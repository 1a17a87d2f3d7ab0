import { afterEach, expect, test } from 'vitest'
import { stepTime } from '../../changes/runs/testing/steps.ts'
import { eventually, passTime } from '../../testing/steward.ts'
import { check, container, ended, isAt, ranSteps, skipDays, snapshotsOf, untilRun, vm } from '../guests/testing/lab.ts'
import { params, type RunWorld } from '../../changes/runs/testing/world.ts'
import { dockerIn, feeds, notes, notesOf, openLabWith, project, publish, updateNotes, working } from './testing/lab.ts'

let world: RunWorld
afterEach(() => world.end())

test.each([
  ['VM', vm],
  ['container', container],
])('in a %s only the service with a newer image is recreated, and only its old image goes later', async (_, vmid) => {
  world = await openLabWith(vmid, [notes, feeds], working)
  const before = await dockerIn(world, vmid)
  const run = await updateNotes(world, vmid)
  expect(run).toMatchObject({ state: 'succeeded', told: { key: 'application.result-updated' } })
  expect(ranSteps(run)).toEqual(['pull', 'take', 'install'])
  expect(await dockerIn(world, vmid)).toMatchObject({
    tags: { 'notes:latest': '2', 'feeds:latest': '1' },
    held: ['notes:latest 1', 'notes:latest 2'],
    projects: {
      notes: { services: { web: { version: '2' }, db: before.projects['notes']?.services['db'] } },
      feeds: before.projects['feeds'],
    },
  })
  expect(await world.root.call('readApplication', notesOf(vmid))).toMatchObject({
    version: '2',
    update: 'up-to-date',
    history: [{ run: run.id, outcome: 'updated', images: [{ service: 'web', from: '1', to: '2' }], hasWayBack: true }],
  })

  const isScheduled = async () =>
    (await world.root.call('listRuns', { params })).some(({ runbook }) => runbook === 'guest-update-clean-up')
  await eventually(isScheduled, 'the clean-up to be scheduled')
  await skipDays(world, 2)
  await eventually(async () => (await stepTime(world, 5), (await dockerIn(world, vmid)).held.length === 0), 'clean-up')
  expect(await snapshotsOf(world, vmid)).toEqual([])
  expect((await dockerIn(world, vmid)).images).toEqual(['postgres:17', 'feeds:latest 1', 'notes:latest 2'])
})

test('a registry that refuses, and edited files, change nothing', async () => {
  world = await openLabWith(vm, [notes], working)
  const before = await dockerIn(world, vm)
  await publish(world, 'notes', { answer: 'refused' })
  expect((await updateNotes(world, vm)).problem?.key).toBe('application.result-pull-failed')
  await check(world, vm)
  expect(await world.root.call('readApplication', notesOf(vm))).toMatchObject({
    update: 'not-checked',
    reason: { key: 'application.registry-refused' },
  })

  await publish(world, 'notes', working)
  await dockerIn(world, vm, { project: 'notes', files: 'edited' })
  expect((await updateNotes(world, vm)).problem?.key).toBe('application.left-edited')
  expect([await dockerIn(world, vm), await snapshotsOf(world, vm)]).toEqual([before, []])
})

test('two applications of one guest are updated one after the other, each with its own snapshot', async () => {
  world = await openLabWith(vm, [notes, feeds], working)
  const applications = ['notes', 'feeds'].map((name) => ({ vmid: vm, name }))
  const { id, plan } = await world.start('guests-update', { vmids: [], applications })
  // The script alone has 42 KB.
  expect(JSON.stringify(plan).length / applications.length).toBeLessThan(12 * 1024)
  const { state, runs } = await ended(world, id)
  expect([state, runs.map((run) => run.state)]).toEqual(['succeeded', ['succeeded', 'succeeded']])
  expect(runs[1]?.startedAt).toBeGreaterThanOrEqual(runs[0]?.endedAt ?? Infinity)
  expect((await dockerIn(world, vm)).tags).toMatchObject({ 'notes:latest': '2', 'feeds:latest': '2' })
  expect(await snapshotsOf(world, vm)).toHaveLength(2)
})

test('an update goes on after its agent was lost for a minute', async () => {
  world = await openLabWith(vm, [notes], working)
  const { id } = await world.start('application-update', { vmid: vm, name: 'notes' })
  await untilRun(world, id, isAt('wait-install'))
  await world.simulator.event('guest-set', { vmid: vm, agent: 'dead' })
  for (const seconds of [30, 30]) await passTime(world, seconds)
  await world.simulator.event('guest-set', { vmid: vm, agent: 'alive' })
  const run = await ended(world, id)
  expect([run.told?.key, ranSteps(run)]).toEqual(['application.result-updated', ['pull', 'take', 'install']])
})

test('a guest that can no longer have snapshots since its listing is planned and updated with a backup', async () => {
  world = await openLabWith(container, [notes], working)
  await world.simulator.event('guest-set', { vmid: container, config: { mp0: '/srv/media,mp=/media' } })
  expect((await world.plan('application-update', { vmid: container, name: 'notes' })).application).toMatchObject({
    coverage: { method: 'backup' },
    mayRollBack: false,
  })
  const run = await updateNotes(world, container)
  expect([run.state, ranSteps(run)]).toEqual(['succeeded', ['pull', 'backup', 'install']])
})

test('an update stops if a new bind mount has put its data outside the backup', async () => {
  world = await openLabWith(container, [project('notes', 8080, '/media/notes')], working)
  await world.simulator.event('guest-set', { vmid: container, config: { mp0: '/srv/media,mp=/media' } })
  const run = await updateNotes(world, container)
  expect([run.problem?.key, ranSteps(run)]).toEqual(['application.coverage-changed', []])
})
