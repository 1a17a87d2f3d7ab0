import { createServer, type Server } from 'node:http'
import type { NotificationTarget } from '@steward/contracts'
import { SMTPServer } from 'smtp-server'
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { openWorld, type RunWorld } from '../../changes/runs/testing/world.ts'
import { listenOnFreePort } from '../../testing/listen.ts'
import { passTime } from '../../testing/steward.ts'
import type { TargetInput } from './targets.ts'
import { defaultTargetSettings, saveTarget } from './testing/helpers.ts'

let world: RunWorld
let server: Server
let address: string
type Received = { method: string; path: string; headers: Record<string, unknown>; body: Record<string, unknown> }
const received: Received[] = []
/** The next responses of the receiver; after these it answers "ok" again. */
const answers: { status: number; text: string }[] = []
/** Topics without permission to write. */
const closed = new Set<unknown>()
let delayMs = 0

beforeAll(async () => {
  server = createServer((request, response) => {
    const chunks: Buffer[] = []
    request.on('data', (chunk: Buffer) => chunks.push(chunk))
    request.on('end', () => {
      const { method = '', url: path = '', headers } = request
      const body = JSON.parse(Buffer.concat(chunks).toString() || '{}')
      const refusal = closed.has(body.topic) ? { status: 403, text: 'forbidden' } : answers.shift()
      const { status, text } = refusal ?? { status: 200, text: 'ok' }
      if (status === 200) received.push({ method, path, headers, body })
      setTimeout(() => response.writeHead(status).end(text), delayMs)
    })
  })
  address = `http://127.0.0.1:${await listenOnFreePort(server)}`
  world = await openWorld('healthy')
  // Later events must not count as existing problems of a new cluster.
  world.steward.clock.jump(2 * 3600)
})
afterEach(async () => {
  for (const { id } of await world.root.call('listTargets')) await remove(id)
  received.length = 0
  answers.length = 0
  closed.clear()
  delayMs = 0
})
afterAll(async () => {
  await world.end()
  server.close()
})

const ids = { phone: 'phone00000000000', mail: 'mail000000000000' }
const plain: TargetInput = { ...defaultTargetSettings, secrets: {} }
const save = (more: Partial<TargetInput>, target = ids.phone): Promise<NotificationTarget> =>
  saveTarget(world, target, more)
const remove = (target: string) => world.root.call('removeTarget', { params: { target } })
const ntfy = (topic = 'home') => ({ settings: { server: address, topic }, secrets: { token: 'tk_secret_token' } })
const titles = () => received.map(({ body }) => String(body['title']))

/** Advances PVE's and Steward's time together until the condition holds. */
async function inTime(isSo: () => boolean, what: string) {
  for (let step = 0; step < 60 && !isSo(); step += 1) await pass(10)
  if (!isSo()) throw new Error(`timed out waiting for ${what}`)
}
const pass = (seconds: number) => passTime(world, seconds)

test('a message links to Steward after a user has used an address that other devices can open', async () => {
  const linkNow = async () => {
    const body = { ...plain, ...ntfy() }
    await world.root.call('testTarget', { params: { target: ids.phone }, body })
    return received.at(-1)?.body['click']
  }
  expect(await linkNow()).toBeUndefined()
  const headers = { host: 'steward.lan', cookie: world.root.cookie() }
  const { body } = await world.steward.app.inject({ url: '/api/own-address', headers })
  expect(JSON.parse(body)).toEqual({ address: 'http://steward.lan' })
  expect(await linkNow()).toBe('http://steward.lan')
})

