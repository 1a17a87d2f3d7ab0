import { once } from 'node:events'
import { get, type IncomingMessage } from 'node:http'
import { join } from 'node:path'
import { boardKeyHeader, openApiPath } from '@steward/contracts'
import type { OpenApiDocument } from '@steward/contracts/openapi'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { WebSocket } from 'ws'
import { cluster, openWorld, params, pressKey, type RunWorld } from '../../changes/runs/testing/world.ts'
import { requestEveryOperation } from '../every-operation.ts'
import { callAsRoot, eventually, guestsOf, passTime, type TestBrowser } from '../steward.ts'
import { untrackedAgent } from '../io.ts'
import { writeBackup } from '../../data/store/backup/write-backup.ts'
import { restoreBackup } from '../../data/store/backup/restore.ts'

let world: RunWorld
let document: OpenApiDocument
let address: string
beforeAll(async () => {
  world = await openWorld('home-lab', 1)
  document = JSON.parse((await world.root.get(openApiPath)).text)
  address = await world.steward.app.listen({ port: 0, host: '127.0.0.1' })
})
afterAll(() => world.end())

const password = 'correct horse'
const inPve = (method: 'POST' | 'PUT' | 'DELETE', path: string, args = {}) =>
  callAsRoot(world.simulator, { method, path, args })
const now = () => Math.floor(world.steward.clock.now() / 1000)

/** Unlike `world.run`, this keeps Steward's clock equal to PVE's. */
async function change(runbook: string, input: object, browser = world.root) {
  const { hash, confirm } = await world.plan(runbook, input, browser)
  const body = { runbook, input, hash, key: pressKey(), ...(confirm && { confirm }) }
  const { id } = await browser.call('startRun', { params, body })
  await eventually(async () => (await world.read(id)).state === 'succeeded', `${runbook} to succeed`)
}

let users = 0
async function newAdministrator() {
  const userid = `admin${(users += 1)}@pve`
  await inPve('POST', '/access/users', { userid, password })
  await inPve('PUT', '/access/acl', { path: '/', users: userid, roles: 'Administrator' })
  const browser = world.steward.browser()
  await browser.signIn(cluster, userid, password)
  return { userid, browser }
}

async function openConsole(browser: TestBrowser, body: { vmid?: number; node?: string; mode?: 'text' }) {
  const { console: id } = await browser.call('openConsole', { params, body })
  const socket = new WebSocket(`${address.replace('http', 'ws')}/api/clusters/${cluster}/consoles/${id}`, {
    headers: { cookie: browser.cookie() },
    agent: untrackedAgent,
  })
  await once(socket, 'message')
  return socket
}

/** Opens the live stream and each kind of console. Returns a function that lists those that are still open. */
async function openEverything(browser: TestBrowser) {
  const stream = await new Promise<IncomingMessage>((done) =>
    get(
      `${address}/api/clusters/${cluster}/live`,
      { headers: { cookie: browser.cookie() }, agent: untrackedAgent },
      done,
    ),
  )
  const container = (await guestsOf(browser, cluster)).find(({ kind, state }) => kind === 'lxc' && state === 'running')
  const connections = {
    stream: stream.resume(),
    screen: await openConsole(browser, { vmid: 101 }),
    terminal: await openConsole(browser, { vmid: container?.vmid ?? 0, mode: 'text' }),
    shell: await openConsole(browser, { node: 'alder', mode: 'text' }),
  }
  const open = new Set(Object.keys(connections))
  for (const [name, connection] of Object.entries(connections)) connection.once('close', () => open.delete(name))
  return () => [...open]
}

async function expectRefusedEverywhere(headers: { cookie: string }) {
  // First, because a live stream that is not refused never ends.
  expect(await modeOf(world.steward.browser(headers.cookie))).toBeUndefined()
  const access = ['session', 'token', 'admin']
  const { 401: refused, ...others } = await requestEveryOperation(world.steward, document, { access, headers })
  expect(others).toEqual({})
  expect(refused).toContain('listGuests')
}
const modeOf = async (browser: TestBrowser) => (await browser.call('readSession')).session?.mode

const ways: [name: string, seconds: number, end: (userid: string) => Promise<unknown>][] = [
  ['disabling', 0, (userid) => change('user-edit', { userid, enable: false })],
  ['removal', 0, (userid) => change('user-remove', { userid })],
  ['a new password', 0, (userid) => change('user-password', { userid, password: 'another horse' })],
  ['signing out', 0, (userid) => change('user-sign-out', { userid })],
  ['expiry', 13, (userid) => change('user-edit', { userid, expire: now() + 10 })],
  ['disabling in PVE', 59, (userid) => inPve('PUT', `/access/users/${userid}`, { enable: 0 })],
  ['expiry in PVE', 59, (userid) => inPve('PUT', `/access/users/${userid}`, { expire: 1 })],
  ['removal in PVE', 59, (userid) => inPve('DELETE', `/access/users/${userid}`)],
  ['a new password in PVE', 59, (userid) => inPve('PUT', '/access/password', { userid, password: 'another horse' })],
]

test.each(ways)('%s ends every route, stream and console within %i s', async (_, seconds, end) => {
  const { userid, browser } = await newAdministrator()
  const stillOpen = await openEverything(browser)
  await passTime(world, 1)
  expect(stillOpen()).toHaveLength(4)
  await end(userid)
  await passTime(world, seconds)
  await expect.poll(stillOpen).toEqual([])
  await expectRefusedEverywhere({ cookie: browser.cookie() })
  expect(await modeOf(world.root)).toBe('signed-in')
})

