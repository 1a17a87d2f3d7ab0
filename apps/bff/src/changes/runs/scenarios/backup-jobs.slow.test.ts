import { afterEach, beforeEach, expect, test } from 'vitest'
import { openBackupWorld } from '../../../backups/history/testing/world.ts'
import { callAsRoot, eventually } from '../../../testing/steward.ts'
import { cluster, params, pressKey, type RunWorld } from '../testing/world.ts'
import { failedChecksOf } from './safety/testing.ts'

let world: RunWorld
beforeEach(async () => void (world = await openBackupWorld()))
afterEach(() => world.end())

const id = 'nightly'
async function jobs() {
  const { data } = JSON.parse((await world.root.get(`/api/clusters/${cluster}/pve/cluster/backup`)).text)
  return data.map((job: object) => ({ ...job, 'next-run': 0 }))
}
const backupsOf = async (vmid: number) =>
  (await world.root.call('listBackups', { params: { cluster, vmid: String(vmid) } })).rows.map(({ volid }) => volid)
async function undo(run: number) {
  await world.root.call('decideRun', { params: { cluster, run: String(run) }, body: { what: 'undo' } })
  await eventually(async () => (await world.read(run)).state === 'undone', 'the undo')
}

test('editing and removing a job keep the options that Steward does not know, and can be undone', async () => {
  const [before] = await jobs()
  const edit = await world.run('backup-job-edit', { id, vmids: [101], schedule: 'sun 01:00', retention: 'storage' })
  const { all: _all, 'prune-backups': _keep, ...others } = before
  expect(await jobs()).toEqual([{ ...others, vmid: '101', schedule: 'sun 01:00' }])
  await undo(edit.id)
  expect(await jobs()).toEqual([before])

  const removal = await world.run('backup-job-remove', { id })
  expect(await jobs()).toEqual([])
  await undo(removal.id)
  expect(await jobs()).toEqual([before])
})

test.each([
  [{ schedule: 'mon..fri 22' }, ['warning job.schedule-minute']],
  [{ schedule: 'every night' }, ['block job.schedule-invalid']],
  [{ schedule: '2020-01-01 02:00' }, ['block job.schedule-never']],
  [{ storage: 'local-lvm' }, ['block backup.no-content']],
  [{ pool: 'none' }, ['warning job.dropped', 'block job.no-pool']],
  [{ vmids: [101, 102, 999] }, ['warning job.unknown-guests']],
  [{ 'keep-last': 2 }, ['warning job.retention', 'warning job.replaces', 'warning job.replaces']],
  [{ id: 'other', comment: 'x' }, ['block job.not-found']],
])('the plan of the edit %j has %j', async (input, checks) => {
  expect(failedChecksOf(await world.plan('backup-job-edit', { id, ...input }))).toEqual(checks)
})

test('the effect of a new retention is unknown while the storage is off', async () => {
  await callAsRoot(world.simulator, { method: 'PUT', path: '/storage/nas', args: { disable: 1 } })
  const plan = await world.plan('backup-job-edit', { id, 'keep-last': 1 })
  expect(failedChecksOf(plan)).toContain('warning job.retention-unknown')
})

test('a job runs with its own options, and deletes the backup that its plan counts', async () => {
  const before = await backupsOf(101)
  const { plan, id: run } = await world.start('backup-job-run', { id }, { confirm: id })
  expect(plan.checks.find((check) => check.id === 'retention')?.says.params).toEqual({ count: 1, kept: 8 })
  expect(plan.steps[0]?.act).toMatchObject({
    parameters: { vmid: '101,102', 'prune-backups': 'keep-last=5', performance: 'max-workers=2' },
  })
  expect(await world.settled(run)).toMatchObject({ state: 'succeeded' })
  expect((await backupsOf(101)).slice(1)).toEqual(before.slice(0, 4))
})

async function reopen(changes: Parameters<typeof openBackupWorld>[0]) {
  await world.end()
  world = await openBackupWorld(changes)
}

