import { mkdtempSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, describe, expect, test } from 'vitest'
import type { Simulator } from '@steward/testing/start-simulator'
import { openSimulator } from '../simulator.ts'
import {
  simulatorEnvironment,
  eventually,
  clusterStatusOf,
  guestsOf,
  passTime,
  startSteward,
  type TestBrowser,
  type TestSteward,
} from '../steward.ts'

let simulator: Simulator
let steward: TestSteward
let root: TestBrowser
const cluster = 'cluster'

const pass = (seconds: number) => passTime({ simulator, steward }, seconds)
/** Lets up to two minutes pass. Calls that hang need seconds of real time between the jumps. */
async function inTime(isSo: () => Promise<boolean>, what: string) {
  for (let jumps = 0; jumps < 12; jumps += 1) {
    await pass(10)
    if (await eventually(isSo, what, { withinSec: 4 }).catch(() => false)) return
  }
  throw new Error(`timed out waiting for ${what}`)
}
const requests = async () => (await simulator.ask<{ total: number }>('/requests')).total
const nodeRow = async (name: string) =>
  (await root.call('listNodes', { params: { cluster } })).rows.find((row) => row.name === name)

/** `speed` shortens PVE's own waits: timeouts, and the five minutes until its metrics expire. */
async function setUp(speed = '50', scenario = 'home-lab') {
  simulator = await openSimulator(['--speed', speed, '--scenario', scenario])
  const tokenFile = join(mkdtempSync(join(tmpdir(), 'steward-token-')), 'token')
  writeFileSync(tokenFile, simulator.readingToken)
  steward = await startSteward(simulatorEnvironment(simulator, tokenFile))
  root = steward.browser()
  await root.signIn(cluster)
  await eventually(async () => (await guestsOf(root, cluster)).length > 3, 'the first reading')
}
afterEach(async () => {
  await steward.end()
  await simulator.stop()
})

test('a single node without a running pvedaemon is reported with the service to start', async () => {
  await setUp('50', 'single-node')
  await simulator.event('pvedaemon-stop', { node: 'attic' })
  const finding = await eventually(async () => {
    await pass(5)
    const { rows } = await root.call('listFindings', { params: { cluster } })
    return rows.find(({ rule, state }) => rule === 'node-api-down' && state === 'open')
  }, 'the finding')
  expect(finding).toMatchObject({ params: { node: 'attic', service: 'pvedaemon' }, fix: 'repair-service' })
  await simulator.event('pvedaemon-start', { node: 'attic' })
  await eventually(async () => {
    await pass(5)
    const { rows } = await root.call('listFindings', { params: { cluster } })
    return rows.every(({ rule, state }) => rule !== 'node-api-down' || state === 'resolved')
  }, 'its end')
})

