import { afterEach, expect, test } from 'vitest'
import { callAsRoot, eventually, passTime } from '../../testing/steward.ts'
import {
  bound,
  check,
  container,
  detailsOf,
  ended,
  openLabFor,
  setSystem,
  snapshotsOf,
  update,
  vm,
} from '../guests/testing/lab.ts'
import { params, type RunWorld } from '../../changes/runs/testing/world.ts'
import { saveHourly } from '../../changes/schedules/testing.ts'
import { crashing, notes, notesOf, openLabWith, project, updateNotes, working } from './testing/lab.ts'

let world: RunWorld
afterEach(() => world.end())

const saveCheck = (vmid: number) => saveHourly(world, { kind: 'guest-update-check', guests: { vmids: [vmid] } })

const until = <Result>(look: () => Promise<Result | false>, what: string) =>
  eventually(async () => (await passTime(world, 30), look()), what, { withinSec: 60 })

const failing = async () =>
  (await world.root.call('listFindings', { params })).rows.filter(
    ({ rule, state }) => rule === 'application-failing' && state === 'open',
  )

test.each([vm, container])(
  'a failing application in %i is a problem, and is read again until it works',
  async (vmid) => {
    const [web, db] = notes.services
    const broken = { name: 'notes', services: [web, { ...db, fault: 'exited' }] }
    world = await openLabWith(vmid, [broken], working)
    await saveCheck(vmid)
    expect(await until(async () => (await failing())[0] ?? false, 'the problem')).toMatchObject({
      params: { application: 'notes', service: 'db', context: 'exited' },
    })
    const runs = (await world.root.call('listRuns', { params })).length
    await setSystem(world, vmid, { docker: { projects: [notes] } })
    await until(async () => (await failing()).length === 0, 'its end')
    expect(await world.root.call('listRuns', { params })).toHaveLength(runs)
  },
)

test('after a rollback in PVE, the guest is not up to date, and is checked again', async () => {
  world = await openLabFor(vm)
  await update(world, vm)
  await passTime(world, 60)
  const [snapshot] = await snapshotsOf(world, vm)
  const path = `/nodes/pve/qemu/${vm}/snapshot/${snapshot}/rollback`
  await callAsRoot(world.simulator, { method: 'POST', path, args: { start: '1' } })
  await until(async () => (await detailsOf(world, vm)).obstacle?.key === 'guest-update.went-back', 'the doubt')
  await saveCheck(vm)
  await until(async () => (await detailsOf(world, vm)).count?.packages === 1, 'the check')
  await until(async () => (await detailsOf(world, vm)).last?.outcome === 'not-installed', 'the result')
})

test('a restore counts as the rollback of the update that has offered it, and is not offered again', async () => {
  world = await openLabWith(bound, [project('notes', 8080)], crashing)
  const run = await updateNotes(world, bound)
  const [offer] = run.next
  const restore = await ended(world, (await world.start('guest-restore', offer?.input, { confirm: 'media' })).id)
  expect(restore.state).toBe('succeeded')
  await until(async () => (await world.read(run.id)).next[0]?.runbook !== 'guest-restore', 'the end of the offer')
  await passTime(world, 120)
  await check(world, bound)
  expect((await world.root.call('readApplication', notesOf(bound))).history).toMatchObject([
    { outcome: 'rolled-back', rollback: 'guest', restoredAt: expect.any(Number), hasWayBack: false },
  ])
  expect((await world.read(run.id)).next).toEqual([])
})

test('the offer of a rollback and the planned clean-up end with their snapshot', async () => {
  world = await openLabFor(vm, { recordsNothing: true })
  const run = await update(world, vm)
  const isPlanned = async () =>
    (await world.root.call('listRuns', { params })).some(
      ({ runbook, endedAt }) => runbook === 'guest-update-clean-up' && endedAt === null,
    )
  await until(isPlanned, 'the clean-up')
  expect((await world.read(run.id)).next).toMatchObject([{ runbook: 'guest-rollback' }])
  const [name] = await snapshotsOf(world, vm)
  expect(await world.run('guest-snapshot-delete', { vmid: vm, name })).toMatchObject({ state: 'succeeded' })
  await until(async () => !(await isPlanned()), 'the end of the clean-up')
  expect((await world.read(run.id)).next).toEqual([])
})