test('a job without a mode, storage or retention runs with those of vzdump.conf', async () => {
  const vzdumpDefaults = { mode: 'stop', storage: 'nas', 'prune-backups': 'keep-last=5' }
  await reopen({ node: { vzdumpDefaults }, job: { storage: null, mode: null, more: {} } })
  expect(failedChecksOf(await world.plan('backup-job-edit', { id, comment: 'files' }))).toEqual([])
  const { plan, id: run } = await world.start('backup-job-run', { id }, { confirm: id })
  expect(failedChecksOf(plan)).toEqual(['warning job.stops-guests', 'warning job.retention', 'warning job.replaces'])
  expect(plan.steps[0]?.act).toMatchObject({ parameters: { mode: 'stop', storage: 'nas' } })
  expect(await world.settled(run)).toMatchObject({ state: 'succeeded' })
  expect(await backupsOf(101)).toHaveLength(5)
})

test('a job deletes nothing on a node whose vzdump.conf forbids it', async () => {
  await reopen({ node: { vzdumpDefaults: { remove: '0' } } })
  const { checks } = await world.plan('backup-job-run', { id })
  expect(checks.find((check) => check.id === 'retention')?.says.key).toBe('job.retention-none')
})

test('the plan of a job says so if it cannot read the defaults that the job needs', async () => {
  await reopen({ node: { vzdumpDefaults: { storage: 'gone' } }, job: { storage: null } })
  expect(failedChecksOf(await world.plan('backup-job-run', { id }))).toContain('warning job.defaults-unknown')
})

test('running a job with fleecing needs space on the fleecing storage', async () => {
  await reopen({ job: { more: { fleecing: 'enabled=1,storage=local-lvm' } } })
  const grant = (path: string, roles: string) =>
    callAsRoot(world.simulator, { method: 'PUT', path: '/access/acl', args: { path, roles, users: 'tom@pve' } })
  await grant('/', 'PVEAuditor')
  await grant('/storage/local-lvm', 'PVEAuditor')
  const tom = world.steward.browser()
  await tom.signIn(cluster, 'tom@pve')
  expect((await world.plan('backup-job-run', { id }, tom)).missing).toContainEqual(
    expect.objectContaining({ path: '/storage/local-lvm', privilege: 'Datastore.AllocateSpace' }),
  )
})

test('a job is run without its option to stop running backups', async () => {
  await reopen({ job: { more: { stop: 1 } } })
  expect(await jobs()).toMatchObject([{ stop: 1 }])
  const { plan, id: run } = await world.start('backup-job-run', { id })
  expect(plan.steps).toHaveLength(1)
  expect(plan.steps[0]?.act).not.toHaveProperty('parameters.stop')
  expect(await world.settled(run)).toMatchObject({ state: 'succeeded' })
})

test('a prune deletes only what its plan has shown, and nothing that is protected', async () => {
  const before = await backupsOf(101)
  const oldest = { node: 'pve', volid: before[4] }
  await world.run('backup-protect', oldest)
  expect(failedChecksOf(await world.plan('backup-delete', oldest))).toEqual(['block backup-file.protected'])

  const input = { node: 'pve', storage: 'nas', vmids: [101], 'keep-last': 2, 'keep-daily': 0, 'keep-weekly': 0 }
  const { hash, confirm } = await world.plan('backup-prune', input)
  expect(confirm).toBe('nas')
  await callAsRoot(world.simulator, { method: 'POST', path: '/nodes/pve/vzdump', args: { vmid: 101, storage: 'nas' } })
  await world.simulator.advance(60)
  const body = { runbook: 'backup-prune', input, hash, key: pressKey(), confirm: 'nas' }
  expect((await world.root.refusal('startRun', { params, body })).code).toBe('run-plan-changed')

  expect(await world.run('backup-prune', input, { confirm })).toMatchObject({ state: 'succeeded' })
  expect((await backupsOf(101)).slice(1)).toEqual([before[0], before[4]])
  expect(await backupsOf(102)).toHaveLength(4)
})

test('the owner of one guest can prune its backups only, and cannot change jobs', async () => {
  const tom = world.steward.browser()
  await tom.signIn(cluster, 'tom@pve')
  const prune = await world.plan(
    'backup-prune',
    { node: 'pve', storage: 'nas', 'keep-last': 1, 'keep-daily': 0, 'keep-weekly': 0 },
    tom,
  )
  expect(prune.steps.map((step) => step.id)).toEqual(['delete-102-1', 'delete-102-2', 'delete-102-3'])
  expect(JSON.stringify(prune)).not.toContain('qemu-101')
  const [volid] = await backupsOf(101)
  expect(await world.plan('backup-delete', { node: 'pve', volid }, tom)).toMatchObject({ blocked: true })
  expect(await world.plan('backup-job-pause', { id }, tom)).toMatchObject({ blocked: true })
})
