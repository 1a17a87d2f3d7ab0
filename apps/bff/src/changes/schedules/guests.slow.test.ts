import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { GuestSelector, ScheduleAction } from '@steward/contracts'
import type { RawCall } from '@steward/pve-client'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { expectEventually } from '../../testing/expect-eventually.ts'
import { callAsRoot, guestsOf, passTime, testClock } from '../../testing/steward.ts'
import { cluster, openWorldOf, params, type RunWorld } from '../runs/testing/world.ts'
import {
  fire,
  hourly,
  nowOf,
  passToNextTime,
  readSchedule,
  waitForScheduleResult,
  saveHourly,
  scheduleParams,
} from './testing.ts'

let world: RunWorld
beforeEach(async () => {
  world = await openWorldOf({
    nodes: [{ name: 'pve' }],
    storages: [{ id: 'local-lvm', type: 'lvmthin', content: 'images,rootdir', total: 2 ** 40, used: 0 }],
    guests: [101, 102].map((vmid) => ({
      vmid,
      name: `web${vmid}`,
      node: 'pve',
      config: { memory: '192', scsi0: `local-lvm:vm-${vmid}-disk-0,size=8G` },
    })),
  })
})
afterEach(() => world.end())

const pve = (method: RawCall['method'], path: string, args: RawCall['args'] = {}) =>
  callAsRoot(world.simulator, { method, path, args })
const namesIn = async (path: string, field: string) =>
  ((await pve('GET', path)) as Record<string, string>[]).map((row) => row[field] ?? '').toSorted()
const snapshotsOf = async (vmid: number) =>
  (await namesIn(`/nodes/pve/qemu/${vmid}/snapshot`, 'name')).filter((name) => name !== 'current')
const tokensOf = async (user: string) =>
  (await namesIn(`/access/users/${user}/token`, 'tokenid')).flatMap((name) =>
    name.startsWith('steward-schedule') ? `${user}!${name}` : [],
  )
const guest = async (vmid: number) => (await guestsOf(world.root, cluster)).find((candidate) => candidate.vmid === vmid)
const snapshots = (guests: GuestSelector): ScheduleAction => ({
  kind: 'snapshot',
  guests,
  'keep-last': 2,
  keepDays: null,
})
const single = { vmids: [101] }
const setPaused = (id: number, paused: boolean, by = world.root) =>
  by.call('pauseSchedule', { params: scheduleParams(id), body: { paused } })
const decide = (run: number | undefined, what: 'start-now' | 'cancel') =>
  world.root.call('decideRun', { params: { cluster, run: String(run) }, body: { what } })

async function restartAfter(seconds: number) {
  const clock = testClock()
  clock.jump(nowOf(world) + seconds - clock.now() / 1000)
  await world.steward.end(true)
  await world.simulator.advance(seconds)
  await world.restart(clock)
  await world.root.signIn(cluster)
}

const noorsRole = { path: '/vms/101', users: 'noor@pve', roles: 'PVEVMAdmin' }
async function signInAsNoor() {
  await pve('POST', '/access/users', { userid: 'noor@pve', password: 'steward-demo' })
  await pve('PUT', '/access/acl', noorsRole)
  const noor = world.steward.browser()
  await noor.signIn(cluster, 'noor@pve')
  return noor
}

test('snapshots go through their retention and a restart, and others are left alone', async () => {
  await pve('POST', '/nodes/pve/qemu/101/snapshot', { snapname: 'mine' })
  await passTime(world, 30)
  const { id, plan, body } = await saveHourly(world, snapshots(single))
  expect(plan.token?.permissions[0]).toEqual({ path: '/vms/101', privileges: ['VM.Audit', 'VM.Snapshot'] })
  expect(await world.root.call('saveSchedule', { params, body })).toMatchObject({ id })
  const { run } = await fire(world, id)
  expect(await world.read(run ?? 0)).toMatchObject({ state: 'succeeded', user: 'root@pam' })
  const [first] = await snapshotsOf(101)
  await fire(world, id)
  const [, second] = await snapshotsOf(101)
  await restartAfter(0)
  expect(await fire(world, id)).toMatchObject({ state: 'succeeded', missedBefore: 0 })
  expect(first).toMatch(/^auto-/)
  expect(await snapshotsOf(101)).toEqual([second, expect.stringMatching(/^auto-/), 'mine'])
  expect(await snapshotsOf(102)).toEqual([])
})