test('disabling a user ends their API tokens at once', async () => {
  const { userid } = await newAdministrator()
  const { value } = (await inPve('POST', `/access/users/${userid}/token/ci`, { privsep: 0 })) as { value: string }
  const headers = { authorization: `PVEAPIToken=${userid}!ci=${value}` }
  const read = async () => (await world.steward.app.inject({ url: `/api/clusters/${cluster}`, headers })).statusCode
  expect(await read()).toBe(200)
  await change('user-edit', { userid, enable: false })
  expect(await read()).toBe(401)
})

test('a console ends with its permission, and the others stay', async () => {
  const { userid, browser } = await newAdministrator()
  const stillOpen = await openEverything(browser)
  await change('permission-create', { holder: userid, path: '/vms/101', role: 'NoAccess' })
  expect((await browser.call('listGuests', { params })).rows.map(({ vmid }) => vmid)).not.toContain(101)
  await expect.poll(stillOpen).toEqual(['terminal', 'shell'])
  await inPve('PUT', '/access/acl', { path: '/nodes/alder', users: userid, roles: 'PVEAuditor' })
  await passTime(world, 59)
  await expect.poll(stillOpen).toEqual(['terminal'])
})

test('a user who sets their own password stays signed in', async () => {
  const { userid, browser } = await newAdministrator()
  await passTime(world, 5)
  await change('user-password', { userid, password: 'another horse', ownPassword: password }, browser)
  await passTime(world, 60)
  expect(await modeOf(browser)).toBe('signed-in')
})

test('signing a user out needs the permission to modify the account', async () => {
  const auditor = world.steward.browser()
  await auditor.signIn(cluster, 'auditor@pve')
  expect(await world.plan('user-sign-out', { userid: 'root@pam' }, auditor)).toMatchObject({
    blocked: true,
    missing: [{ privilege: 'User.Modify' }],
  })
})

test('a share whose end can no longer run is named in the plan, and becomes a problem', async () => {
  const { userid, browser } = await newAdministrator()
  await change('guest-share', { vmid: 101, user: 'mia@pve', expire: now() + 86_400 }, browser)
  await passTime(world, 1)
  const { checks } = await world.plan('user-sign-out', { userid })
  expect(checks.map(({ says }) => says.key)).toEqual(['access.stops-change', 'access.stops-share-end'])
  await change('user-sign-out', { userid })
  const problem = await eventually(
    async () =>
      (await world.root.call('listFindings', { params })).rows.find(({ rule }) => rule === 'planned-change-stopped'),
    'the problem',
  )
  expect(problem.params).toMatchObject({ context: 'share', holder: 'mia@pve', path: '/vms/101' })
})

test('so does a share whose owner has lost the permission, until that very permission is removed', async () => {
  const isReported = async () => {
    await passTime(world, 300)
    await passTime(world, 60)
    const { rows } = await world.root.call('listFindings', { params })
    return rows.some(
      (row) => row.state === 'open' && row.params['context'] === 'share' && row.params['path'] === '/vms/110',
    )
  }
  const { userid, browser } = await newAdministrator()
  await change('guest-share', { vmid: 110, user: 'mia@pve', expire: now() + 86_400 }, browser)
  await inPve('PUT', '/access/acl', { path: '/vms/110', users: 'tom@pve', roles: 'PVEAuditor' })
  expect(await isReported()).toBe(false)
  await inPve('PUT', '/access/acl', { path: '/', users: userid, roles: 'Administrator', delete: 1 })
  await change('permission-remove', { id: 'tom@pve /vms/110 PVEAuditor' })
  expect(await isReported()).toBe(true)
  await inPve('PUT', '/access/acl', { path: '/vms/110', users: 'mia@pve', roles: 'StewardGuestUser', delete: 1 })
  expect(await isReported()).toBe(false)
})

test('a session from before a restart ends if its account has changed meanwhile', async () => {
  const [disabled, reset, unchanged] = [await newAdministrator(), await newAdministrator(), await newAdministrator()]
  await passTime(world, 1)
  await inPve('PUT', `/access/users/${disabled.userid}`, { enable: 0 })
  await inPve('PUT', '/access/password', { userid: reset.userid, password: 'another horse' })
  await world.restart()
  await passTime(world, 1)
  for (const { browser } of [disabled, reset]) await expectRefusedEverywhere({ cookie: browser.cookie() })
  expect(await modeOf(world.steward.browser(unchanged.browser.cookie()))).toBe('known')
})

test('a restore ends all sessions, and pauses embed keys until they are confirmed', async () => {
  await world.root.signIn(cluster)
  const board = 'board0000000000001'
  await world.root.call('saveBoard', {
    params: { board },
    body: { name: 'Home', locale: 'en', notices: [], version: 0, tiles: [] },
  })
  const { id, key } = await world.root.call('createEmbed', {
    params: { board },
    body: { name: 'Wall', origins: ['http://127.0.0.1:9'] },
  })
  const statusOfEmbed = async () =>
    (await world.steward.app.inject({ url: `/api/embeds/${id}`, headers: { [boardKeyHeader]: key } })).statusCode
  const cookie = world.root.cookie()
  const place = { dataDir: world.steward.dataDir, keyFile: null }
  const file = join(place.dataDir, 'backup')
  await writeBackup(place, { file, password, isComplete: true })
  await world.restart(undefined, () => restoreBackup(place, { file, passwords: async () => [password] }))

  await expectRefusedEverywhere({ cookie })
  expect(await statusOfEmbed()).toBe(401)
  await world.root.signIn(cluster)
  expect((await world.root.call('readOwnData')).pausedEmbeds).toEqual([{ id, board, name: 'Wall' }])
  await world.root.call('confirmEmbed', { params: { board, embed: id } })
  expect(await statusOfEmbed()).toBe(200)
})