describe('when PVE does not respond', () => {
  test('the last known values stay with their age, and PVE gets few requests', async () => {
    await setUp()
    for (const node of simulator.nodes) await simulator.event('node-power-off', { node: node.name })
    await pass(6)
    const clusterStatus = await eventually(
      async () =>
        (await clusterStatusOf(root, cluster)).connection.state === 'away' && (await clusterStatusOf(root, cluster)),
      'away',
    )
    expect(clusterStatus.connection).toMatchObject({ state: 'away' })
    expect((await guestsOf(root, cluster)).length).toBeGreaterThan(5)
    const lines = steward.log().split('\n').length
    const before = await requests()
    for (let minute = 0; minute < 10; minute += 1) {
      await pass(60)
    }
    expect((await requests()) - before).toBeLessThan(40)
    expect(steward.log().split('\n').length - lines).toBeLessThan(20)
    for (const node of simulator.nodes) await simulator.event('node-power-on', { node: node.name })
    // After an early failure, the next attempt may come up to a minute later.
    await eventually(async () => {
      await pass(30)
      return (await clusterStatusOf(root, cluster)).connection.state === 'connected'
    }, 'the return')
  })

  test('guests of a lost node are unknown at once, although PVE calls them running for five minutes', async () => {
    await setUp()
    await simulator.event('node-power-off', { node: 'cedar' })
    await inTime(async () => (await nodeRow('cedar'))?.state === 'offline', 'cedar to be offline')
    const guests = (await guestsOf(root, cluster)).filter((row) => row.node === 'cedar')
    expect(guests.length).toBeGreaterThan(0)
    expect(
      new Set(guests.map((row) => row.state === 'unknown' && row.unknown === 'node-offline' && row.name !== null)),
    ).toEqual(new Set([true]))
    expect((await clusterStatusOf(root, cluster)).quorum).toMatchObject({
      state: 'quorate',
      present: 2,
      needed: 2,
      mayFail: 0,
    })
  })

  test('a lost node is shown as offline together with its problem, not before', async () => {
    await setUp()
    const endpoints = simulator.nodes.map(({ name: node, host, port }) => ({ node, host, port }))
    await root.call('updateConnection', { params: { cluster }, body: { endpoints } })
    await simulator.event('node-power-off', { node: 'cedar' })
    await inTime(async () => (await nodeRow('cedar'))?.state === 'offline', 'cedar to be offline')
    const { rows } = await root.call('listFindings', { params: { cluster } })
    expect(rows.find(({ rule }) => rule === 'node-offline')?.state).toBe('open')
  })

  test('a node that is cut off still reports its guests, and has no quorum', async () => {
    await setUp()
    const endpoints = simulator.nodes.map(({ name: node, host, port }) => ({ node, host, port }))
    await root.call('updateConnection', { params: { cluster }, body: { endpoints } })
    await simulator.event('network-cut', { groups: [['alder', 'birch'], ['cedar']] })
    await inTime(async () => (await nodeRow('cedar'))?.state === 'cut-off', 'cedar to be cut off')
    const guests = (await guestsOf(root, cluster)).filter((row) => row.node === 'cedar')
    expect(guests.some((row) => row.state === 'running' && row.unknown === null)).toBe(true)
    expect((await clusterStatusOf(root, cluster)).quorum.state).toBe('split')
  })

  test('when the node that Steward reads from is cut off, the others are not reported as gone', async () => {
    await setUp()
    const endpoints = simulator.nodes.map(({ name: node, host, port }) => ({ node, host, port }))
    await root.call('updateConnection', { params: { cluster }, body: { endpoints } })
    const seen = new Set<string>()
    const readStates = async () => {
      const { rows } = await root.call('listNodes', { params: { cluster } })
      for (const { name, state } of rows) seen.add(`${name} ${state}`)
    }
    // The first reading after the cut may already show it.
    await readStates()
    await simulator.event('network-cut', { groups: [['alder'], ['birch', 'cedar']] })
    await eventually(async () => {
      await pass(1)
      await readStates()
      return seen.has('alder cut-off')
    }, 'alder to be cut off')
    expect([...seen].toSorted()).toEqual(['alder cut-off', 'alder online', 'birch online', 'cedar online'])
  })

  test('a stopped statistics daemon is reported long before PVE says "unknown"', async () => {
    await setUp('1')
    await simulator.event('pvestatd-stop', { node: 'birch' })
    for (let step = 0; step < 7; step += 1) {
      await pass(10)
    }
    await eventually(async () => (await nodeRow('birch'))?.stalledSince, 'birch to be stalled')
    expect((await nodeRow('birch'))?.state).toBe('online')
  })
})

