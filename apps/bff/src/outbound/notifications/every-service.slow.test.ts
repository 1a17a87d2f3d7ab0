import type { ChildProcess } from 'node:child_process'
import { createHmac } from 'node:crypto'
import { mkdtempSync, rmSync } from 'node:fs'
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import type { TargetKind } from '@steward/contracts'
import { findProgram } from '@steward/testing/find-program'
import { connectAsync, type MqttClient } from 'mqtt'
import { SMTPServer } from 'smtp-server'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { cluster, openWorld, type RunWorld } from '../../changes/runs/testing/world.ts'
import { listenOnFreePort } from '../../testing/listen.ts'
import { eventually } from '../../testing/steward.ts'
import { advanceClocks, advanceAndAwaitCheck, saveTarget, startMosquitto } from './testing/helpers.ts'

/** Several services report a day of faults. Each answers like the real one and sometimes fails. */

const seed = 20261224
const services = ['ntfy', 'mail', 'dingtalk'] as const
type Service = (typeof services)[number]
const received: Record<Service, string[]> = { ntfy: [], mail: [], dingtalk: [] }
/** Services that refuse the next message. */
const failing = new Set<Service>()
const fails = (service: Service) => failing.delete(service)
const note = (service: Service, title: string) => received[service].push(title.replace(/^\[Steward\] /, ''))

const web = createServer((request, response) => {
  void text(request).then((body) => (request.url === '/' ? ntfy : dingtalk)(JSON.parse(body), request, response))
})
type Body = { topic: string; title: string; message: string; text: { content: string } }
type Answer = (body: Body, request: IncomingMessage, response: ServerResponse) => unknown

const ntfy: Answer = ({ topic, title, message }, _request, response) => {
  if (fails('ntfy'))
    return response
      .writeHead(429, { 'retry-after': '20' })
      .end('{"code":42901,"http":429,"error":"limit reached: too many requests"}')
  if (Buffer.byteLength(message) >= 4096)
    return response.writeHead(400).end('{"code":40014,"http":400,"error":"invalid request: attachments not allowed"}')
  note('ntfy', title)
  return response.end(JSON.stringify({ id: 'x', event: 'message', topic, title, message }))
}

const secret = 'SEC7f3a'
const sent: number[] = []
const dingtalk: Answer = ({ text: said }, request, response) => {
  if (fails('dingtalk')) return request.socket.destroy()
  const { content } = said
  const refuse = (errcode: number, errmsg: string) => response.end(JSON.stringify({ errcode, errmsg }))
  const query = new URL(request.url ?? '', 'http://localhost').searchParams
  const time = query.get('timestamp') ?? ''
  const sign = createHmac('sha256', secret).update(`${time}\n${secret}`).digest('base64')
  if (query.get('sign') !== sign || Math.abs(Date.now() - Number(time)) > 3_600_000)
    return refuse(310_000, 'sign not match')
  if (!content.includes('Steward')) return refuse(310_000, 'keywords not in content')
  const now = world.steward.clock.now()
  sent.push(now)
  if (sent.filter((at) => at > now - 60_000).length > 20)
    return refuse(130_101, 'send too fast, exceed 20 times per minute')
  note('dingtalk', content.split('\n')[0] ?? '')
  return refuse(0, 'ok')
}

const smtp = new SMTPServer({
  authOptional: true,
  disabledCommands: ['STARTTLS'],
  onData(stream, _session, done) {
    void text(stream).then((mail) => {
      if (fails('mail')) return done(Object.assign(new Error('Try again later'), { responseCode: 451 }))
      note('mail', /^Subject: (.*)$/m.exec(mail)?.[1]?.trim() ?? '')
      return done()
    })
  },
})

const mosquitto = findProgram('mosquitto')
const directory = mkdtempSync(join(tmpdir(), 'steward-services-'))
let broker: ChildProcess | null = null
let listener: MqttClient | null = null
let hasProblem = ''
let world: RunWorld

