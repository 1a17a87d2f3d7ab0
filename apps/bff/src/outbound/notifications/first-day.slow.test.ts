import { createServer } from 'node:http'
import type { ProblemGroup } from '@steward/contracts'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { cluster, openWorld, params, type RunWorld } from '../../changes/runs/testing/world.ts'
import { listenOnFreePort } from '../../testing/listen.ts'
import { eventually } from '../../testing/steward.ts'
import { saveTarget } from './testing/helpers.ts'

/** A cluster with many problems is connected, and notifications are tried for the first time. */

let world: RunWorld
let port: number
const received: string[] = []
const server = createServer((request, response) => {
  const chunks: Buffer[] = []
  request.on('data', (chunk: Buffer) => chunks.push(chunk))
  request.on('end', () => {
    received.push(Object.values<unknown>(JSON.parse(Buffer.concat(chunks).toString())).join(' '))
    response.end('ok')
  })
})

beforeAll(async () => {
  port = await listenOnFreePort(server)
  world = await openWorld('neglected', 1)
  await eventually(async () => {
    await forward(5)
    const { judgement } = await world.root.call('readCluster', { params })
    return judgement.complete
  }, 'the first round of checks')
})
afterAll(async () => {
  await world.end()
  server.close()
})

async function forward(seconds: number) {
  await world.simulator.advance(seconds)
  world.steward.clock.jump(seconds)
}
const addTarget = (name: string) =>
  saveTarget(world, name.padEnd(16, '0'), { name, settings: { server: `http://127.0.0.1:${port}`, topic: name } })
const waiting = async (): Promise<ProblemGroup[]> =>
  (await world.root.call('listProblemFates')).filter(({ delivery }) => delivery === 'preexisting')
const countIn = (message: string) => Number(/(\d+) problems/.exec(message)?.[1] ?? 0)
const notifiedOf = (phrase: string) =>
  eventually(async () => {
    await forward(10)
    return received.some((message) => message.includes(phrase))
  }, `a message about "${phrase}"`)

test('a VM that fails to start is reported at once; existing problems are listed, and are sent later or on request', async () => {
  await addTarget('phone')
  await world.simulator.event('guest-set', { vmid: 101, state: 'stopped' })
  const failure = { node: 'dusty', taskType: 'qmstart', id: '101', seconds: 1, endsAs: 'no such disk' }
  await world.simulator.event('task-start', failure)
  await notifiedOf('failed to start')
  expect(received.join()).not.toContain('VLAN')
  const [held] = await waiting()
  expect(held).toMatchObject({ cluster, until: expect.any(Number) })
  expect(held?.count).toBeGreaterThan(5)

  await world.restart(world.steward.clock)
  await world.root.signIn(cluster)
  await forward(120)
  // The number of problems varies: more are confirmed, and some resolve by themselves.
  const [still] = await waiting()
  expect(still).toMatchObject({ until: held?.until })
  expect(still?.count).toBeGreaterThan(5)

  await addTarget('tablet')
  await notifiedOf('tablet')
  expect(await waiting()).toHaveLength(2)
  expect(new Set(received.map((message) => countIn(message) <= 5))).toEqual(new Set([true]))
  await world.root.call('tellNow', { params })
  await eventually(async () => {
    await forward(10)
    return received.some((message) => countIn(message) > 5)
  }, 'all that was held back')
  expect(await waiting()).toEqual([])
})

test('only users who may change settings see or send the messages', async () => {
  const auditor = world.steward.browser()
  await auditor.signIn(cluster, 'auditor@pve')
  expect((await auditor.refusal('listProblemFates')).code).toBe('forbidden')
  expect((await auditor.refusal('tellNow', { params })).code).toBe('forbidden')
})
