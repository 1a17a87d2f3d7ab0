import { afterEach, expect, test } from 'vitest'
import { callAsRoot, eventually, passTime } from '../../testing/steward.ts'
import {
  backupsIn,
  bound,
  breaking,
  container,
  detailsOf,
  dns,
  ended,
  fire,
  isAt,
  openLab,
  setSystem,
  skipDays,
  snapshotsOf,
  turnOn,
  untilRun,
  updateProblems,
  openLabFor,
  update,
  vm,
} from './testing/lab.ts'
import { stepTime } from '../../changes/runs/testing/steps.ts'
import { cluster, params, type RunWorld } from '../../changes/runs/testing/world.ts'
import { passToNextTime, readSchedule, saveHourly, scheduleParams } from '../../changes/schedules/testing.ts'

let world: RunWorld
afterEach(() => world.end())

test.each(['9.2', '8.4'])('on PVE %s, the daily check counts with a token that can do nothing else', async (pve) => {
  world = await openLab({ pve })
  await turnOn(world, [vm, container])
  const { id, plan } = await saveHourly(world, { kind: 'guest-update-check', guests: { vmids: [vm, container, dns] } })
  const exec = pve === '8.4' ? 'VM.Monitor' : 'VM.GuestAgent.Unrestricted'
  expect(new Set(plan.token?.permissions.flatMap(({ privileges }) => privileges))).toEqual(new Set(['VM.Audit', exec]))
  expect(await fire(world, id)).toMatchObject({ state: 'succeeded' })
  const counts = await Promise.all(
    [vm, container, dns].map(async (vmid) => (await detailsOf(world, vmid)).count?.packages),
  )
  expect(counts).toEqual([1, 1, undefined])
})

test('a schedule rolls back unattended, skips the same versions, and tries newer ones', async () => {
  world = await openLab()
  await turnOn(world, [container])
  await setSystem(world, container, { packages: [breaking] })
  const { id } = await saveHourly(world, { kind: 'guest-updates', guests: { all: true } })
  expect(await fire(world, id)).toMatchObject({ state: 'failed', says: { key: 'guest-update.result-rolled-back' } })
  expect([(await readSchedule(world, id)).problem, await updateProblems(world)]).toEqual([null, [expect.anything()]])

  await setSystem(world, container, { packages: [breaking, { name: 'curl', from: '1', to: '2' }] })
  await fire(world, id)
  expect((await detailsOf(world, container)).history[0]).toMatchObject({ outcome: 'held-back' })
  expect(await setSystem(world, container)).toMatchObject({ installationsRun: 1 })

  await setSystem(world, container, { packages: [{ name: 'nginx', from: '1.0', to: '1.2' }] })
  expect(await fire(world, id)).toMatchObject({ state: 'succeeded' })
  expect(await updateProblems(world)).toEqual([])
})

test('a schedule does not update a guest that is still broken', async () => {
  world = await openLab({ ssh: false })
  await turnOn(world, [vm], { rollBack: false })
  await setSystem(world, vm, { packages: [breaking] })
  const { id } = await saveHourly(world, { kind: 'guest-updates', guests: { vmids: [vm] } })
  await fire(world, id)
  await setSystem(world, vm, { packages: [{ name: 'curl', from: '1', to: '2' }] })
  await fire(world, id)
  expect(await setSystem(world, vm)).toMatchObject({ installationsRun: 1 })
  expect(await updateProblems(world)).toMatchObject([{ severity: 'critical' }])
})

test('the schedule’s token makes snapshots and backups, and its successor deletes them', async () => {
  world = await openLab()
  await turnOn(world, [vm, bound])
  const { id } = await saveHourly(world, { kind: 'guest-updates', guests: { vmids: [vm, bound] } })
  expect(await fire(world, id)).toMatchObject({ state: 'succeeded' })
  const saved = async () => [...(await snapshotsOf(world, vm)), ...(await backupsIn(world))]
  expect(await saved()).toHaveLength(2)
  await passTime(world, 60)
  // Another list of guests needs another token.
  await saveHourly(world, { kind: 'guest-updates', guests: { vmids: [vm, bound, dns] } }, { id })
  await world.root.call('pauseSchedule', { params: scheduleParams(id), body: { paused: true } })
  await passTime(world, 60)
  await skipDays(world, 2)
  await eventually(async () => (await stepTime(world, 5), (await saved()).length === 0), 'the clean-up')
})

test('a container that is tagged later waits for root@pam, and pacman for a user', async () => {
  world = await openLab()
  await turnOn(world, [vm, container])
  await setSystem(world, vm, { os: 'arch' })
  const { id } = await saveHourly(world, { kind: 'guest-updates', guests: { tag: 'auto' } })
  await world.simulator.event('guest-set', { vmid: container, config: { tags: 'auto' } })
  expect(await fire(world, id)).toMatchObject({ state: 'failed', says: { key: 'schedule.containers-unconfirmed' } })
  await world.simulator.event('guest-set', { vmid: container, config: { tags: 'other' } })
  await world.simulator.event('guest-set', { vmid: vm, config: { tags: 'auto' } })
  expect(await fire(world, id)).toMatchObject({
    state: 'failed',
    says: { params: { names: 'web', words: expect.stringContaining('pacman') } },
  })
  for (const vmid of [vm, container]) expect(await setSystem(world, vmid)).toMatchObject({ installationsRun: 0 })
})