async function openBroker(): Promise<number> {
  const started = await startMosquitto(mosquitto, directory)
  broker = started.broker
  const { port } = started
  listener = await connectAsync(`mqtt://127.0.0.1:${port}`)
  listener.on('message', (_topic, payload) => (hasProblem = JSON.parse(payload.toString()).problem))
  await listener.subscribeAsync(`steward/${cluster}/state`)
  return port
}

const save = (kind: TargetKind, settings: Record<string, string>, secrets: Record<string, string> = {}) =>
  saveTarget(world, kind.padEnd(16, '0'), { name: kind, kind, settings, secrets })

beforeAll(async () => {
  world = await openWorld('healthy', 1)
  const host = '127.0.0.1'
  const address = `http://${host}:${await listenOnFreePort(web)}`
  await save('ntfy', { server: address, topic: 'home' })
  await save('webhook', { format: 'dingtalk' }, { url: `${address}/robot/send?access_token=1`, signing: secret })
  const mail = { from: 'steward@home.arpa', to: 'lena@home.arpa' }
  await save('email', { host, port: String(await listenOnFreePort(smtp.server)), security: 'none', ...mail })
  if (mosquitto !== null) await save('homeassistant', { host, port: String(await openBroker()), security: 'none' })
  // Later events must not count as existing problems of a new cluster.
  await advanceClocks(world, 2 * 3600)
  await world.root.signIn(cluster)
})
afterAll(async () => {
  await listener?.endAsync(true)
  await world.end()
  broker?.kill()
  web.close()
  smtp.close()
  rmSync(directory, { recursive: true, force: true })
})

type Fault = { title: string; begin: [string, Record<string, unknown>]; end: [string, Record<string, unknown>] }
const faults: readonly Fault[] = [
  {
    title: 'chestnut is offline',
    begin: ['node-power-off', { node: 'chestnut' }],
    end: ['node-power-on', { node: 'chestnut' }],
  },
  {
    title: 'Storage nas is 97 % full',
    begin: ['storage-fill', { storage: 'nas', percent: 97 }],
    end: ['storage-fill', { storage: 'nas', percent: 50 }],
  },
  {
    title: 'files paused: I/O error',
    begin: ['guest-set', { vmid: 103, state: 'io-error' }],
    end: ['guest-set', { vmid: 103, state: 'running' }],
  },
]

/** Pseudo-random numbers, the same in each run. */
function* randomNumbers(from: number): Generator<number, never> {
  for (let state = from; ;) {
    state = (state * 48_271) % 2_147_483_647
    yield state
  }
}

async function allReceived(title: string) {
  for (let step = 0; step < 80 && !services.every((service) => received[service].includes(title)); step += 1)
    await advanceAndAwaitCheck(world, 15)
  for (const service of services) expect(received[service].at(-1), `${service}, seed ${seed}`).toBe(title)
  if (mosquitto === null) return
  const expected = title.startsWith('Resolved') ? 'OFF' : 'ON'
  await eventually(async () => {
    await advanceAndAwaitCheck(world, 5)
    return hasProblem === expected
  }, `Home Assistant to show ${expected}`)
}

test('each service reports each fault and its end once, even if another service fails in between', async () => {
  const numbers = randomNumbers(seed)
  const order = faults
    .map((fault) => ({ fault, weight: numbers.next().value }))
    .toSorted((a, b) => a.weight - b.weight)
    .map(({ fault }) => fault)
  for (const { title, begin, end } of order) {
    failing.add(services[numbers.next().value % services.length] ?? 'ntfy')
    await world.simulator.event(...begin)
    await allReceived(title)
    failing.add(services[numbers.next().value % services.length] ?? 'mail')
    await world.simulator.event(...end)
    await allReceived(`Resolved: ${title}`)
  }
  const expected = order.flatMap(({ title }) => [title, `Resolved: ${title}`])
  expect(received).toEqual({ ntfy: expected, mail: expected, dingtalk: expected })
  expect(failing.size).toBe(0)
})
