import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import SQLite from 'better-sqlite3'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { expectEventually } from '../../../testing/expect-eventually.ts'
import { openScript } from '../testing/script.ts'
import { cluster, openWorld, openWorldOf, params, type RunWorld } from '../testing/world.ts'

const hour = 3600

let world: RunWorld
beforeEach(async () => {
  world = await openWorldOf({
    nodes: [{ name: 'pve' }],
    storages: [{ id: 'local-lvm', type: 'lvmthin', content: 'images,rootdir', total: 2 ** 40, used: 0 }],
    guests: [101, 102].map((vmid) => ({ vmid, name: `web${vmid}`, node: 'pve', run: 'stopped' })),
  })
})
afterEach(() => world.end())

const now = () => Math.floor(world.steward.clock.now() / 1000)
const inAnHour = () => ({ planned: { from: now() + hour, until: now() + 3 * hour } })
const start = (vmid: number) => ({ vmid, action: 'start' })
function storedTokens() {
  const database = new SQLite(join(world.steward.dataDir, 'steward.db'), { readonly: true })
  const users = database.prepare('select user from actor_tokens').pluck().all()
  database.close()
  return users
}

test('a token plans, starts and follows a change under its own name, and is removed afterwards', async () => {
  const script = await openScript(world, { '/vms/101': 'PVEVMUser' })
  const { status, body } = await script.start('guest-power', start(101))
  expect(status).toBe(200)
  await expectEventually(async () => (await script.call(`/runs/${body.id}`)).body).toMatchObject({
    state: 'succeeded',
    user: script.id,
  })
  expect((await script.call('/runs')).body).toMatchObject([{ id: body.id }])
  expect(storedTokens()).toEqual([script.id])
  await expectEventually(() => {
    world.steward.clock.jump(600)
    return storedTokens()
  }).toEqual([])
})

test('a token of root@pam has only its own permissions', async () => {
  const script = await openScript(world, { '/vms/101': 'PVEAuditor' })
  expect(await script.plan('guest-power', start(101))).toMatchObject({
    blocked: true,
    missing: [{ privilege: 'VM.PowerMgmt' }],
  })
  expect((await script.start('guest-power', start(101))).body.code).toBe('run-blocked')
  expect((await script.start('guest-power', start(102))).status).not.toBe(200)
  const hidden = await world.start('guest-power', start(102), inAnHour())
  expect((await script.call(`/runs/${hidden.id}`)).status).toBe(404)
  const visible = await world.start('guest-power', start(101), inAnHour())
  expect((await script.call(`/runs/${visible.id}/decide`, { what: 'cancel' })).body.code).toBe('run-decision-late')
  expect(await world.read(visible.id)).toMatchObject({ pausedFor: 'time' })
})

test('an administrator’s token cannot act as root@pam or override a block', async () => {
  const script = await openScript(world, { '/': 'Administrator' })
  await world.simulator.event('guest-set', { vmid: 102, config: { lock: 'backup' } })
  const plan = await script.plan('guest-clear-lock', { vmid: 102 })
  expect(plan).toMatchObject({
    blocked: true,
    checks: expect.arrayContaining([expect.objectContaining({ id: 'token-needs-root' })]),
  })
  const withPassword = await script.start('guest-power', start(101), { root: { password: 'steward-demo' } })
  expect(withPassword.body.code).toBe('forbidden')
  const override = await script.call('/runs/plan', { runbook: 'guest-power', input: start(101), override: ['any'] })
  expect(override.body.code).toBe('forbidden')
})

test('a token of root@pam never uses SSH access', async () => {
  await world.end()
  world = await openWorld('stale-locks')
  const at = { params: { cluster, node: 'attic' } }
  const port = world.simulator.nodes.find(({ name }) => name === 'attic')?.sshPort ?? 0
  const { nodes } = await world.root.call('setUpChannel', { ...at, body: { host: '127.0.0.1', port } })
  await world.root.call('confirmHostKey', { ...at, body: { fingerprint: nodes[0]?.seenHostKey ?? '' } })
  await world.root.call('proveChannel', at)
  const script = await openScript(world, { '/': 'Administrator' })
  const input = { vmid: 108 }
  expect((await world.plan('guest-clear-lock', input)).steps[0]?.act).toMatchObject({ by: 'ssh' })
  const plan = await script.plan('guest-clear-lock', input)
  expect(plan.steps[0].act).toMatchObject({ by: 'hand' })
  const { id } = (await script.start('guest-clear-lock', input, { confirm: plan.confirm ?? undefined })).body
  await expectEventually(() => world.read(id)).toMatchObject({ state: 'paused', pausedFor: 'person' })
})