test('a changed certificate stops the reading until it is confirmed', async () => {
  await setUp()
  await simulator.event('certificate-renew', { node: simulator.nodes[0]?.name })
  await pass(10)
  const clusterStatus = await eventually(
    async () =>
      (await clusterStatusOf(root, cluster)).connection.state === 'certificate-changed' &&
      (await clusterStatusOf(root, cluster)),
    'the change to be seen',
  )
  if (clusterStatus.connection.state !== 'certificate-changed') throw new Error('unreachable')
  expect(clusterStatus.connection.pinned).toBe(simulator.nodes[0]?.fingerprint)
  expect(clusterStatus.connection.seen).not.toBe(clusterStatus.connection.pinned)
  const before = await requests()
  await pass(60)
  expect(await requests()).toBe(before)
  const node = simulator.nodes[0]
  const requested = { host: node?.host ?? '', port: node?.port ?? 0, fingerprint: clusterStatus.connection.seen }
  // The cluster cannot confirm the certificate over a trusted connection, but the user is signed in as root.
  await root.call('repinEndpoint', { params: { cluster }, body: requested })
  const { session, clusters } = await root.call('readSession')
  expect(session).toBeNull()
  expect(clusters[0]?.news).toMatchObject({ what: 'certificate', by: 'root@pam' })
  await root.signIn(cluster)
  await eventually(
    async () => (await clusterStatusOf(root, cluster)).connection.state === 'connected',
    'the reading to go on',
  )
})

test('the code from the terminal can confirm a changed certificate, but change nothing else', async () => {
  await setUp()
  const node = simulator.nodes[0]
  const address = { host: node?.host ?? '', port: node?.port ?? 0 }
  await simulator.event('certificate-renew', { node: node?.name })
  await pass(10)
  const terminal = steward.browser()
  await terminal.call('useTerminalCode', { body: { code: steward.terminal.current() } })
  const state = await eventually(async () => {
    const [connection] = await terminal.call('listConnections')
    return connection?.state.state === 'certificate-changed' && connection.state
  }, 'the change to be seen')
  const params = { cluster }
  const refused = [
    terminal.refusal('probeAddress', { body: { address: `${address.host}:${address.port}` } }),
    terminal.refusal('createConnection', { body: { ...address, trust: state.seen } }),
    terminal.refusal('updateConnection', { params, body: { name: 'mine' } }),
    terminal.refusal('updateConnection', { params, body: { endpoints: [{ node: null, ...address }] } }),
    terminal.refusal('readWithSignIn', { params }),
    terminal.refusal('planReader', { params }),
    terminal.refusal('makeReader', { params, body: { username: 'root', realm: 'pam', password: 'steward-demo' } }),
    terminal.refusal('pasteToken', { params, body: { token: simulator.readingToken } }),
    terminal.refusal('planRemoval', { params }),
    terminal.refusal('removeConnection', { params, body: { removeReader: false } }),
    terminal.refusal('listAudit'),
    terminal.refusal('checkPermissions', { params, query: { of: 'reader' } }),
  ]
  expect((await Promise.all(refused)).map(({ code }) => code)).toEqual(refused.map(() => 'forbidden'))
  expect((await terminal.call('readSession')).session).toMatchObject({ admin: false, administers: [] })
  await terminal.call('repinEndpoint', { params, body: { ...address, fingerprint: state.seen } })
  await root.signIn(cluster)
  await eventually(
    async () => (await clusterStatusOf(root, cluster)).connection.state === 'connected',
    'the reading to go on',
  )
  expect((await root.call('listAudit'))[0]).toMatchObject({
    user: 'terminal',
    action: 'certificate-confirmed',
    cluster,
  })
})

test('in sign-in mode, a refused sign-in reports the changed certificate', async () => {
  await setUp()
  await root.call('readWithSignIn', { params: { cluster } })
  await simulator.event('certificate-renew', { node: simulator.nodes[0]?.name })
  // An open connection does not show the new certificate.
  await steward.end(true)
  steward = await startSteward({}, steward.dataDir)
  expect(
    (
      await steward.browser().refusal('signIn', {
        body: { cluster, username: 'root', realm: 'pam', password: 'steward-demo' },
      })
    ).code,
  ).toBe('certificate-changed')
  const terminal = steward.browser()
  await terminal.call('useTerminalCode', { body: { code: steward.terminal.current() } })
  const state = (await terminal.call('listConnections'))[0]?.state
  if (state?.state !== 'certificate-changed') throw new Error(`the connection is ${state?.state}`)
  const node = simulator.nodes[0]
  const body = { host: node?.host ?? '', port: node?.port ?? 0, fingerprint: state.seen }
  await terminal.call('repinEndpoint', { params: { cluster }, body })
  await steward.browser().signIn(cluster)
})

