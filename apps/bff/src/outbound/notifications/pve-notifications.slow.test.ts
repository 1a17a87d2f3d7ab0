import type { AddressInfo } from 'node:net'
import { pveNotificationsPath } from '@steward/contracts'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { cluster, openWorld, params, type RunWorld } from '../../changes/runs/testing/world.ts'
import { callAsRoot, eventually, passTime } from '../../testing/steward.ts'

let world: RunWorld
let url: string
/** The key as PVE stores it in its list of webhooks. */
let key: string

beforeAll(async () => {
  world = await openWorld('healthy')
  world.steward.clock.jump(2 * 3600)
  await world.steward.app.listen({ host: '127.0.0.1', port: 0 })
  const { port } = world.steward.app.server.address() as AddressInfo
  url = `http://127.0.0.1:${port}${pveNotificationsPath(cluster)}`
})
afterAll(() => world.end())

const rowsOf = async (rule: string) =>
  (await world.root.call('listFindings', { params })).rows.filter(
    (row) => row.rule === rule && row.state !== 'resolved',
  )
const sources = () => world.root.call('listPveSources')
const pass = (seconds: number) => passTime(world, seconds)

const mail = {
  title: 'SMART error (Health) detected on host: ash',
  message: 'Device: /dev/sda [SAT], FAILED SMART self-check. BACK UP DATA NOW!',
  severity: 'unknown',
  fields: { type: 'system-mail', hostname: 'ash.home.arpa' },
}
const send = (body: unknown, given = key, to = url) =>
  fetch(to, {
    method: 'POST',
    headers: { 'x-steward': given },
    body: new TextEncoder().encode(typeof body === 'string' ? body : JSON.stringify(body)),
  })

test('one run sets up PVE to send to Steward, and proves it with a test', async () => {
  const first = await world.plan('pve-notifications', { url })
  expect(first.blocked).toBe(false)
  expect(JSON.stringify(first)).toContain('"secret":"key"')
  const run = await world.run('pve-notifications', first.input)
  expect(run, JSON.stringify(run)).toMatchObject({ state: 'succeeded' })
  expect(await sources()).toMatchObject([{ cluster, isSetUp: true, messages: [{ title: 'Test notification' }] }])
  // A test is not a problem.
  expect(await rowsOf('pve-message-received')).toEqual([])

  const { webhooks } = await world.simulator.ask<{ webhooks: { secrets: { key: string } }[] }>('/world')
  key = webhooks[0]?.secrets.key ?? ''
  expect(key.length).toBeGreaterThan(30)
  expect(JSON.stringify(run) + world.steward.log()).not.toContain(key)
})

test('an event that only PVE knows is a problem of its node, once', async () => {
  expect((await send(mail)).status).toBe(200)
  expect((await send(mail)).status).toBe(200)
  const rows = await eventually(async () => {
    const found = await rowsOf('pve-message-received')
    return found.length > 0 && found
  }, 'the problem')
  expect(rows).toHaveLength(1)
  expect(rows[0]).toMatchObject({
    subject: { kind: 'node' },
    severity: 'warning',
    params: { node: 'ash', title: mail.title },
  })
})

test('a failed backup is one problem, although both PVE and Steward report it', async () => {
  await world.simulator.event('guest-set', { vmid: 101, lock: 'migrate' })
  const { node } = (await world.root.call('listGuests', { params })).rows.find(({ vmid }) => vmid === 101) ?? {}
  await callAsRoot(world.simulator, {
    method: 'POST',
    path: `/nodes/${node}/vzdump`,
    args: { vmid: 101, storage: 'nas' },
  })
  await eventually(async () => (await sources())[0]?.messages[0]?.kind === 'vzdump', 'the message of PVE')
  for (let step = 0; step < 30; step += 1) await pass(10)
  expect(await rowsOf('backup-failed')).toHaveLength(1)
  expect((await sources())[0]?.messages[0]).toMatchObject({ kind: 'vzdump', severity: 'error', state: 'seen' })
  expect(await rowsOf('pve-message-received')).toHaveLength(1)
})

test('a wrong key is refused before the body is read, and recorded', async () => {
  for (const given of ['', 'wrong', `${key}x`]) expect((await send(mail, given)).status).toBe(401)
  expect((await send(mail, key, url.replace('/cluster/', '/other/'))).status).toBe(401)
  const lines = await world.root.call('listAudit', { query: {} })
  expect(lines).toContainEqual(expect.objectContaining({ action: 'sign-in-refused', outcome: 'refused' }))
})

test('a second setup keeps the key, and a first one can be undone', async () => {
  const hooks = async () => (await world.simulator.ask<{ webhooks: { secrets: { key: string } }[] }>('/world')).webhooks
  const setUp = async () => world.run('pve-notifications', (await world.plan('pve-notifications', { url })).input)
  expect((await setUp()).state).toBe('succeeded')
  expect((await hooks())[0]?.secrets.key).toBe(key)

  for (const path of ['matchers/steward-all', 'endpoints/webhook/steward'])
    await callAsRoot(world.simulator, { method: 'DELETE', path: `/cluster/notifications/${path}` })
  const { id, state } = await setUp()
  expect(state).toBe('succeeded')
  await world.root.call('decideRun', { params: { cluster, run: String(id) }, body: { what: 'undo' } })
  await eventually(async () => (await world.read(id)).state === 'undone', 'the way back')
  expect(await hooks()).toEqual([])
})

test('odd and hostile bodies are refused or cut, and their number is limited', async () => {
  for (const body of ['', '{', '[]', '{"title":1}', { title: 'x' }]) expect((await send(body)).status).toBe(400)
  expect((await send({ ...mail, message: 'x'.repeat(5 * 1024 * 1024) })).status).toBe(400)
  const odd = { ...mail, title: '\u001b[31m<b>\u202e'.repeat(200), fields: { type: '../../x', hostname: '__proto__' } }
  expect((await send(odd)).status).toBe(200)
  const [last] = (await sources())[0]?.messages ?? []
  expect(last).toMatchObject({ kind: 'other', node: null })
  expect(last?.title.length).toBeLessThanOrEqual(201)
  expect(last?.title).not.toMatch(/[^\x20-\x7e…]/)
  const many = await Promise.all(Array.from({ length: 130 }, () => send(mail)))
  expect(many.some(({ status }) => status === 429)).toBe(true)
})
