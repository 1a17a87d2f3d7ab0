import { createServer } from 'node:http'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { cluster, openWorld, type RunWorld } from '../../changes/runs/testing/world.ts'
import { listenOnFreePort } from '../../testing/listen.ts'
import { callAsRoot, eventually, waitUntilIdle } from '../../testing/steward.ts'
import { advanceClocks, advanceAndAwaitCheck, saveTarget } from './testing/helpers.ts'

/** Simulates a day on which everything fails once, and checks that an administrator gets the right messages. */

let world: RunWorld
const received: string[] = []
const server = createServer((request, response) => {
  const chunks: Buffer[] = []
  request.on('data', (chunk: Buffer) => chunks.push(chunk))
  request.on('end', () => {
    const { topic, title } = JSON.parse(Buffer.concat(chunks).toString())
    received.push(`${topic}: ${title.replace(/^\[Steward\] /, '')}`)
    response.end('ok')
  })
})

beforeAll(async () => {
  const port = await listenOnFreePort(server)
  world = await openWorld('healthy', 1)
  const settings = { server: `http://127.0.0.1:${port}` }
  for (const [name, severity] of [
    ['admin', 'warning'],
    ['family', 'critical'],
  ] as const)
    await saveTarget(world, name.padEnd(16, '0'), { name, severity, settings: { ...settings, topic: name } })
  // Later events must not count as existing problems of a new cluster.
  await forward(2 * 3600)
  await world.root.signIn(cluster)
})
afterAll(async () => {
  await world.end()
  server.close()
})

const forward = (seconds: number) => advanceClocks(world, seconds)
const pass = (seconds: number) => advanceAndAwaitCheck(world, seconds)

/** Expects these messages next, in any order, and then none for some minutes. */
async function expectMessages(...messages: string[]) {
  const before = received.length
  for (let step = 0; step < 150 && received.length < before + messages.length; step += 1) {
    await pass(15)
    // A call hangs in real time and blocks others meanwhile.
    if (step > 20) await waitUntilIdle()
  }
  for (let step = 0; step < 3; step += 1) await pass(100)
  expect(received.slice(before).toSorted()).toEqual(messages.toSorted())
}
const both = (title: string) => [`admin: ${title}`, `family: ${title}`]
const post = (path: string) => callAsRoot(world.simulator, { method: 'POST', path })

test('a day of faults sends each message once to the right users, and then "resolved"', async () => {
  const { simulator } = world
  await simulator.event('node-power-off', { node: 'chestnut' })
  await expectMessages(...both('chestnut is offline'))
  await simulator.event('node-power-on', { node: 'chestnut' })
  await expectMessages(...both('Resolved: chestnut is offline'))

  await simulator.event('guest-set', { vmid: 103, behaviour: 'ignores-acpi', agent: 'dead' })
  await post('/nodes/beech/qemu/103/status/shutdown')
  await expectMessages('admin: files: shutdown hangs')
  await post('/nodes/beech/qemu/103/status/stop')
  await expectMessages('admin: Resolved: files: shutdown hangs')
  await simulator.event('guest-set', { vmid: 103, behaviour: 'obedient', agent: 'alive' })
  await post('/nodes/beech/qemu/103/status/start')

  const backup = { node: 'ash', taskType: 'vzdump', id: '101', seconds: 30 }
  await simulator.event('task-start', { ...backup, endsAs: 'No space left on device' })
  await expectMessages('admin: Backup of home-assistant failed on ash: the backup storage is full')
  await simulator.event('task-start', backup)
  await expectMessages('admin: Resolved: Backup of home-assistant failed on ash: the backup storage is full')

  await simulator.event('storage-fill', { storage: 'nas', percent: 97 })
  await expectMessages(...both('Storage nas is 97 % full'))
  await simulator.event('storage-fill', { storage: 'nas', percent: 50 })
  await expectMessages(...both('Resolved: Storage nas is 97 % full'))

  // All nodes wait for the storage. In the end PVE has no data of any of them.
  await simulator.event('storage-hang', { storage: 'nas' })
  await forward(26)
  const before = received.length
  // The metrics must stand still for half a minute, and the problem then needs as long to be confirmed.
  await eventually(() => received.length === before + 2, 'the storage to be named', { withinSec: 120 })
  expect(received.splice(before).toSorted()).toEqual(both('Storage nas unavailable on ash, beech, chestnut'))
  await expectMessages()
  await expectMessages()
  await simulator.event('storage-recover', { storage: 'nas' })
  await expectMessages(...both('Resolved: Storage nas unavailable on ash, beech, chestnut'))

  await simulator.event('node-power-off', { node: 'chestnut' })
  await expectMessages(...both('chestnut is offline'))
  await simulator.event('node-power-on', { node: 'chestnut' })
  await expectMessages(...both('Resolved: chestnut is offline'))

  for (const vmid of [101, 103, 105]) await simulator.event('guest-set', { vmid, state: 'io-error' })
  await expectMessages(...both('home-assistant paused: I/O error · 3 problems'))
  await world.restart(world.steward.clock)
  await world.root.signIn(cluster)
  await expectMessages()
  for (const vmid of [101, 103, 105]) await simulator.event('guest-set', { vmid, state: 'running' })
  await expectMessages(...both('Resolved: home-assistant paused: I/O error'))
}, 300_000)