test('a scheduled snapshot waits until the update has ended', async () => {
  world = await openLab({ ssh: false })
  await turnOn(world, [vm])
  await setSystem(world, vm, { installSeconds: 300 })
  const action = { kind: 'snapshot' as const, guests: { vmids: [vm] }, 'keep-last': 2, keepDays: null }
  const schedule = await saveHourly(world, action, { inMinutes: 3 })
  const { id } = await world.start('guest-update', { vmid: vm })
  await untilRun(world, id, isAt('check'))
  expect(await snapshotsOf(world, vm)).toHaveLength(1)
  await ended(world, id)
  await eventually(async () => {
    await stepTime(world, 5)
    return (await readSchedule(world, schedule.id)).results[0]?.state === 'succeeded'
  }, 'the snapshot')
  expect(await snapshotsOf(world, vm)).toHaveLength(2)
})

test('another administrator can schedule VMs, but no container', async () => {
  world = await openLab()
  await turnOn(world, [vm, container])
  const user = { userid: 'noor@pve', password: 'steward-demo' }
  await callAsRoot(world.simulator, { method: 'POST', path: '/access/users', args: user })
  const args = { path: '/', users: 'noor@pve', roles: 'Administrator' }
  await callAsRoot(world.simulator, { method: 'PUT', path: '/access/acl', args })
  const by = world.steward.browser()
  await by.signIn(cluster, 'noor@pve')
  await expect(saveHourly(world, { kind: 'guest-updates', guests: { vmids: [container] } }, { by })).rejects.toThrow(
    /root@pam/,
  )
  expect(await world.plan('guest-update', { vmid: container }, by)).toMatchObject({ blocked: true })
  const guests = [{ vmid: container, settings: null }]
  expect(await by.refusal('saveGuestUpdateSettings', { params, body: { guests } })).toMatchObject({ status: 403 })

  const { id } = await saveHourly(world, { kind: 'guest-updates', guests: { all: true } }, { by })
  expect(await fire(world, id)).toMatchObject({ state: 'succeeded' })
  const installed = async (vmid: number) => (await setSystem(world, vmid)).installationsRun
  expect([await installed(vm), await installed(container)]).toEqual([1, 0])
})

test('a run that has lost its token continues when the schedule gets a new one', async () => {
  world = await openLab({ ssh: false })
  await setSystem(world, vm, { installSeconds: 60 })
  await turnOn(world, [vm])
  const action = { kind: 'guest-updates' as const, guests: { vmids: [vm] } }
  const { id, token, next } = await saveHourly(world, action)
  const run = next?.run ?? 0
  await passToNextTime(world, id)
  const [child] = (await untilRun(world, run, ({ runs }) => runs.length > 0)).runs
  await untilRun(world, child?.id ?? 0, isAt('wait'))
  const path = `/access/users/${token.replace('!', '/token/')}`
  await callAsRoot(world.simulator, { method: 'DELETE', path, args: {} })
  await untilRun(world, run, ({ pausedFor }) => pausedFor === 'sign-in')

  expect((await readSchedule(world, id)).problem).toMatchObject({ key: 'schedule.run-waits' })

  await saveHourly(world, action, { id })
  await ended(world, run)
  expect(await readSchedule(world, id)).toMatchObject({ problem: null, results: [{ run, state: 'succeeded' }] })
})

test('two update schedules run side by side, and take turns at the guest that they share', async () => {
  world = await openLab({ ssh: false })
  await turnOn(world, [vm, dns])
  const first = await saveHourly(world, { kind: 'guest-updates', guests: { vmids: [vm] } }, { inMinutes: 2 })
  const second = await saveHourly(world, { kind: 'guest-updates', guests: { vmids: [vm, dns] } }, { inMinutes: 3 })
  await setSystem(world, vm, { installSeconds: 60 })
  await passToNextTime(world, first.id)
  const run = await ended(world, second.next?.run ?? 0)
  expect([run.state, ...run.runs.map(({ subject }) => Number(subject.id))]).toEqual(['succeeded', dns, vm])
})

test('a rollback by hand ends the problem of an update, without waiting for the daily check', async () => {
  world = await openLabFor(vm, { packages: [breaking] }, { rollBack: false })
  await saveHourly(world, { kind: 'guest-update-check', guests: { vmids: [vm] } }, { inMinutes: 55 })
  const [offer] = (await update(world, vm)).next
  await passTime(world, 60)
  await world.run(offer?.runbook ?? '', offer?.input, { confirm: 'web' })
  await eventually(async () => {
    await stepTime(world, 20)
    return (await detailsOf(world, vm)).last?.isResolved
  }, 'the check')
  expect((await world.root.call('listSchedules', { params }))[0]?.results).toEqual([])
})
