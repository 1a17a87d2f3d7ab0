import { mkdtempSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createApi, createTransport, signIn, type PveApi } from '@steward/pve-client'
import { afterEach, beforeEach, expect, test } from 'vitest'
import type { Simulator } from '@steward/testing/start-simulator'
import { openSimulator, withActivity } from '../simulator.ts'
import {
  simulatorEnvironment,
  eventually,
  clusterStatusOf,
  guestsOf,
  startSteward,
  type TestBrowser,
  type TestSteward,
} from '../steward.ts'

/** An hour of PVE's time with a running Steward: its reports while users work, and when a guest ignores a shutdown. */

const cluster = 'cluster'
let simulator: Simulator
let steward: TestSteward
let root: TestBrowser
let pve: PveApi
let closeTransport: () => Promise<void>

async function begin(scenario: string) {
  simulator = await openSimulator(['--scenario', scenario, withActivity])
  const tokenFile = join(mkdtempSync(join(tmpdir(), 'steward-token-')), 'token')
  writeFileSync(tokenFile, simulator.readingToken)
  steward = await startSteward(simulatorEnvironment(simulator, tokenFile))
  root = steward.browser()
  await root.signIn(cluster)
  // Before that, a node's clock might be read between a step of PVE's time and one of Steward's.
  await eventually(async () => (await clusterStatusOf(root, cluster)).judgement.complete, 'the first look')
  const transport = createTransport({ endpoints: simulator.nodes })
  closeTransport = () => transport.close()
  const signed = await signIn(transport, { username: 'root', realm: 'pam', password: 'steward-demo' })
  if (signed.kind !== 'ticket') throw new Error('root is asked for a second factor')
  pve = createApi(transport, signed.auth)
}
beforeEach(() => {
  closeTransport = async () => {}
})
afterEach(async () => {
  await closeTransport()
  await steward.end()
  await simulator.stop()
})

const reported = async () =>
  (await root.call('listFindings', { params: { cluster } })).rows
    .filter(({ state, severity }) => state === 'open' && severity !== 'notice')
    .map(({ id }) => id)

const readAt = async () => (await root.call('listNodes', { params: { cluster } })).readAt ?? 0

/** Advances PVE's and Steward's time and waits for a new reading. A call that was under way may have to be repeated. */
async function pass(seconds: number) {
  const measure = async (length: number) => {
    await simulator.advance(length)
    steward.clock.jump(length)
  }
  await measure(seconds)
  const from = steward.clock.now() / 1000 - 1
  await eventually(async () => {
    if ((await readAt()) >= from) return true
    await measure(1)
    return false
  }, 'a reading')
}

const post = (path: string, args: Record<string, string | number> = {}) => pve.callRaw({ method: 'POST', path, args })

test('users start, stop, move, back up and reboot for an hour without a single false problem', async () => {
  await begin('healthy')
  const at = async (vmid: number) => (await guestsOf(root, cluster)).find((guest) => guest.vmid === vmid)?.node ?? ''
  const power = async (vmid: number, act: string) => post(`/nodes/${await at(vmid)}/qemu/${vmid}/status/${act}`)
  const move = async (vmid: number, target: string) =>
    post(`/nodes/${await at(vmid)}/qemu/${vmid}/migrate`, { target, online: 1 })
  const acts: (() => Promise<unknown>)[] = [
    () => power(101, 'reboot'),
    () => power(103, 'shutdown'),
    () => power(103, 'start'),
    () => move(101, 'beech'),
    () => power(103, 'stop'),
    () => power(103, 'start'),
    () => move(101, 'ash'),
    () => post('/nodes/chestnut/vzdump', { vmid: 105, storage: 'nas', mode: 'snapshot' }),
    () => power(101, 'shutdown'),
    () => power(101, 'start'),
    () => move(101, 'chestnut'),
    () => move(101, 'ash'),
    () => power(103, 'reboot'),
    () => move(101, 'beech'),
    () => move(101, 'ash'),
  ]
  const alarms = new Set<string>()
  for (const act of acts) {
    await act()
    for (let step = 0; step < 8; step += 1) {
      await pass(20)
      for (const id of await reported()) alarms.add(id)
    }
  }
  expect([...alarms]).toEqual([])
  // A node is rebooted properly. That is shown until it is back, and it is never called offline.
  await post('/nodes/chestnut/status', { command: 'reboot' })
  for (let step = 0; step < 60; step += 1) {
    await pass(20)
    for (const id of await reported()) alarms.add(id)
  }
  expect([...alarms]).toEqual(['node-stopped-by-change:node/chestnut/change'])
  expect(await reported()).toEqual([])
  expect((await clusterStatusOf(root, cluster)).judgement.unchecked).toEqual([])
}, 400_000)

test('a shutdown that a guest ignores is reported within 30 s, and stays reported after PVE has given up', async () => {
  await begin('healthy')
  await simulator.event('guest-set', { vmid: 103, behaviour: 'ignores-acpi', agent: 'dead' })
  await pass(10)
  await post('/nodes/beech/qemu/103/status/shutdown')
  const stuck = 'shutdown-stuck:guest/103'
  for (let step = 0; step < 4; step += 1) await pass(10)
  expect(await reported()).toContain(stuck)
  for (let step = 0; step < 30; step += 1) {
    await pass(20)
    expect(await reported()).toContain(stuck)
  }
  await post('/nodes/beech/qemu/103/status/stop')
  for (let step = 0; step < 3; step += 1) await pass(10)
  expect(await reported()).not.toContain(stuck)
})