test('two schedules of the same minute both reach every guest, and a locked one holds up no other', async () => {
  await world.simulator.event('guest-set', { vmid: 101, lock: 'backup' })
  const first = await saveHourly(world, snapshots({ all: true }), { inMinutes: 2 })
  const second = await saveHourly(world, snapshots({ all: true }), { inMinutes: 2 })
  await passToNextTime(world, second.id)
  await expectEventually(() => passTime(world, 2).then(() => snapshotsOf(102))).toHaveLength(2)
  await world.simulator.event('guest-set', { vmid: 101, lock: null })
  for (const { id } of [first, second])
    expect(await waitForScheduleResult(world, id, 0)).toMatchObject({ state: 'succeeded' })
  expect(await snapshotsOf(101)).toHaveLength(2)
})

test('removing a cluster removes the tokens of its schedules', async () => {
  await saveHourly(world, snapshots(single))
  await world.root.call('removeConnection', { params, body: { removeReader: false } })
  expect(await tokensOf('root@pam')).toEqual([])
})

test('a guest that is tagged later joins the schedule', async () => {
  const { id } = await saveHourly(world, snapshots({ tag: 'nightly' }))
  expect(await fire(world, id)).toMatchObject({ state: 'failed', says: { key: 'schedule.no-guests' } })
  expect((await readSchedule(world, id)).problem).toMatchObject({ key: 'schedule.no-guests' })
  await pve('PUT', '/nodes/pve/qemu/102/config', { tags: 'nightly' })
  expect(await fire(world, id)).toMatchObject({ state: 'succeeded' })
  expect([await snapshotsOf(101), await snapshotsOf(102)]).toEqual([[], [expect.stringMatching(/^auto-/)]])
  expect((await readSchedule(world, id)).problem).toBeNull()
})

test('a guest that is shut down by schedule is stopped on purpose, until its start', async () => {
  const shutdown = await saveHourly(world, { kind: 'shutdown', guests: single })
  const start = await saveHourly(world, { kind: 'start', guests: single }, { inMinutes: 40 })
  expect(await fire(world, shutdown.id)).toMatchObject({ state: 'succeeded' })
  await expectEventually(() => guest(101)).toMatchObject({ state: 'stopped', offOnPurpose: expect.anything() })
  expect(await fire(world, start.id)).toMatchObject({ state: 'succeeded' })
  await expectEventually(() => guest(101)).toMatchObject({ state: 'running' })
})

test('after downtime a snapshot is caught up once, but not a shutdown whose start is due, nor a late reboot', async () => {
  const snapshot = await saveHourly(world, snapshots({ vmids: [102] }))
  const shutdown = await saveHourly(world, { kind: 'shutdown', guests: single })
  await saveHourly(world, { kind: 'start', guests: single }, { inMinutes: 30 })
  const daily = hourly(world, { kind: 'reboot', guests: single })
  const due = new Date((nowOf(world) + 1200) * 1000)
  daily.recurrence.cron = `${due.getUTCMinutes()} ${due.getUTCHours()} * * *`
  const { hash } = await world.root.call('planSchedule', { params, body: daily })
  const reboot = await world.root.call('saveSchedule', { params, body: { ...daily, hash } })
  await restartAfter(2 * 3600 + 45 * 60)
  expect(await waitForScheduleResult(world, snapshot.id, 0)).toMatchObject({ state: 'succeeded', missedBefore: 2 })
  expect(await snapshotsOf(102)).toHaveLength(1)
  expect(await waitForScheduleResult(world, shutdown.id, 0)).toMatchObject({
    state: 'missed',
    says: { key: 'schedule.overtaken' },
  })
  expect(await waitForScheduleResult(world, reboot.id, 0)).toMatchObject({
    state: 'missed',
    says: { key: 'schedule.missed' },
  })
  expect(await guest(101)).toMatchObject({ state: 'running' })
})

test('the next time can be skipped or started now, and a paused schedule does not fire', async () => {
  const { id, next } = await saveHourly(world, snapshots(single))
  await decide(next?.run, 'start-now')
  expect(await waitForScheduleResult(world, id, 0)).toMatchObject({ state: 'succeeded', run: next?.run })
  const waiting = await readSchedule(world, id)
  expect(waiting.next?.at).toBe(next?.at)
  await decide(waiting.next?.run, 'cancel')
  expect((await readSchedule(world, id)).next?.at).toBe((next?.at ?? 0) + 3600)
  expect(await setPaused(id, true)).toMatchObject({ paused: { by: 'root@pam' }, next: null, problem: null })
  await passTime(world, 90 * 60)
  await world.root.signIn(cluster)
  expect(await setPaused(id, false)).toMatchObject({
    next: { at: (next?.at ?? 0) + 7200 },
    results: [{ state: 'skipped' }, { state: 'succeeded' }],
  })
  expect(await snapshotsOf(101)).toHaveLength(1)
})

