import { afterEach, beforeEach, expect, test } from 'vitest'
import { expectEventually } from '../../../testing/expect-eventually.ts'
import { callAsRoot, guestsOf, waitUntilIdle, passTime, testClock, type TestBrowser } from '../../../testing/steward.ts'
import { cluster, openWorld, params, pressKey, type RunWorld } from '../testing/world.ts'

const hour = 3600

let world: RunWorld
beforeEach(async () => {
  world = await openWorld('home-lab')
})
afterEach(() => world.end())

const now = () => Math.floor(world.steward.clock.now() / 1000)
async function running(): Promise<number> {
  const guest = (await guestsOf(world.root, cluster)).find(
    (row) => row.kind === 'qemu' && row.state === 'running' && row.lock === null && row.ha === null,
  )
  return guest?.vmid ?? 0
}

/** Planned in the evening for a window that begins in two hours and lasts three. */
async function planStop(vmid: number, browser: TestBrowser = world.root) {
  const wanted = { runbook: 'guest-power', input: { vmid, action: 'stop' } }
  const { hash } = await world.plan(wanted.runbook, wanted.input, browser)
  const planned = { from: now() + 2 * hour, until: now() + 5 * hour }
  const { id } = await browser.call('startRun', { params, body: { ...wanted, hash, key: pressKey(), planned } })
  return { id, planned }
}
const decide = (id: number, what: 'cancel' | 'start-now' | 'keep-time') =>
  world.root.call('decideRun', { params: { cluster, run: String(id) }, body: { what } })
const reads = (id: number, part: object, browser = world.root) =>
  expectEventually(() => browser.call('readRun', { params: { cluster, run: String(id) } })).toMatchObject(part)
const isStopped = (vmid: number) =>
  expectEventually(async () => (await guestsOf(world.root, cluster)).find((row) => row.vmid === vmid)?.state).toBe(
    'stopped',
  )
const reported = async () =>
  (await world.root.call('listFindings', { params })).rows
    .filter((row) => row.rule === 'planned-change-stopped' && row.state === 'open')
    .map(({ subject }) => subject.id)

test('a run begins at its time, with the sign-in that was kept for it', async () => {
  const vmid = await running()
  const { id, planned } = await planStop(vmid)
  await reads(id, { state: 'paused', pausedFor: 'time', planned, may: { startNow: true, cancel: true } })
  expect((await world.root.call('listSessions')).map(({ run }) => run)).toEqual([null, id])
  await world.root.call('signOut')

  world.steward.clock.jump(2.5 * hour)
  await world.root.signIn(cluster)
  await reads(id, { state: 'succeeded', planned: null })
  expect((await world.root.call('listSessions')).map(({ run }) => run)).toEqual([null])
  await isStopped(vmid)
})

test('a run begins once by the wall clock, although the clock is set back before and after it', async () => {
  const vmid = await running()
  const { id } = await planStop(vmid)
  const { clock } = world.steward
  const stops = async () =>
    (await world.simulator.ask<{ tasks: { type: string; id: string }[] }>('/world')).tasks.filter(
      (task) => task.type.endsWith('stop') && task.id === String(vmid),
    ).length
  const before = await stops()
  clock.setWallClock(-hour)
  clock.jump(2.5 * hour)
  await waitUntilIdle()
  await world.root.signIn(cluster)
  await reads(id, { state: 'paused', pausedFor: 'time' })
  clock.setWallClock(hour)
  await reads(id, { state: 'succeeded' })
  for (const jump of [-hour, hour]) {
    clock.setWallClock(jump)
    await passTime(world, 10)
  }
  expect(await stops()).toBe(before + 1)
})

test('a run begins at its time after a restart, without a new sign-in', async () => {
  const vmid = await running()
  const { id } = await planStop(vmid)
  await world.restart()
  world.steward.clock.jump(2.5 * hour)
  const stateOf = async () =>
    (await world.simulator.ask<{ guests: { vmid: number; state: string }[] }>('/world')).guests.find(
      (guest) => guest.vmid === vmid,
    )?.state
  await expectEventually(stateOf).toBe('stopped')
  await world.root.signIn(cluster)
  await reads(id, { state: 'succeeded' })
  expect((await world.root.call('listSessions')).some(({ run }) => run !== null)).toBe(false)
})

test('if Steward was off for longer than a ticket is valid, this is reported, and the next sign-in starts the run', async () => {
  const { id } = await planStop(await running())
  const clock = testClock()
  clock.jump(2.2 * hour)
  await world.restart(clock)
  const other = world.steward.browser()
  await other.signIn(cluster, 'auditor@pve')
  const reportedTo = async (browser: TestBrowser) =>
    (await browser.call('listFindings', { params })).rows
      .filter((row) => row.rule === 'planned-change-stopped' && row.state === 'open')
      .map(({ subject }) => subject.id)
  await expectEventually(() => reportedTo(other)).toEqual([`runs/${id}`])
  await world.root.signIn(cluster)
  await reads(id, { state: 'succeeded' })
  await expectEventually(reported).toEqual([])
})

test('ending the kept sign-in, or cancelling, also removes the planned time', async () => {
  const vmid = await running()
  const first = await planStop(vmid)
  const kept = (await world.root.call('listSessions')).find(({ run }) => run === first.id)
  await world.root.call('endSession', { body: { id: kept?.id ?? '' } })
  await reads(first.id, { state: 'needs-attention', problem: { key: 'planned.signed-out' } })
  const other = await planStop(vmid)
  await decide(other.id, 'cancel')
  await reads(other.id, { state: 'cancelled' })
  expect((await world.root.call('listSessions')).map(({ run }) => run)).toEqual([null])
})

