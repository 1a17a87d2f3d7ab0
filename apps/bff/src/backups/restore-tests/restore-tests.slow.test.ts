import { afterEach, expect, test } from 'vitest'
import { callAsRoot, eventually, guestsOf, passTime, type TestBrowser } from '../../testing/steward.ts'
import { cluster, openWorld, params, pressKey, type RunWorld } from '../../changes/runs/testing/world.ts'
import type { WorldDump } from '../../changes/runs/testing/harness-rig.ts'

let world: RunWorld
afterEach(() => world.end())

const copy = 999_000_001

/** Tests are refused around the time of a backup job, so the jobs are removed. */
async function open(scenario = 'healthy') {
  world = await openWorld(scenario)
  await world.simulator.event('backup-jobs-remove', {})
}

async function openWithToken(scenario?: string) {
  await open(scenario)
  expect(await world.root.call('createRestoreTestToken', { params })).toMatchObject({ ok: true })
}

const guestsInPve = async () =>
  (await world.simulator.ask<WorldDump>('/world')).guests.map(({ vmid, state, config }) => ({ vmid, state, config }))
const listed = (browser: TestBrowser = world.root) => browser.call('listRestoreTests', { params })

async function press(vmid: number, browser: TestBrowser = world.root): Promise<number> {
  const input = { vmid }
  const { hash } = await eventually(async () => {
    const plan = await world.plan('restore-test', input, browser)
    return !plan.checks.some(({ id }) => id === 'backup-hours') && plan
  }, 'running backups to end')
  const body = { runbook: 'restore-test', input, hash, key: pressKey() }
  return (await browser.call('startRun', { params, body })).id
}

async function resultOf(run: number) {
  await world.settled(run)
  return eventually(async () => (await listed()).tests.find((restoreTest) => restoreTest.run === run), 'the result')
}

const remarkOnRemoval = async (run: number) =>
  (await world.read(run)).steps.find(({ id }) => id === 'remove')?.problem?.key

async function protectedBackups() {
  const path = '/nodes/ash/storage/nas/content'
  const files: { protected?: number }[] = Object(await callAsRoot(world.simulator, { method: 'GET', path, args: {} }))
  return files.filter((file) => file.protected)
}

test.each([
  ['VM', 101, 'restore-test.result-agent'],
  ['container', 106, 'restore-test.result-services'],
])('a %s of the demo is proven, and nothing stays behind', async (_, vmid, key) => {
  await openWithToken('home-lab')
  const before = await guestsInPve()
  expect(await resultOf(await press(vmid))).toMatchObject({ vmid, result: 'proven', says: { key } })
  expect((await guestsInPve()).map((guest) => guest.vmid)).toEqual(before.map((guest) => guest.vmid))
  expect((await listed()).leftovers).toEqual([])
})

test('without the token, the plan is blocked and names it', async () => {
  await open()
  const plan = await world.plan('restore-test', { vmid: 101 })
  expect(plan).toMatchObject({ blocked: true, checks: [{ id: 'restore-test-token' }] })
  expect((await listed()).isSetUp).toBe(false)
})

test('a container with a hook script is restored, but not started', async () => {
  await openWithToken()
  await world.simulator.event('guest-set', { vmid: 102, config: { hookscript: 'local:snippets/hook.sh' } })
  const run = await press(102)
  expect(await resultOf(run)).toMatchObject({ result: 'restored', says: { params: { names: 'hookscript' } } })
  expect((await world.read(run)).steps.map(({ id }) => id)).not.toContain('start')
})

test('the restore test of a container with tags succeeds', async () => {
  await openWithToken()
  await world.simulator.event('guest-set', { vmid: 102, config: { tags: 'community-script' } })
  expect(await resultOf(await press(102))).toMatchObject({ result: 'proven' })
})

test('a VM with an EFI disk but without OVMF is started without that disk', async () => {
  await openWithToken('home-lab')
  await world.simulator.event('guest-set', { vmid: 101, config: { bios: 'seabios' } })
  const original = async () => (await guestsInPve()).find(({ vmid }) => vmid === 101)?.config
  const before = await original()
  expect(before).toHaveProperty('efidisk0')
  const run = await press(101)
  expect(await resultOf(run)).toMatchObject({ result: 'proven' })
  expect(JSON.stringify((await world.read(run)).steps.find(({ id }) => id === 'disconnect'))).toContain('efidisk0')
  expect(await original()).toEqual(before)
})

test('a container with a volume of unlimited size is not tested', async () => {
  await openWithToken()
  await world.simulator.event('guest-set', {
    vmid: 102,
    config: { rootfs: 'local:102/subvol-102-disk-0.subvol,size=0T' },
  })
  const { checks } = await world.plan('restore-test', { vmid: 102 })
  expect(checks.find(({ id }) => id === 'size')?.says).toMatchObject({ params: { names: 'rootfs' } })
})

test('a damaged backup fails, and an administrator removes the empty VM that PVE leaves', async () => {
  await openWithToken()
  await world.simulator.event('backups-damage', { vmid: 101 })
  const run = await press(101)
  expect(await resultOf(run)).toMatchObject({ result: 'failed', says: { key: 'restore-test.damaged' } })
  expect(await protectedBackups()).toEqual([])
  expect(await remarkOnRemoval(run)).toBe('restore-test.left-by-pve')
  await eventually(async () => (await listed()).leftovers.includes(copy), 'the leftover', { withinSec: 90 })

  const { confirm } = await world.plan('guest-delete', { vmid: copy })
  expect(await world.run('guest-delete', { vmid: copy }, { confirm })).toMatchObject({ state: 'succeeded' })
  expect((await guestsInPve()).map(({ vmid }) => vmid)).not.toContain(copy)
})

