import { afterEach, expect, test } from 'vitest'
import { passTime } from '../../testing/steward.ts'
import { backupsIn, bound, container, fire, ranSteps, updateProblems, vm } from '../guests/testing/lab.ts'
import type { RunWorld } from '../../changes/runs/testing/world.ts'
import { saveHourly } from '../../changes/schedules/testing.ts'
import {
  crashing,
  dockerIn,
  feeds,
  follow,
  notes,
  notesOf,
  openLabWith,
  project,
  publish,
  updateNotes,
} from './testing/lab.ts'

let world: RunWorld
afterEach(() => world.end())

const restored = {
  tags: { 'notes:latest': '1' },
  projects: { notes: { data: { data: 1 }, services: { web: { state: 'running', version: '1' } } } },
}

test('an application alone in its guest is rolled back with data and tags, and a schedule skips that image', async () => {
  world = await openLabWith(container, [notes], crashing)
  const { id } = await saveHourly(world, { kind: 'application-updates', guests: { all: true }, applications: null })
  expect((await fire(world, id)).says).toMatchObject({
    key: 'application.result-rolled-back',
    params: { names: 'web' },
  })
  const after = await dockerIn(world, container)
  expect(after).toMatchObject(restored)
  expect(await world.root.call('readApplication', notesOf(container))).toMatchObject({
    isHeldBack: true,
    history: [{ rollback: 'guest', areTagsBack: true, error: crashing.error }],
  })

  await fire(world, id)
  expect(await dockerIn(world, container)).toEqual(after)

  await publish(world, 'notes', { version: '3' })
  expect(await fire(world, id)).toMatchObject({ state: 'succeeded' })
  expect((await dockerIn(world, container)).tags['notes:latest']).toBe('3')
})

test('beside another application, the rollback waits for a user', async () => {
  world = await openLabWith(vm, [notes, feeds], crashing)
  const run = await updateNotes(world, vm)
  expect([run.problem?.key, ranSteps(run)]).toEqual(['application.result-broken', ['pull', 'take', 'install']])
  expect(await updateProblems(world)).toMatchObject([{ severity: 'critical', params: { application: 'notes' } }])
  expect((await follow(world, run, 'application-recheck')).problem?.key).toBe('application.result-broken')
  expect(await follow(world, run, 'application-rollback')).toMatchObject({
    state: 'succeeded',
    told: { key: 'application.result-rolled-back' },
  })
  expect(await dockerIn(world, vm)).toMatchObject(restored)
  expect(await updateProblems(world)).toEqual([])
})

test('a second check ends the problem of an application that was slow to start', async () => {
  world = await openLabWith(vm, [notes, feeds], { ...crashing, failsSeconds: 20_000 })
  const run = await updateNotes(world, vm)
  expect(run.problem?.key).toBe('application.result-broken')
  await passTime(world, 1000)
  expect((await follow(world, run, 'application-recheck')).told?.key).toBe('application.result-updated')
  expect(await updateProblems(world)).toEqual([])
})

test('with a bind mount there is a backup, which is never restored unasked, and the update can be kept', async () => {
  world = await openLabWith(bound, [project('notes', 8080, '/media/notes')], crashing)
  expect((await world.plan('application-update', { vmid: bound, name: 'notes' })).application).toMatchObject({
    coverage: { method: 'backup', outside: [{ name: '/media/notes', reason: 'node-directory' }] },
    mayRollBack: false,
  })
  const run = await updateNotes(world, bound)
  expect([run.problem?.key, ranSteps(run)]).toEqual(['application.result-broken', ['pull', 'backup', 'install']])
  const [backup] = await backupsIn(world)
  expect(run.next[0]).toMatchObject({ runbook: 'guest-restore', input: { archive: backup?.volid, over: true } })
  await follow(world, run, 'application-keep')
  expect(await world.root.call('readApplication', notesOf(bound))).toMatchObject({
    version: '2',
    last: { isKept: true },
  })
  expect(await updateProblems(world)).toEqual([])
  // The old image cannot read what the new one has left.
  expect((await follow(world, run, 'application-rollback')).problem?.key).toBe('application.result-still-broken')
})
