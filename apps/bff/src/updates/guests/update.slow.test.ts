import { afterEach, expect, test } from 'vitest'
import { stepTime } from '../../changes/runs/testing/steps.ts'
import { expectEventually } from '../../testing/expect-eventually.ts'
import { callAsRoot, eventually, passTime } from '../../testing/steward.ts'
import { cluster, params, type RunWorld } from '../../changes/runs/testing/world.ts'
import {
  backupsIn,
  bound,
  breaking,
  check,
  container,
  detailsOf,
  dns,
  ended,
  harmless,
  isAt,
  openLab,
  openLabFor,
  ranSteps,
  setSystem,
  skipDays,
  snapshotsOf,
  turnOn,
  untilRun,
  update,
  updateProblems,
  vm,
} from './testing/lab.ts'

let world: RunWorld
afterEach(() => world.end())

async function passCleanUp(isDone: () => Promise<boolean>) {
  await eventually(
    async () =>
      (await world.root.call('listRuns', { params })).some(({ runbook }) => runbook === 'guest-update-clean-up'),
    'the clean-up to be scheduled',
  )
  await skipDays(world, 2)
  await eventually(async () => (await stepTime(world, 5), isDone()), 'the clean-up')
}

test.each([
  ['VM', vm],
  ['container', container],
])('a %s is updated after a snapshot, which goes two days later', async (_, vmid) => {
  world = await openLabFor(vmid, {
    packages: [harmless, { name: 'qemu-guest-agent', from: '1', to: '2', restartsAgent: true }],
  })
  const run = await update(world, vmid)
  expect(run).toMatchObject({ state: 'succeeded', told: { key: 'guest-update.result-updated', params: { count: 2 } } })
  expect(ranSteps(run)).toEqual(['take', 'install'])
  expect(await detailsOf(world, vmid)).toMatchObject({
    count: { packages: 0 },
    history: [{ run: run.id, outcome: 'updated', log: expect.stringContaining('openssl') }],
  })
  expect(await snapshotsOf(world, vmid)).toEqual([expect.stringMatching(/^pre-update-/)])
  await passCleanUp(async () => (await snapshotsOf(world, vmid)).length === 0)
})

test('the problem of a failed update is not resolved by starting another', async () => {
  world = await openLabFor(vm, { packages: [breaking] })
  const first = await update(world, vm)
  await setSystem(world, vm, { installSeconds: 600 })
  const { id } = await world.start('guest-update', { vmid: vm })
  await untilRun(world, id, isAt('wait'))
  expect(await updateProblems(world)).toMatchObject([{ params: { run: first.id } }])
})

test('a replaced library leads to a reboot, and a page that answers 500 to a rollback', async () => {
  world = await openLabFor(vm, { packages: [{ ...breaking, breaksBy: 'http-500', isLoadedLibrary: true }] })
  const run = await update(world, vm)
  expect(ranSteps(run)).toEqual(['take', 'install', 'reboot', 'restart', 'rollback', 'start'])
  expect(run.problem?.params).toMatchObject({ names: 'HTTP :80 (200 → 500)' })
})

test('a guest that is migrated during its update is checked and rolled back on its new node', async () => {
  world = await openLab({ ssh: false, nodes: ['pve', 'other'], storage: { type: 'rbd', shared: true } })
  await setSystem(world, vm, { packages: [breaking], installSeconds: 60 })
  await turnOn(world, [vm])
  const { id } = await world.start('guest-update', { vmid: vm })
  await untilRun(world, id, isAt('wait'))
  const args = { target: 'other', online: 1 }
  await callAsRoot(world.simulator, { method: 'POST', path: `/nodes/pve/qemu/${vm}/migrate`, args })
  expect((await ended(world, id)).problem).toMatchObject({
    key: 'guest-update.result-rolled-back',
    params: { context: 'migration', node: 'other' },
  })
})

test('an installation that a migration has cut off is finished and checked on the new node', async () => {
  world = await openLab({ nodes: ['pve', 'other'], storage: { type: 'rbd', shared: true } })
  await setSystem(world, container, { installSeconds: 60 })
  await turnOn(world, [container])
  const { id } = await world.start('guest-update', { vmid: container })
  await untilRun(world, id, isAt('wait'))
  const args = { target: 'other', restart: 1 }
  await callAsRoot(world.simulator, { method: 'POST', path: `/nodes/pve/lxc/${container}/migrate`, args })
  const run = await ended(world, id)
  expect(ranSteps(run)).toEqual(['take', 'install', 'resume'])
  expect(run.told).toMatchObject({ key: 'guest-update.result-updated', params: { context: 'migration' } })
  expect(await setSystem(world, container)).toMatchObject({ packages: [] })
})

