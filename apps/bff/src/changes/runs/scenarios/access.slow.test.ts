import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { eventually, guestsOf, passTime } from '../../../testing/steward.ts'
import { nowOf, saveHourly } from '../../schedules/testing.ts'
import { inEnglish } from '../english-messages.ts'
import { cluster, openWorld, params, type RunWorld } from '../testing/world.ts'

let world: RunWorld
beforeAll(async () => {
  world = await openWorld('home-lab', 20, ['--quiet'])
})
afterAll(() => world.end())

const take = async (run: { id: number }, browser = world.root) =>
  (await browser.call('takeNewSecret', { params: { cluster, run: String(run.id) } })).secret
const permissions = (filter: string, limit = '25') =>
  world.root.call('listEntries', { params: { cluster, kind: 'permission' }, query: { filter, limit } })

test('a new secret goes once to its own user, and is in no reply, export, log or file', async () => {
  const [first, second] = ['first-s3cret-word', 'second-s3cret-word']
  const body = { runbook: 'guest-share', input: { vmid: 103, userid: 'sam@pve', password: first } }
  const texts: unknown[] = [await world.plan(body.runbook, body.input)]
  for (const form of ['shell', 'curl', 'ansible', 'terraform', 'pulumi', 'python'] as const)
    texts.push(await world.root.call('exportRun', { params, body: { ...body, form } }))
  const runs = [
    await world.run(body.runbook, body.input),
    await world.run('user-password', { userid: 'sam@pve', password: second }, { confirm: 'sam@pve' }),
    await world.run('api-token-create', { userid: 'sam@pve', tokenid: 'app' }),
    await world.run('api-token-regenerate', { id: 'sam@pve!app' }, { confirm: 'app' }),
  ]
  await world.run('permission-create', { holder: 'sam@pve', path: '/', role: 'Administrator' }, { confirm: 'sam@pve' })
  const otherAdmin = world.steward.browser()
  await otherAdmin.signIn(cluster, 'sam@pve', second)
  const secrets = []
  for (const run of runs) {
    expect(await take(run, otherAdmin)).toBeNull()
    secrets.push(await take(run))
    expect(await take(run)).toBeNull()
  }
  const uuid = expect.stringMatching(/^[\da-f-]{36}$/)
  expect([...new Set(secrets)]).toEqual([first, second, uuid, uuid])

  texts.push(runs, await world.root.call('listVersions', { params, query: { fresh: '1' } }), world.steward.log())
  const files = readdirSync(world.steward.dataDir, { recursive: true, withFileTypes: true }).filter((file) =>
    file.isFile(),
  )
  const stored = files.map(({ parentPath, name }) => readFileSync(join(parentPath, name), 'latin1')).join()
  expect(stored.includes('run-api-token-regenerate')).toBe(true)
  expect(secrets.filter((secret) => `${stored} ${JSON.stringify(texts)}`.includes(secret ?? ''))).toEqual([])
})

test('a plan names Steward’s token and the schedules that would stop', async () => {
  const checksOf = async (runbook: string, input: object) =>
    (await world.plan(runbook, input)).checks.map(({ says }) => inEnglish(says)).join('\n')
  await saveHourly(world, { kind: 'start', guests: { pool: 'family' } })
  expect(await checksOf('user-edit', { userid: 'steward@pve', enable: false })).toContain(
    'Steward reads with steward@pve!reading',
  )
  expect(await checksOf('user-edit', { userid: 'root@pam', enable: false })).toContain('“Start: family” stops working')
  expect(await checksOf('pool-remove', { poolid: 'family' })).toContain('“Start: family” selects this pool')
})

test('the plan to remove a guest names its shares and schedules', async () => {
  await world.run('guest-share', { vmid: 101, userid: 'kim@pve', password: 'a-long-s3cret-word' })
  await saveHourly(world, { kind: 'start', guests: { vmids: [101] } })
  const checksOf = async (vmid: number) =>
    (await world.plan('guest-delete', { vmid })).checks.map(({ says }) => inEnglish(says)).join()
  expect(await checksOf(101)).toMatch(/Shared with .*kim@pve.*“Start: .*” lists this guest/)
  expect(await checksOf(103)).not.toMatch(/kim@pve|lists this guest/)
})

test('a share for a user with other permissions ends by a schedule', async () => {
  await world.run('guest-share', { vmid: 103, user: 'mia@pve', expire: nowOf(world) + 120 })
  expect(await permissions('MIA@', '1')).toMatchObject({ total: 3, rows: { length: 1 } })
  await eventually(async () => {
    await passTime(world, 30)
    return (await permissions('mia@pve /vms/103')).total === 0
  }, 'the permission to end')
  expect((await permissions('mia@')).total).toBe(2)
})

test('a user who sees only some guests does not get the checks of another user’s run', async () => {
  const mia = world.steward.browser()
  await mia.signIn(cluster, 'mia@pve')
  const [guest] = await guestsOf(mia, cluster)
  const run = await world.run('firewall-rule-create', { scope: `guest/${guest?.vmid}`, macro: 'SSH', action: 'DROP' })
  expect(run.checks).not.toEqual([])
  expect(await mia.call('readRun', { params: { cluster, run: String(run.id) } })).toMatchObject({ checks: [] })
})

test('an undo is audited with the address that asks for it', async () => {
  const { id } = await world.run('group-create', { groupid: 'elsewhere' })
  await world.steward
    .browser(world.root.cookie())
    .call('decideRun', { params: { cluster, run: String(id) }, body: { what: 'undo' } })
  await eventually(async () => (await world.read(id)).state === 'undone', 'the undo')
  const rows = await world.root.call('listAudit', { query: {} })
  const writes = rows.filter((row) => JSON.stringify(row).includes('/access/groups'))
  expect(new Set(writes.map(({ address }) => address)).size).toBe(2)
})

test('taking access from Steward’s token needs its name, and the users that it no longer sees get no version', async () => {
  const versions = async () => {
    world.steward.clock.jump(30)
    return (await world.root.call('listVersions', { params, query: { group: 'permissions', fresh: '1' } })).versions
  }
  const before = await versions()
  const input = { holder: 'steward@pve', path: '/access', role: 'NoAccess' }
  const { confirm } = await world.plan('permission-create', input)
  expect(confirm).toBe('steward@pve!reading')
  expect((await world.run('permission-create', input, { confirm })).state).toBe('succeeded')
  expect((await versions()).map(({ id }) => id)).toEqual(before.map(({ id }) => id))
})

test('a script moves a guest into an administrator’s pool without `confirm`', async () => {
  const grant = { holder: 'nobody@pve', path: '/pool/family', role: 'Administrator' }
  await world.run('permission-create', grant, { confirm: grant.holder })
  const { plan, id } = await world.start('guest-pool', { vmid: 110, pool: 'family' })
  expect(plan.confirm).toBe(grant.holder)
  expect((await world.settled(id)).state).toBe('succeeded')
})