test('after a missed time the run does not begin by itself, but a user may start it', async () => {
  const { id } = await planStop(await running())
  world.steward.clock.jump(6 * hour)
  await reads(id, { state: 'needs-attention', problem: { key: 'planned.missed' } })
  await decide(id, 'start-now')
  await reads(id, { state: 'succeeded' })
})

test('a changed situation keeps the run from beginning', async () => {
  const vmid = await running()
  const args = { path: `/vms/${vmid}`, users: 'auditor@pve', roles: 'PVEVMUser' }
  await callAsRoot(world.simulator, { method: 'PUT', path: '/access/acl', args })
  const auditor = world.steward.browser()
  await auditor.signIn(cluster, 'auditor@pve')
  const theirs = await planStop(vmid, auditor)
  await callAsRoot(world.simulator, { method: 'PUT', path: '/access/acl', args: { ...args, delete: 1 } })
  const own = await planStop(vmid)
  const guest = (await guestsOf(world.root, cluster)).find((row) => row.vmid === vmid)
  const path = `/nodes/${guest?.node}/qemu/${vmid}/config`
  await callAsRoot(world.simulator, { method: 'PUT', path, args: { lock: 'backup' } })
  world.steward.clock.jump(3 * hour)
  await reads(theirs.id, { state: 'needs-attention', problem: { key: 'planned.missing' } })
  await reads(own.id, { state: 'needs-attention', steps: [{ state: 'waiting' }] })
})

test('a failed run is reported until the same change has succeeded', async () => {
  const vmid = await running()
  const guest = (await guestsOf(world.root, cluster)).find((row) => row.vmid === vmid)
  const target = world.simulator.nodes.find(({ name }) => name !== guest?.node)?.name ?? ''
  await world.simulator.event('peers-refuse', { node: target })
  const planned = { from: now(), until: now() + hour }
  const { id } = await world.start('guest-migrate', { vmid, target }, { planned })
  await reads(id, { state: 'failed' })
  await expectEventually(reported).toEqual([`runs/${id}`])
  await world.simulator.event('peers-refuse', { node: target, on: false })
  const again = await world.start('guest-migrate', { vmid, target })
  // Its disks are on the node, and may be large.
  await reads(again.id, { steps: [{ state: 'doing' }] })
  await world.simulator.advance(hour)
  expect(await world.settled(again.id)).toMatchObject({ state: 'succeeded' })
  await expectEventually(reported).toEqual([])
})

test('a planned run waits for an active one on the same object, and reserves nothing before', async () => {
  const vmid = await running()
  const { id } = await planStop(vmid)
  expect((await world.plan('guest-power', { vmid, action: 'stop' })).busyWith).toBeNull()
  await world.root.call('changeFreeze', { params, body: { frozen: true, reason: 'inventory' } })
  world.steward.clock.jump(3 * hour)
  await reads(id, { state: 'paused', pausedFor: 'freeze' })
  expect((await world.plan('guest-power', { vmid, action: 'stop' })).busyWith).toBeNull()
  await world.root.call('changeFreeze', { params, body: { frozen: false } })
  await reads(id, { state: 'succeeded' })
})

test('invalid times, and changes that need a user, are refused', async () => {
  const wanted = { runbook: 'guest-power', input: { vmid: await running(), action: 'stop' } }
  const { hash } = await world.plan(wanted.runbook, wanted.input)
  const ask = (planned: { from: number; until: number }) =>
    world.root.refusal('startRun', { params, body: { ...wanted, hash, key: pressKey(), planned } })
  for (const planned of [
    { from: now() - 2 * hour, until: now() - hour },
    { from: now() + 2 * hour, until: now() + hour },
    { from: now() + hour, until: now() + 40 * hour },
    { from: now() + 8 * 24 * hour, until: now() + 8 * 24 * hour + 1 },
  ])
    expect(await ask(planned)).toMatchObject({ code: 'bad-input' })
  const update = { runbook: 'cluster-update', input: { runningGuests: 'shutdown' } }
  const plan = await world.plan(update.runbook, update.input)
  const confirm = plan.confirm ?? undefined
  const body = { ...update, hash: plan.hash, key: pressKey(), confirm, planned: { from: now(), until: now() + hour } }
  expect(plan.blocked).toBe(false)
  expect(await world.root.refusal('startRun', { params, body })).toMatchObject({ code: 'bad-input' })
})

test('a repeated request returns the same id before and after the schedule fires', async () => {
  const wanted = { runbook: 'guest-power', input: { vmid: await running(), action: 'stop' } }
  const { hash } = await world.plan(wanted.runbook, wanted.input)
  const body = { ...wanted, hash, key: pressKey(), planned: { from: now() + hour, until: now() + 2 * hour } }
  const start = () => world.root.call('startRun', { params, body })
  const [first, other] = await Promise.all([start(), start()])
  expect(other).toEqual(first)
  expect(await world.root.call('listRuns', { params })).toMatchObject([{ id: first.id, pausedFor: 'time' }])
  await decide(first.id, 'start-now')
  await reads(first.id, { state: 'succeeded' })
  expect(await start()).toEqual(first)
  expect(await world.root.call('listRuns', { params })).toMatchObject([{ id: first.id, planned: null }])
})
