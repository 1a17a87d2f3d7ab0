import { createServer } from 'node:http'
import { json } from 'node:stream/consumers'
import { afterEach, expect, onTestFinished, test } from 'vitest'
import { saveTarget } from '../../outbound/notifications/testing/helpers.ts'
import { finishWork } from '../../testing/idle.ts'
import { listenOnFreePort } from '../../testing/listen.ts'
import { callAsRoot, clusterStatusOf, eventually, guestsOf } from '../../testing/steward.ts'
import { advanceAll } from '../../testing/time.ts'
import { thin } from '../../changes/runs/scenarios/safety/testing.ts'
import type { WorldDump } from '../../changes/runs/testing/harness-rig.ts'
import { cluster, openWorldOf, params, type RunWorld } from '../../changes/runs/testing/world.ts'

let world: RunWorld
let address: string
afterEach(() => world.end())

const container = (vmid: number, node: string, more: object = {}) => ({
  vmid,
  type: 'lxc',
  name: `ct${vmid}`,
  node,
  ...more,
})
const lab = {
  cluster: { name: 'lab' },
  nodes: ['pve1', 'pve2', 'pve3'].map((name) => ({ name })),
  storages: [thin],
  guests: [
    container(101, 'pve1'),
    container(102, 'pve2', { config: { onboot: 0 } }),
    container(103, 'pve3', { config: { onboot: 0 } }),
    container(104, 'pve2', { run: 'stopped', config: { onboot: 1 } }),
  ],
  ha: { resources: [{ sid: 'ct:101' }] },
}
const asBefore = ['101 running', '102 running', '103 running', '104 stopped']

async function open(): Promise<void> {
  world = await openWorldOf(lab, { pve: '9.2', speed: 1 })
  const endpoints = world.simulator.nodes.map(({ name, host, port }) => ({ node: name, host, port }))
  await world.root.call('updateConnection', { params, body: { endpoints } })
  await world.root.signIn(cluster)
  await eventually(async () => (await guestsOf(world.root, cluster)).length > 0, 'the first reading')
  address = `127.0.0.1:${(await world.simulator.ask<{ port: number }>('/ups')).port}`
  const { hash } = await world.root.call('planUpsShutdown', { params })
  await world.root.call('saveUps', { params, body: { address, automatic: { waitSec: 60, hash } } })
}

async function until<T>(what: string, check: () => Promise<T | false | null | undefined>, withinSec = 900): Promise<T> {
  for (let passed = 0; passed < withinSec; passed += 4) {
    const found = await check()
    if (found) return found
    await advanceAll(4000)
    await finishWork()
  }
  throw new Error(`timed out waiting for ${what}: ${JSON.stringify(await shutdowns())}`)
}
const ups = async () => (await clusterStatusOf(world.root, cluster)).ups
const dump = () => world.simulator.ask<WorldDump>('/world')
const guestStates = async () => (await dump()).guests.map(({ vmid, state }) => `${vmid} ${state}`)
const shutdowns = async () =>
  (await world.root.call('listRuns', { params })).filter(({ runbook }) => runbook === 'cluster-shutdown')
const untilOff = () =>
  until('all nodes to be off', async () => (await dump()).nodes.every(({ power }) => power === 'off'))
const untilEnded = () =>
  until('the end of the run', async () => (await shutdowns()).every(({ endedAt }) => endedAt !== null))
const act = (action: 'rehearse' | 'wait-longer') => world.root.call('actOnUps', { params, body: { action } })

async function receiveTitles(): Promise<string[]> {
  const titles: string[] = []
  const server = createServer((request, response) => {
    void json(request).then((body) => response.end(String(titles.push(Object(body).title))))
  })
  onTestFinished(() => void server.close())
  const url = `http://127.0.0.1:${await listenOnFreePort(server)}/`
  await saveTarget(world, 'hook000000000000', {
    kind: 'webhook',
    severity: 'critical',
    settings: { format: 'json' },
    secrets: { url },
  })
  return titles
}