test('a token’s scheduled change runs after a restart, and the token is sealed on disk', async () => {
  const script = await openScript(world, { '/vms/101': 'PVEVMUser' })
  const { id } = (await script.start('guest-power', start(101), inAnHour())).body
  const { dataDir } = world.steward
  const files = readdirSync(dataDir, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile())
  const onDisk = files.map(({ parentPath, name }) => readFileSync(join(parentPath, name), 'latin1'))
  expect(onDisk.some((text) => text.includes(script.id))).toBe(true)
  expect(onDisk.filter((text) => text.includes(script.secret))).toEqual([])
  await world.restart()
  world.steward.clock.jump(1.5 * hour)
  await world.root.signIn(cluster)
  expect(await world.settled(id)).toMatchObject({ state: 'succeeded', user: script.id })
})

test('a revoked token stops its scheduled change, although its owner is signed in, and is removed', async () => {
  const script = await openScript(world, { '/vms/101': 'PVEVMUser' })
  const { id } = (await script.start('guest-power', start(101), inAnHour())).body
  await script.revoke()
  world.steward.clock.jump(1.5 * hour)
  await world.root.signIn(cluster)
  await expectEventually(() => world.read(id)).toMatchObject({ problem: { key: 'planned.token-refused' } })
  expect(storedTokens()).toEqual([])
  for (const what of ['take-over', 'start-now'] as const)
    await world.root.call('decideRun', { params: { ...params, run: String(id) }, body: { what } })
  await expectEventually(() => world.read(id)).toMatchObject({ state: 'succeeded', user: 'root@pam' })
})

test('a revoked token cannot cancel its change, although its permissions are cached', async () => {
  const script = await openScript(world, { '/vms/101': 'PVEVMUser' })
  const { id } = (await script.start('guest-power', start(101), inAnHour())).body
  await script.revoke()
  expect((await script.call(`/runs/${id}/decide`, { what: 'cancel' })).status).toBe(401)
  expect((await script.call('/runs')).status).toBe(401)
  expect(await world.read(id)).toMatchObject({ pausedFor: 'time' })
})

test('a token without Sys.Audit sees no tasks, as in PVE, although its owner has some', async () => {
  const script = await openScript(world, { '/vms/101': 'PVEVMUser' })
  await world.run('guest-power', start(101))
  await world.settled((await script.start('guest-power', { vmid: 101, action: 'stop' })).body.id)
  const typesIn = (rows: { type: string }[]) => rows.map(({ type }) => type).toSorted()
  await expectEventually(async () => typesIn((await world.root.call('listTasks', { params })).rows)).toEqual(
    expect.arrayContaining(['qmstart', 'qmstop']),
  )
  expect(typesIn((await script.call('/tasks')).body.rows)).toEqual([])
})

test('a repeated request returns the same run after a take-over, before and after the start', async () => {
  const script = await openScript(world, { '/vms/101': 'PVEVMUser' })
  const more = { ...inAnHour(), key: 'the-same-key' }
  const { id } = (await script.start('guest-power', start(101), more)).body
  for (const what of ['take-over', 'start-now'] as const) {
    await world.root.call('decideRun', { params: { ...params, run: String(id) }, body: { what } })
    if (what === 'start-now') await world.settled(id)
    expect((await script.start('guest-power', start(101), more)).body).toEqual({ id })
  }
})

test('guessed tokens from one address do not lock out a script at another', async () => {
  const script = await openScript(world, { '/vms/101': 'PVEVMUser' })
  const guess = (index: number) =>
    world.steward.app.inject({
      url: `/api/clusters/${cluster}/guests`,
      remoteAddress: '192.0.2.7',
      headers: { authorization: `PVEAPIToken=root@pam!guess=${index}` },
    })
  await Promise.all(Array.from({ length: 20 }, (_, index) => guess(index)))
  expect((await guess(20)).statusCode).toBe(429)
  expect((await script.call('/guests')).status).toBe(200)
})
