import { join } from 'node:path'
import SQLite from 'better-sqlite3'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { WebSocket } from 'ws'
import { callAsRoot, eventually, passTime } from '../../testing/steward.ts'
import { turnOn } from '../../updates/guests/testing/lab.ts'
import { cluster, openWorld, params, type RunWorld } from '../../changes/runs/testing/world.ts'
import type { SetupRequest } from './plan.ts'

let world: RunWorld
let address: string
beforeAll(async () => {
  world = await openWorld('healthy', 1)
  address = await world.steward.app.listen({ port: 0, host: '127.0.0.1' })
})
afterAll(() => world.end())

const nameOf = (index: number) => world.simulator.nodes[index]!.name
const readNodes = async () => (await world.root.call('readChannel', { params })).nodes
const states = async () => (await readNodes()).map(({ state }) => state)

/** Sends the planned command, as the page does, and returns a function that asks for each node's outcome. */
async function sendCommand(body: SetupRequest, edit = (command: string) => command) {
  const { action, nodes, terminal } = await world.root.call('planSshSetup', { params, body })
  const targets = nodes.flatMap(({ node, isTarget }) => (isTarget ? node : []))
  const { console } = await world.root.call('openSshSetup', { params, body: { action, targets, node: terminal!.node } })
  const url = `${address.replace('http', 'ws')}/api/clusters/${cluster}/consoles/${console}`
  const socket = new WebSocket(url, { headers: { cookie: world.root.cookie() } })
  onTestFinished(() => socket.close())
  const prompt = () =>
    new Promise((resolve) => socket.on('message', (data: Buffer) => data.toString().endsWith('# ') && resolve(null)))
  await prompt()
  const input = `${edit(terminal!.command)}\r`
  socket.send(`0:${input.length}:${input}`)
  await prompt()
  return async () => {
    const result = await world.root.call('finishSshSetup', { params, body: { console } })
    return result.nodes.map(({ outcome, isUntested }) => (isUntested ? `${outcome}, untested` : outcome))
  }
}

const runSetup = async (...args: Parameters<typeof sendCommand>) => (await sendCommand(...args))()

test('only root@pam opens the terminal, and only that session gets its result', async () => {
  const body = { action: 'install' as const, node: nameOf(0), targets: [nameOf(0)] }
  const [admin, root] = [world.steward.browser(), world.steward.browser()]
  const [userid, password] = ['boss@pve', 'correct horse']
  await callAsRoot(world.simulator, { method: 'POST', path: '/access/users', args: { userid, password } })
  await callAsRoot(world.simulator, {
    method: 'PUT',
    path: '/access/acl',
    args: { path: '/', users: userid, roles: 'Administrator' },
  })
  await admin.signIn(cluster, userid, password)
  await root.signIn(cluster)
  expect((await admin.call('readSession')).session?.administers).toEqual([cluster])
  expect((await admin.refusal('openSshSetup', { params, body })).code).toBe('forbidden')
  const { console } = await world.root.call('openSshSetup', { params, body })
  expect((await root.refusal('finishSshSetup', { params, body: { console } })).code).toBe('not-found')
})

test('nothing is stored unless the script has run', async () => {
  const node = nameOf(0)
  expect(await runSetup({ node }, () => `echo "${node}: Host key SHA256:${'A'.repeat(43)}"`)).toEqual([])
  expect(await runSetup({ node }, (command) => command.replace(/\w{64}/, '0'.repeat(64)))).toEqual(['script-failed'])
  expect(await states()).toEqual(['off', 'off', 'off'])
})

test('nodes are set up and updated, an offline one later, a changed host key is not accepted, and all is removed', async () => {
  const [first, last] = [nameOf(0), nameOf(2)]
  const plan = () => world.root.call('planSshSetup', { params, body: {} })
  await world.simulator.event('node-power-off', { node: last })
  await eventually(async () => (await plan()).nodes[2]?.isOffline, 'the node to be offline')
  expect(await runSetup({})).toEqual(['done', 'done'])
  expect((await plan()).nodes.map(({ containerAccess }) => containerAccess)).toEqual([[], [], null])

  await world.simulator.event('node-power-on', { node: last })
  await passTime(world, 120)
  await eventually(
    async () => (await world.root.call('listNodes', { params })).rows.every(({ state }) => state === 'online'),
    'the node to be back',
  )
  // Unfinished set-ups are looked for twice a minute.
  await passTime(world, 30)
  const offer = async () =>
    (await world.root.call('listFindings', { params })).rows.find(({ rule }) => rule === 'ssh-access-unfinished')
  expect((await eventually(offer, 'the offer')).params).toMatchObject({ nodes: last })
  expect(await runSetup({})).toEqual(['done'])
  expect(await states()).toEqual(['proven', 'proven', 'proven'])

  new SQLite(join(world.steward.dataDir, 'steward.db'))
    .exec(`update channels set proven_digest = 'old' where node = '${last}'`)
    .close()
  const tasks = async () => (await world.root.call('readUpdateTasks', { params })).tasks
  expect(await tasks()).toEqual([{ kind: 'ssh-script', count: 1 }])
  expect(await runSetup({ onlyOutdated: true })).toEqual(['done'])
  expect(await tasks()).toEqual([])

  const { hostKey } = (await readNodes())[0]!
  await world.simulator.event('ssh-host-key-renew', { node: first })
  expect(await runSetup({ node: first })).toEqual(['host-key-changed'])
  expect((await readNodes())[0]).toMatchObject({ state: 'host-key-changed', hostKey })

  expect(await runSetup({ action: 'remove' })).toEqual(['done, untested', 'done', 'done'])
  expect(await states()).toEqual(['off', 'off', 'off'])
  const audit = await world.root.call('listAudit', { query: {} })
  expect(audit.filter(({ action, outcome }) => action === 'channel-script' && outcome === 'done')).toHaveLength(8)
})

test('a container stays closed until its box is ticked, and then no longer blames SSH access', async () => {
  const { vmid, node } = (await world.root.call('listGuests', { params })).rows.find(
    ({ kind, state }) => kind === 'lxc' && state === 'running',
  )!
  await turnOn(world, [vmid])
  await world.run('guest-update-check', { vmids: [vmid] })
  const obstacle = async () =>
    JSON.stringify(await world.root.call('readGuestUpdates', { params: { cluster, vmid: String(vmid) } }))
  await runSetup({ node })
  expect(await obstacle()).toContain('guest-update.not-enabled')
  await runSetup({ node, containerAccess: { updates: true } })
  expect(await obstacle()).toContain('"obstacle":null')
})

test('a node on which the script may have stopped halfway is not forgotten', async () => {
  await runSetup({ action: 'remove' })
  const onlyFirst = (command: string) => command.replace(/--nodes \S+/, `--nodes ${nameOf(0)}`)
  expect(await runSetup({}, onlyFirst)).toEqual(['done', 'script-failed', 'script-failed'])
  expect(await states()).toEqual(['proven', 'unconfirmed', 'unconfirmed'])
})

test('a removal fails if the key still works afterwards', async () => {
  const node = nameOf(0)
  await runSetup({ node })
  const finish = await sendCommand({ action: 'remove', node })
  await runSetup({ node })
  expect(await finish()).toEqual(['test-failed'])
  expect((await states())[0]).toBe('proven')
})