test('a revoked token causes one clear message and few attempts', async () => {
  await setUp()
  await simulator.event('token-revoke', { token: simulator.readingToken.split('=')[0] })
  await pass(12)
  await eventually(
    async () => (await clusterStatusOf(root, cluster)).connection.state === 'token-refused',
    'the refusal',
  )
  const before = await requests()
  for (let minute = 0; minute < 5; minute += 1) {
    await pass(60)
  }
  expect((await requests()) - before).toBeLessThan(12)
})

describe('a storage that hangs', () => {
  test('is named on the node whose statistics wait for it, even if PVE answers for none of its storages', async () => {
    await setUp('1')
    const storages = (await root.call('listStorages', { params: { cluster } })).rows
    const storage = storages.find((row) => row.node === 'alder' && row.shared)
    await simulator.event('storage-hang', { storage: storage?.storage, node: 'alder' })
    await inTime(async () => {
      const { rows } = await root.call('listFindings', { params: { cluster } })
      return rows.some((row) => row.rule === 'storage-unavailable' && row.subject.id === storage?.storage)
    }, 'the storage to be named')
  })

  test('is named also if a list of its content has hung before, which pauses all further questions', async () => {
    await setUp()
    const storages = (await root.call('listStorages', { params: { cluster } })).rows
    const storage = storages.find((row) => row.node === 'alder' && row.shared)?.storage
    await simulator.event('storage-hang', { storage, node: 'alder' })
    const { status } = await root.get(`/api/clusters/${cluster}/pve/nodes/alder/storage/${storage}/content`)
    expect([502, 503, 504]).toContain(status)
    await inTime(async () => {
      const { rows } = await root.call('listFindings', { params: { cluster } })
      return rows.some((row) => row.evidence.some(({ value }) => value === 'no answer') && row.subject.id === storage)
    }, 'the storage to be named')
  })

  test('is asked once; after that the node gets no slow calls until its metrics change again', async () => {
    await setUp()
    const storages = (await root.call('listStorages', { params: { cluster } })).rows
    const storage = storages.find((row) => row.node === 'alder' && row.shared)
    await simulator.event('storage-hang', { storage: storage?.storage })
    const path = `/api/clusters/${cluster}/pve/nodes/alder/storage/${storage?.storage}/content`
    const first = await root.get(path)
    expect([502, 504]).toContain(first.status)
    const hung = await requests()
    const second = await root.get(path)
    expect(second.status).toBe(503)
    expect(JSON.parse(second.text).code).toBe('pve-resting')
    // Other slow calls to that node are paused too: each would block another of its three workers.
    expect((await root.get(`/api/clusters/${cluster}/pve/nodes/alder/services`)).status).toBe(503)
    expect(await requests()).toBeLessThan(hung + 10)
    await simulator.event('storage-recover', { storage: storage?.storage })
    await pass(40)
    await eventually(async () => (await root.get(path)).status === 200, 'the node to be asked again')
  })
})

describe('garbage from PVE', () => {
  test.each(['half', 'huge', 'not-json', 'html', 'reset'])('%s: an error on that section only', async (kind) => {
    await setUp('50', 'single-node')
    await eventually(async () => (await root.call('listTasks', { params: { cluster } })).rows.length > 0, 'tasks')
    await simulator.event('garbage', { kind, path: '/cluster/tasks' })
    await pass(12)
    const clusterStatus = await eventually(
      async () =>
        (await clusterStatusOf(root, cluster)).parts.find((section) => section.part === 'tasks')?.error &&
        (await clusterStatusOf(root, cluster)),
      'the error',
    )
    expect(clusterStatus.connection.state).toBe('connected')
    expect(clusterStatus.parts.find((section) => section.part === 'resources')?.error).toBeNull()
    expect((await root.call('listTasks', { params: { cluster } })).rows.length).toBeGreaterThan(0)
  })
})