test('a pool user tests the guests of the pool, and no others', async () => {
  await openWithToken()
  const asRoot = (method: 'POST' | 'PUT', path: string, args: Record<string, string>) =>
    callAsRoot(world.simulator, { method, path, args })
  await asRoot('POST', '/access/users', { userid: 'tom@pve', password: 'steward-demo' })
  await asRoot('POST', '/pools', { poolid: 'team' })
  await asRoot('PUT', '/pools', { poolid: 'team', vms: '101' })
  await asRoot('PUT', '/access/acl', { path: '/pool/team', users: 'tom@pve', roles: 'PVEVMUser' })
  await asRoot('PUT', '/access/acl', { path: '/storage', users: 'tom@pve', roles: 'PVEDatastoreUser' })
  const tom = world.steward.browser()
  await tom.signIn(cluster, 'tom@pve')

  const other = await world.plan('restore-test', { vmid: 102 }, tom)
  expect(other).toMatchObject({ blocked: true, steps: [], missing: [{ privilege: 'VM.Backup' }] })
  expect(JSON.stringify(other)).not.toContain('pihole')
  expect(await resultOf(await press(101, tom))).toMatchObject({ result: 'proven' })
  expect((await listed(tom)).tests).toMatchObject([{ vmid: 101 }])
})

test('the running copy is isolated, and is removed after a restart without a signed-in user', async () => {
  await openWithToken()
  await world.simulator.event('guest-set', { vmid: 102, config: { mp0: '/srv/media,mp=/media' } })
  const before = await guestsInPve()
  const run = await press(102)
  const started = await runningCopy()
  expect(Object.keys(started.config).filter((key) => /^(?:net|mp)\d/.test(key))).toEqual([])
  expect(await protectedBackups()).toHaveLength(1)

  await world.restart()
  await eventually(async () => (await guestsInPve()).length === before.length, 'the removal', { withinSec: 90 })
  await world.root.signIn(cluster)
  expect(await resultOf(run)).toMatchObject({ result: 'proven' })
  expect(await guestsInPve()).toEqual(before)
  expect(await protectedBackups()).toEqual([])
})

const runningCopy = () =>
  eventually(
    async () => (await guestsInPve()).find(({ vmid, state }) => vmid === copy && state === 'running'),
    'the copy to start',
  )

test('a power loss of the node does not blame the backup', async () => {
  await openWithToken()
  const run = await press(102)
  await runningCopy()
  await eventually(async () => (await world.read(run)).stepsDone === 6, 'the start to be verified')
  await world.simulator.event('node-power-off', { node: 'ash' })
  await world.simulator.event('node-power-on', { node: 'ash' })
  await passTime(world, 180)
  expect(await resultOf(run)).toMatchObject({ result: 'unchecked', says: { key: 'restore-test.interrupted' } })
})

test('a copy that a backup in stop mode has shut down is removed after that backup', async () => {
  await openWithToken()
  const run = await press(102)
  await eventually(async () => (await world.read(run)).stepsDone === 6, 'the start to be verified', { withinSec: 90 })
  await world.simulator.event('guest-set', { vmid: copy, state: 'stopped', config: { lock: 'backup' } })
  const isWaiting = async () =>
    (await world.read(run)).steps.some(({ problem }) => problem?.key === 'restore-test.locked')
  await eventually(isWaiting, 'the wait for the backup', { withinSec: 90 })
  await world.simulator.event('guest-set', { vmid: copy, state: 'running', config: { lock: null } })
  expect(await world.settled(run)).toMatchObject({ state: 'failed' })
  expect((await guestsInPve()).map(({ vmid }) => vmid)).not.toContain(copy)
})

test('a copy is hidden from the guests and the rules, and an administrator can stop it', async () => {
  await open()
  const args = { vmid: String(copy), name: 'restore-test-101', onboot: '0', start: '1' }
  await callAsRoot(world.simulator, { method: 'POST', path: '/nodes/ash/qemu', args })
  await eventually(async () => (await listed()).leftovers.includes(copy), 'the leftover', { withinSec: 90 })
  await passTime(world, 60)
  expect(await guestsOf(world.root, cluster)).toHaveLength(5)
  expect(JSON.stringify(await world.root.call('listTasks', { params }))).not.toContain(String(copy))
  expect(JSON.stringify(await world.root.call('listFindings', { params }))).not.toContain('restore-test-101')

  const input = { vmid: copy, action: 'stop' }
  const { confirm } = await world.plan('guest-power', input)
  expect(await world.run('guest-power', input, { ...(confirm && { confirm }) })).toMatchObject({ state: 'succeeded' })
  expect(await guestsInPve()).toContainEqual(expect.objectContaining({ vmid: copy, state: 'stopped' }))
})

test('a copy that an interrupted restore has left locked can be removed', async () => {
  await open()
  await callAsRoot(world.simulator, { method: 'POST', path: '/nodes/ash/qemu', args: { vmid: String(copy) } })
  await eventually(async () => (await listed()).leftovers.includes(copy), 'the leftover', { withinSec: 90 })
  await world.simulator.event('guest-set', { vmid: copy, config: { lock: 'create' } })
  const plan = await world.plan('guest-delete', { vmid: copy })
  expect(plan.blocked).toBe(false)
  expect(plan.steps.map(({ id }) => id)).toContain('clear')
})