test('after a restart of Steward an update goes on without a sign-in, and a cancel says that it is unchecked', async () => {
  world = await openLabFor(vm, { packages: [{ ...harmless, needsReboot: true }] })
  const { id } = await world.start('guest-update', { vmid: vm })
  await untilRun(world, id, isAt('wait'))
  await world.restart()
  const reboots = { method: 'GET', path: '/nodes/pve/tasks', args: { typefilter: 'qmreboot' } } as const
  await expectEventually(() => stepTime(world, 5).then(() => callAsRoot(world.simulator, reboots))).toHaveLength(1)
  await world.root.signIn(cluster)
  await world.root.call('decideRun', { params: { cluster, run: String(id) }, body: { what: 'cancel' } })
  expect((await ended(world, id)).problem?.key).toBe('guest-update.cancelled-unchecked')
})

test('a restart that helps makes the rollback unnecessary', async () => {
  world = await openLabFor(vm, { packages: [{ ...breaking, healedByRestart: true }] })
  const run = await update(world, vm)
  expect(run).toMatchObject({ state: 'succeeded', told: { key: 'guest-update.result-restarted' } })
  expect(ranSteps(run)).toEqual(['take', 'install', 'restart'])
})

test.each([
  [true, ['take', 'install', 'reboot'], 'guest-update.result-updated'],
  [false, ['take', 'install'], 'guest-update.result-needs-reboot'],
])('a needed reboot with the setting %s', async (reboot, steps, key) => {
  world = await openLabFor(vm, { packages: [{ ...harmless, needsReboot: true }] }, { reboot })
  const run = await update(world, vm)
  expect([ranSteps(run), run.told?.key]).toEqual([steps, key])
})

test('a container with a bind mount gets a backup that prunes nothing, and is only restored on request', async () => {
  world = await openLabFor(bound, { packages: [breaking] })
  await callAsRoot(world.simulator, { method: 'PUT', path: '/storage/local', args: { 'prune-backups': 'keep-last=1' } })
  await callAsRoot(world.simulator, {
    method: 'POST',
    path: '/nodes/pve/vzdump',
    args: { vmid: bound, storage: 'local' },
  })
  await passTime(world, 600)
  const { plan, id } = await world.start('guest-update', { vmid: bound })
  expect(plan.checks.map(({ says }) => says.key)).toEqual(
    expect.arrayContaining(['guest-update.will-back-up', 'backup.left-out-bind', 'guest-update.will-offer-restore']),
  )
  const run = await ended(world, id)
  expect([run.state, ranSteps(run)]).toEqual(['partly', ['backup', 'install', 'restart']])
  const backups = await backupsIn(world)
  expect(backups.map((backup) => backup.protected === 1)).toEqual([false, true])
  expect(run.next).toMatchObject([{ runbook: 'guest-restore', input: { archive: backups[1]?.volid, over: true } }])
  const restore = await world.start('guest-restore', run.next[0]?.input, { confirm: 'media' })
  expect(await ended(world, restore.id)).toMatchObject({ state: 'succeeded' })
  expect(await setSystem(world, bound)).toMatchObject({ broken: [], packages: [{ name: 'nginx' }] })
  await world.simulator.event('guest-set', { vmid: bound, state: 'running' })
  await passTime(world, 120)
  await check(world, bound)
  expect(await updateProblems(world)).toMatchObject([{ rule: 'guest-update-backup-left' }])
})

test('the backup of a good update is deleted later', async () => {
  world = await openLabFor(bound)
  expect(await update(world, bound)).toMatchObject({ state: 'succeeded' })
  expect(await backupsIn(world)).toHaveLength(1)
  await passCleanUp(async () => (await backupsIn(world)).length === 0)
})

test('the plan is blocked if the storage allows no further protected backup, and if there is no storage', async () => {
  world = await openLabFor(bound)
  const obstacle = async () => {
    const { blocked, checks } = await world.plan('guest-update', { vmid: bound })
    return blocked && checks.find(({ level }) => level === 'block')?.says.key
  }
  await callAsRoot(world.simulator, { method: 'PUT', path: '/storage/local', args: { 'max-protected-backups': 0 } })
  expect(await obstacle()).toBe('guest-update.protected-limit')
  await turnOn(world, [bound], { backupStorage: 'gone' })
  expect(await obstacle()).toBe('guest-update.no-way-back')
})