test('a node that goes off is reported once, and once when it is back, even after a restart in between', async () => {
  await save(ntfy())
  await world.simulator.event('node-power-off', { node: 'chestnut' })
  await inTime(() => titles().some((title) => title.includes('chestnut')), 'the news of the dead node')
  const reply = received.find(({ body }) => String(body['title']).includes('chestnut'))
  expect(reply).toMatchObject({
    path: '/',
    headers: { authorization: 'Bearer tk_secret_token' },
    body: { topic: 'home' },
  })
  expect(String(reply?.body['click'])).toMatch(/^http:\/\/steward\.lan\/c\/cluster\/findings\?id=/)

  await world.restart()
  await world.root.signIn('cluster')
  const before = titles().length
  for (let step = 0; step < 12; step += 1) await pass(10)
  expect(
    titles()
      .slice(before)
      .filter((title) => title.includes('chestnut')),
  ).toEqual([])

  await world.simulator.event('node-power-on', { node: 'chestnut' })
  await inTime(() => titles().some((title) => /resolved/i.test(title)), 'the news that it is back')
  expect(titles().filter((title) => title.includes('chestnut'))).toHaveLength(2)
})

test('a service that refuses is tried again, and its response is shown', async () => {
  answers.push({ status: 401, text: 'unauthorized: tk_secret_token' })
  await save(ntfy())
  await world.simulator.event('node-power-off', { node: 'chestnut' })
  await inTime(() => titles().some((title) => title.includes('chestnut')), 'the second try')
  const [last] = await world.root.call('listNotifications')
  expect(last).toMatchObject({ state: 'sent', tries: 2, answer: '200 ok' })
})

test('a target that keeps refusing is a problem that everybody sees and other targets get', async () => {
  closed.add('closed')
  await save(ntfy())
  await save({ ...ntfy('closed'), name: 'Lena' }, ids.mail)
  await world.simulator.event('node-power-off', { node: 'chestnut' })
  await inTime(() => titles().some((title) => title.includes('Lena')), 'the news of the target that refuses')
  const delivered = received.filter(({ body }) => String(body['title']).includes('Lena'))
  expect(delivered).toMatchObject([{ body: { topic: 'home', title: '[Steward] Lena does not accept notifications' } }])
  expect(String(delivered[0]?.body['message'])).toContain('403 forbidden')
  const { rows } = await world.root.call('listFindings', { params: { cluster: 'cluster' } })
  expect(rows).toContainEqual(expect.objectContaining({ rule: 'notification-target-failing', state: 'open' }))

  closed.clear()
  await world.simulator.event('node-power-on', { node: 'chestnut' })
  await inTime(() => titles().some((title) => /Resolved.*Lena/.test(title)), 'the news that it works again')
  expect(received.filter(({ body }) => body['topic'] === 'closed').length).toBeGreaterThan(0)
})

test('a slow service gets each message once', async () => {
  delayMs = 1500
  await save(ntfy())
  await world.simulator.event('node-power-off', { node: 'chestnut' })
  await inTime(() => titles().some((title) => title.includes('chestnut')), 'the news of the dead node')
  for (let step = 0; step < 12; step += 1) await pass(10)
  expect(titles().filter((title) => title.includes('chestnut'))).toHaveLength(1)
  await world.simulator.event('node-power-on', { node: 'chestnut' })
})

test('a heartbeat calls its address unchanged and keeps it secret', async () => {
  const url = `${address}/ping/3f0c2a7e`
  const heartbeat = { kind: 'heartbeat', name: 'Watchdog', settings: { minutes: '1' }, secrets: { url } } as const
  const tested = await world.root.call('testTarget', { params: { target: ids.mail }, body: { ...plain, ...heartbeat } })
  expect(tested).toEqual({ sent: true, answer: '200 ok' })
  await save(heartbeat, ids.mail)
  await inTime(() => received.length >= 3, 'the first heartbeats')
  expect(received[0]).toMatchObject({ method: 'GET', path: '/ping/3f0c2a7e' })
  const targets = await world.root.call('listTargets')
  expect(targets).toMatchObject([{ last: { state: 'sent', answer: '200 ok' } }])
  expect(JSON.stringify(targets)).not.toContain('3f0c2a7e')
  expect(await world.root.call('listNotifications')).toEqual([])
})