test('after a rehearsal, two power cuts in a row end with everything back, also through a pause and a restart', async () => {
  await open()
  const titles = await receiveTitles()
  await act('rehearse')
  await world.simulator.event('mains-off')
  await until('the notification', async () => (await ups())?.rehearsal?.isNotified)
  await until(
    'the time at which a real outage would shut down',
    async () => world.steward.clock.now() / 1000 - ((await ups())?.outage?.since ?? 0) > 70,
  )
  await world.simulator.event('mains-on')
  await until('the rehearsal to pass', async () => (await ups())?.rehearsal?.state === 'passed')
  await until('the end of the rehearsal to be sent', async () => titles.length === 2)
  expect(await shutdowns()).toEqual([])

  await world.root.call('changeFreeze', { params, body: { frozen: true, reason: 'holiday' } })
  for (const isRestarted of [false, true]) {
    titles.length = 0
    await world.simulator.event('mains-off')
    await until('the countdown to be sent', async () => titles.length > 0)
    if (isRestarted) await world.restart(world.steward.clock).then(() => world.root.signIn(cluster))
    await untilOff()
    expect((await ups())?.reading).toMatchObject({ source: 'battery', isLow: false })
    await world.simulator.event('mains-on')
    await untilEnded()
    expect(await guestStates()).toEqual(asBefore)
    await until('the end to be sent', async () => titles.length === 3)
    expect(titles).toEqual([
      'On battery: shutdown begins in 1 min',
      'Steward shuts everything down for the power cut',
      'Resolved: UPS is on battery',
    ])
  }
  expect((await shutdowns()).map(({ state }) => state)).toEqual(['succeeded', 'succeeded'])
  const { incidents } = await world.root.call('listIncidents', { params })
  expect(incidents.map(({ cause }) => cause)).toEqual(Array(3).fill('ups-on-battery:cluster/ups'))
}, 300_000)

test('if the power returns before the nodes go off, they stay on, and a second cut takes over the way back', async () => {
  await open()
  const cutUntilGuestsStop = async (runs: number) => {
    await world.simulator.event('mains-off')
    await until('the shutdown to begin', async () => (await shutdowns()).length === runs)
    await world.simulator.event('mains-on')
  }
  await cutUntilGuestsStop(1)
  await until('the guests to stop', async () => (await guestStates()).every((state) => state.endsWith('stopped')))
  await until('the guests to start', async () => (await guestStates()).includes('102 running'))
  await untilEnded()
  expect([await guestStates(), (await shutdowns())[0]?.power?.offSince]).toEqual([asBefore, null])

  await world.simulator.event('mains-off')
  await untilOff()
  // One node returns, so that the run waits for quorum, and then the UPS demands another shutdown.
  await world.simulator.event('node-power-on', { node: 'pve2' })
  await until('the next shutdown', async () => (await shutdowns()).length === 3)
  await untilOff()
  await world.simulator.event('mains-on')
  await untilEnded()
  expect(await guestStates()).toEqual(asBefore)
  const ha = await callAsRoot(world.simulator, { method: 'GET', path: '/cluster/ha/status/current' })
  expect(JSON.stringify(ha)).toContain('"armed-state":"armed"')
}, 300_000)

test('a dead node does not hold up the shutdown, and a revoked token is a problem', async () => {
  await open()
  await world.simulator.event('node-power-off', { node: 'pve3' })
  await world.simulator.event('mains-off')
  await untilOff()
  expect((await ups())?.reading?.runtimeSec).toBeGreaterThan(1000)
  await world.simulator.event('mains-on')
  await untilEnded()

  await world.simulator.event('token-revoke', { token: (await world.root.call('readUps', { params })).token })
  const { broken } = await world.root.call('readOwnAccess', { params: { cluster, node: 'pve1' } })
  expect(broken.map(({ kind }) => kind)).toContain('ups')
  await expect(act('rehearse')).rejects.toThrow('would not work')
  const problems = async () => (await world.root.call('listFindings', { params })).rows.map(({ rule }) => rule)
  await until('the problem', async () => (await problems()).includes('ups-shutdown-not-ready'))
}, 300_000)

test('only a user with all privileges of the token can confirm the shutdown, or change the address', async () => {
  await open()
  const user = world.steward.browser()
  await callAsRoot(world.simulator, {
    method: 'POST',
    path: '/access/roles',
    args: { roleid: 'Settings', privs: 'Sys.Modify,Sys.Audit,VM.Audit' },
  })
  await callAsRoot(world.simulator, {
    method: 'PUT',
    path: '/access/acl',
    args: { path: '/', roles: 'Settings', users: 'auditor@pve' },
  })
  await user.signIn(cluster, 'auditor@pve')
  expect(await user.call('readUps', { params })).toMatchObject({ address, mayChange: false })
  await expect(
    user.call('saveUps', { params, body: { address: 'localhost:1', automatic: { waitSec: 60 } } }),
  ).rejects.toThrow('needs that too')
  await expect(user.call('removeUps', { params })).rejects.toThrow('needs that too')

  await world.root.call('saveUps', { params, body: { address, automatic: null } })
  expect(
    JSON.stringify(await callAsRoot(world.simulator, { method: 'GET', path: '/access/users/root@pam/token' })),
  ).not.toContain('steward-ups')
  const { hash, missing } = await user.call('planUpsShutdown', { params })
  expect(missing).toContainEqual({ path: '/', privilege: 'Sys.PowerMgmt' })
  await expect(user.call('saveUps', { params, body: { address, automatic: { waitSec: 60, hash } } })).rejects.toThrow(
    'needs that too',
  )
}, 60_000)