test('the reboot waits for a backup that has begun during the installation', async () => {
  world = await openLabFor(vm, { packages: [{ ...harmless, needsReboot: true }], installSeconds: 600 })
  const { id } = await world.start('guest-update', { vmid: vm })
  await untilRun(world, id, isAt('wait'))
  await world.simulator.event('guest-set', { vmid: vm, lock: 'backup' })
  for (const seconds of [600, 10, 10]) await passTime(world, seconds)
  expect(isAt('reboot')(await world.read(id))).toBe(false)
  await world.simulator.event('guest-set', { vmid: vm, lock: null })
  expect(await ended(world, id)).toMatchObject({ told: { key: 'guest-update.result-updated' } })
})

test('a reboot that fails is still reported as needed', async () => {
  world = await openLabFor(vm, { packages: [{ ...harmless, needsReboot: true }] })
  const { id } = await world.start('guest-update', { vmid: vm })
  await untilRun(world, id, isAt('install'))
  await world.simulator.event('guest-lock-file-hold', { vmid: vm })
  expect(await ended(world, id)).toMatchObject({ told: { key: 'guest-update.result-needs-reboot' } })
})

test('an update is only exported as a script that starts it in Steward', async () => {
  world = await openLabFor(vm)
  for (const request of [
    { runbook: 'guest-update', input: { vmid: vm } },
    { runbook: 'guests-update', input: { vmids: [vm] } },
  ])
    expect(await world.root.refusal('exportRun', { params, body: { ...request, form: 'shell' } })).toMatchObject({
      reason: { key: 'export-conditional' },
    })
  const body = { runbook: 'guest-update', input: { vmid: vm }, form: 'curl' } as const
  expect((await world.root.call('exportRun', { params, body })).text).toContain('"runbook":"guest-update"')
})

test('a restart of Steward in every step repeats nothing', async () => {
  world = await openLabFor(vm, { packages: [breaking] })
  const { id, plan } = await world.start('guest-update', { vmid: vm })
  for (const step of plan.steps.slice(0, -2)) {
    await untilRun(world, id, isAt(step.id))
    await world.restart()
    await world.root.signIn(cluster)
  }
  expect(await ended(world, id)).toMatchObject({ state: 'undone' })
  expect(await setSystem(world, vm)).toMatchObject({ installationsRun: 1, broken: [] })
  const tasks: { type: string }[] = Object(
    await callAsRoot(world.simulator, { method: 'GET', path: '/nodes/pve/tasks', args: { vmid: vm } }),
  )
  const writes = tasks.map(({ type }) => type).filter((type) => /snapshot|reboot|rollback/.test(type))
  expect(writes.toSorted()).toEqual(['qmreboot', 'qmrollback', 'qmsnapshot'])
})

test('a lock that another process keeps ends the update with nothing installed, and without its snapshot', async () => {
  world = await openLabFor(vm)
  const { id } = await world.start('guest-update', { vmid: vm })
  await untilRun(world, id, isAt('record'))
  await setSystem(world, vm, { locked: true })
  expect(await ended(world, id)).toMatchObject({ state: 'failed', problem: { key: 'guest-update.result-locked' } })
  expect(await snapshotsOf(world, vm)).toEqual([])
})

test('a failed installation is reported, but a guest that works is not rolled back', async () => {
  world = await openLabFor(vm, { installFails: true })
  const run = await update(world, vm)
  expect([run.problem?.key, ranSteps(run)]).toEqual(['guest-update.result-install-failed', ['take', 'install']])
})

test('a guest that others depend on is updated last and alone', async () => {
  world = await openLab()
  await turnOn(world, [container, dns])
  await turnOn(world, [vm], { isCritical: true })
  const { id, plan } = await world.start('guests-update', { vmids: [vm, container, bound, dns] })
  expect(plan.checks).toContainEqual(expect.objectContaining({ id: `${bound}/settings`, level: 'warning' }))
  const { state, runs } = await ended(world, id)
  expect([state, runs.map(({ subject }) => Number(subject.id))]).toEqual(['succeeded', [container, dns, vm]])
  const [first, second, last] = runs
  expect(second?.startedAt).toBeLessThan(first?.endedAt ?? 0)
  expect(last?.startedAt).toBeGreaterThanOrEqual(Math.max(first?.endedAt ?? Infinity, second?.endedAt ?? Infinity))
})

test('no further guest is updated after the second one breaks', async () => {
  world = await openLab()
  for (const vmid of [vm, container]) await setSystem(world, vmid, { packages: [breaking] })
  await turnOn(world, [vm, container], { rollBack: false })
  await turnOn(world, [dns], { isCritical: true })
  const { id } = await world.start('guests-update', { vmids: [vm, container, dns] })
  expect(await ended(world, id)).toMatchObject({ state: 'partly', runs: [{ state: 'partly' }, { state: 'partly' }] })
  expect(await setSystem(world, dns)).toMatchObject({ installationsRun: 0 })
})