test('a test uses the typed values and shows the response, but never a secret', async () => {
  const test = (more: Partial<TargetInput>) =>
    world.root.call('testTarget', { params: { target: ids.phone }, body: { ...plain, ...more } })
  expect(await test(ntfy())).toEqual({ sent: true, answer: '200 ok' })
  answers.push({ status: 403, text: 'wrong key tk_secret_token' })
  const refused = await test(ntfy())
  expect(refused).toEqual({ sent: false, answer: '403 wrong key …', isPrivate: false })
  answers.push({ status: 200, text: '{"errcode":310000,"errmsg":"keywords not in content"}' })
  const url = `${address}/robot/send?access_token=123`
  expect(await test({ kind: 'webhook', settings: { format: 'dingtalk' }, secrets: { url } })).toMatchObject({
    sent: false,
    answer: expect.stringContaining('keywords not in content'),
  })
  // The private network is blocked until a user allows it for this target.
  expect(await test({ ...ntfy(), isPrivate: false })).toMatchObject({ sent: false })
  expect(received).toHaveLength(2)
})

test('secrets are never shown again, and are not sent to another server', async () => {
  const saved = await save(ntfy())
  expect(saved.secrets).toEqual(['token'])
  expect(JSON.stringify(await world.root.call('listTargets'))).not.toContain('tk_secret_token')
  expect((await save({ settings: { server: address, topic: 'other' } })).secrets).toEqual(['token'])
  expect((await save({ settings: { server: 'https://ntfy.example.org', topic: 'home' } })).secrets).toEqual([])
  const body = { ...plain, settings: { server: 'nonsense', topic: 'home' } }
  const refusal = await world.root.refusal('saveTarget', { params: { target: ids.phone }, body })
  expect(refusal).toMatchObject({ code: 'bad-input', fields: { server: expect.any(String) } })
})

test.each([
  [{ to: 'other@example.org' }, ['password']],
  [{ host: '127.0.0.2' }, []],
  [{ port: '2' }, []],
  [{ security: 'none' }, []],
])('after a change of %j, an email target keeps the secrets %j', async (change, kept) => {
  const settings = { host: '127.0.0.1', port: '1', security: 'tls', from: 'a@example.org', to: 'b@example.org' }
  await save({ kind: 'email', enabled: false, settings, secrets: { password: 'secret' } })
  expect((await save({ kind: 'email', enabled: false, settings: { ...settings, ...change } })).secrets).toEqual(kept)
})

test('a mail arrives unchanged, whatever a name contains', async () => {
  const mails: string[] = []
  const smtp = new SMTPServer({
    authOptional: true,
    disabledCommands: ['STARTTLS'],
    onData(stream, _session, done) {
      const chunks: Buffer[] = []
      stream.on('data', (chunk: Buffer) => chunks.push(chunk))
      stream.on('end', () => {
        mails.push(Buffer.concat(chunks).toString())
        done()
      })
    },
  })
  const port = String(await listenOnFreePort(smtp.server))
  const settings = { host: '127.0.0.1', port, security: 'none', from: 'steward@home.arpa', to: 'lena@home.arpa' }
  const name = 'Lena\r\nBcc: everybody@example.org'
  const body = { ...plain, kind: 'email', name, settings } as const
  expect(await world.root.call('testTarget', { params: { target: ids.mail }, body })).toMatchObject({ sent: true })
  expect(mails).toHaveLength(1)
  expect(mails[0]).toContain('Subject: [Steward] Test notification')
  expect(mails[0]).not.toMatch(/^Bcc:/m)
  smtp.close()
})

test('only users who may change settings see or change targets', async () => {
  const auditor = world.steward.browser()
  await auditor.signIn('cluster', 'auditor@pve')
  for (const name of ['listTargets', 'listNotifications'] as const)
    expect((await auditor.refusal(name)).code).toBe('forbidden')
  expect((await auditor.refusal('saveTarget', { params: { target: ids.phone }, body: plain })).code).toBe('forbidden')
})