test('an edit replaces the token only if the permissions change, and removal takes it away', async () => {
  const { id, token } = await saveHourly(world, snapshots(single))
  const later = await saveHourly(world, snapshots(single), { id, inMinutes: 30 })
  expect(later).toMatchObject({ id, token, plan: { token: { calls: [] } } })
  const other = await saveHourly(world, snapshots({ vmids: [102] }), { id })
  expect(other.token).not.toBe(token)
  expect(await tokensOf('root@pam')).toEqual([other.token])
  const { dataDir } = world.steward
  const files = readdirSync(dataDir, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile())
  const onDisk = files.map(({ parentPath, name }) => readFileSync(join(parentPath, name), 'latin1')).join()
  expect(onDisk).toContain(other.token)
  expect(onDisk + world.steward.log()).not.toContain(`${other.token}=`)
  expect(await world.root.call('removeSchedule', { params: scheduleParams(id) })).toEqual({ tokenLeft: null })
  expect([await tokensOf('root@pam'), await world.root.call('listSchedules', { params })]).toEqual([[], []])
})

test('users schedule only what they may do, see only their own, and pause when they lose the permission', async () => {
  const roots = await saveHourly(world, { kind: 'start', guests: { vmids: [102] } })
  const noor = await signInAsNoor()
  for (const guests of [{ vmids: [102] }, { tag: 'nightly' }, { all: true as const }]) {
    const body = hourly(world, { kind: 'reboot', guests })
    const { blocked, hash } = await noor.call('planSchedule', { params, body })
    const { code } = await noor.refusal('saveSchedule', { params, body: { ...body, hash } })
    expect([blocked, code]).toEqual([true, 'run-blocked'])
  }
  expect(await noor.refusal('removeSchedule', { params: scheduleParams(roots.id) })).toMatchObject({ status: 404 })
  const { id } = await saveHourly(world, { kind: 'reboot', guests: single }, { by: noor })
  expect(await noor.call('listSchedules', { params })).toMatchObject([{ id, owner: 'noor@pve', paused: null }])

  await pve('PUT', '/access/acl', { ...noorsRole, delete: 1 })
  await passToNextTime(world, id)
  await expectEventually(() => readSchedule(world, id)).toMatchObject({
    paused: { by: null },
    problem: { key: 'schedule.permission-lost' },
    results: [],
  })
  expect((await setPaused(id, false)).paused).not.toBeNull()
  await pve('PUT', '/access/acl', noorsRole)
  expect((await setPaused(id, false)).paused).toBeNull()
  expect(await fire(world, id)).toMatchObject({ state: 'succeeded' })
})

test('a schedule waits for the commands that only an administrator may run', async () => {
  const { id, plan, token, paused } = await saveHourly(world, snapshots(single), { by: await signInAsNoor() })
  expect(paused).not.toBeNull()
  expect(plan.token?.adminCommands).toEqual([
    'pveum role add StewardSnapshot --privs VM.Audit,VM.Snapshot',
    `pveum acl modify /vms/101 --tokens '${token}' --roles StewardSnapshot --propagate 0`,
  ])
  await pve('POST', '/access/roles', { roleid: 'StewardSnapshot', privs: 'VM.Audit,VM.Snapshot' })
  await pve('PUT', '/access/acl', { path: '/vms/101', tokens: token, roles: 'StewardSnapshot', propagate: 0 })
  await setPaused(id, false)
  expect(await fire(world, id)).toMatchObject({ state: 'succeeded' })
})

test('a revoked token pauses the schedule, and saving it again creates a new one', async () => {
  const { id, token } = await saveHourly(world, snapshots(single))
  await pve('DELETE', `/access/users/${token.replace('!', '/token/')}`)
  await passToNextTime(world, id)
  await expectEventually(() => readSchedule(world, id)).toMatchObject({ problem: { key: 'schedule.token-refused' } })
  expect(await saveHourly(world, snapshots(single), { id })).toMatchObject({ paused: null, problem: null })
  expect(await fire(world, id)).toMatchObject({ state: 'succeeded' })
})

test('a new guest does not inherit the schedule of its VMID', async () => {
  const { id } = await saveHourly(world, { kind: 'start', guests: single })
  await pve('POST', '/nodes/pve/qemu/101/status/stop')
  await passTime(world, 60)
  await pve('DELETE', '/nodes/pve/qemu/101')
  await passTime(world, 60)
  await pve('POST', '/nodes/pve/qemu', { vmid: 101, name: 'payroll', scsi0: 'local-lvm:8' })
  await passTime(world, 60)
  expect(await fire(world, id)).toMatchObject({ state: 'failed', says: { key: 'schedule.no-guests' } })
  expect(await guest(101)).toMatchObject({ name: 'payroll', state: 'stopped' })
  expect((await readSchedule(world, id)).title.params).toEqual({ target: '101' })
})
