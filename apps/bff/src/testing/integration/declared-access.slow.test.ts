import type { OpenApiDocument } from '@steward/contracts/openapi'
import { openApiPath, routes } from '@steward/contracts'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import type { Simulator } from '@steward/testing/start-simulator'
import { cluster, openWorld, type RunWorld } from '../../changes/runs/testing/world.ts'
import { requestEveryOperation, type OperationFilter as Filter } from '../every-operation.ts'
import { openSimulator } from '../simulator.ts'

let world: RunWorld
let document: OpenApiDocument
beforeAll(async () => {
  world = await openWorld('home-lab')
  document = JSON.parse((await world.root.get(openApiPath)).text)
})
afterAll(() => world.end())

const statusesOf = (access: readonly string[], headers: Record<string, string>, include?: Filter) =>
  requestEveryOperation(world.steward, document, { access, headers, ...(include && { include }) })

const withToken = () => ({ authorization: `PVEAPIToken=${world.simulator.readingToken}` })

test('every operation that declares a session or token refuses an anonymous request', async () => {
  const { 401: refused, ...others } = await statusesOf(['session', 'token', 'admin'], {})
  expect(others).toEqual({})
  expect(refused?.length).toBeGreaterThan(100)
})

test('an API token is accepted by exactly the operations that declare it', async () => {
  const accepted = await statusesOf(['token'], withToken())
  expect(accepted[401]).toBeUndefined()
  expect(accepted[200]).toEqual(expect.arrayContaining(['listGuests', 'readMetrics', 'listVersions', 'listRuns']))
  expect(Object.keys(await statusesOf(['session', 'admin'], withToken()))).toEqual(['401'])
  // Beside a cookie, the token is ignored instead of refused.
  expect(Object.keys(await statusesOf(['session', 'admin'], { ...withToken(), cookie: 'a=b' }))).toEqual(['401'])
  const refusal = await world.steward.app.inject({ url: '/api/connections', headers: withToken() })
  expect(refusal.json()).toMatchObject({ code: 'signed-out', reason: { key: 'token-not-accepted' } })
})

test('every operation that declares an administrator refuses other users', async () => {
  const mia = world.steward.browser()
  await mia.signIn(cluster, 'mia@pve')
  const { 403: refused, ...others } = await statusesOf(['admin'], { cookie: mia.cookie() })
  expect(others).toEqual({})
  expect(refused?.length).toBeGreaterThan(40)
})

/** The operations with this access that do not refuse the session. */
async function openTo(cookie: string, access: readonly string[], include?: Filter) {
  const { 401: _, 403: __, ...others } = await statusesOf(access, { cookie }, include)
  return Object.values(others).flat().toSorted()
}
const isOfCluster = (_: string, path: string) => path.includes('{cluster}')
const isClusterWrite = (method: string, path: string) => method !== 'get' && isOfCluster(method, path)

test('the code from the log only allows reading, and confirming a certificate or a new installation', async () => {
  const browser = world.steward.browser()
  await browser.call('useTerminalCode', { body: { code: world.steward.terminal.current() } })
  expect(await openTo(browser.cookie(), ['admin'])).toEqual([
    'listConnections',
    'listPveSources',
    'readReinstallation',
    'reconnectNode',
    'repinEndpoint',
  ])
  expect(await openTo(browser.cookie(), ['session', 'token'], isClusterWrite)).toEqual([])
})

test('an administrator whose session has no ticket changes nothing', async () => {
  const cookie = world.root.cookie()
  await world.restart()
  await world.root.signIn(cluster)
  expect((await world.steward.browser(cookie).call('readSession')).session?.mode).toBe('known')
  expect(await openTo(cookie, ['admin'])).toEqual([])
  expect(await openTo(cookie, ['session', 'token'], isClusterWrite)).toEqual([])
})

describe('with a second cluster', () => {
  let other: Simulator
  const second = { cluster: 'second' }
  beforeAll(async () => {
    other = await openSimulator(['--scenario', 'single-node'])
    const { host, port, fingerprint: trust } = other.nodes[0]!
    await world.root.call('createConnection', { body: { host, port, trust, name: second.cluster } })
    await world.root.call('pasteToken', { params: second, body: { token: other.readingToken } })
  })
  afterAll(() => other.stop())

  test('a token is only checked in the cluster that its request names', async () => {
    const list = async (query: string) =>
      (await world.steward.app.inject({ url: `/api/clusters${query}`, headers: withToken() })).json()
    const unchecked = { id: second.cluster, state: null }
    expect(await list('')).toMatchObject([{ id: cluster, state: null }, unchecked])
    expect(await list(`?cluster=${cluster}`)).toMatchObject([{ state: { nodes: { all: 3 } } }, unchecked])
  })

  test('its administrator can use no operation of the first cluster', async () => {
    const admin = world.steward.browser()
    await admin.signIn(second.cluster)
    // A console's socket needs an upgrade, and is bound to the session that opened the console.
    const include: Filter = (method, path) => isOfCluster(method, path) && !path.endsWith('{console}')
    expect(await openTo(admin.cookie(), ['session', 'token', 'admin'], include)).toEqual([])
  })

  test('the administrator of the first cannot use the settings that expose both', async () => {
    // Adding a cluster is allowed, and would connect to the sample address.
    const adding: string[] = [routes.probeAddress.path, routes.createConnection.path]
    const isShared: Filter = (method, path) => !isOfCluster(method, path) && !adding.includes(path)
    expect(await openTo(world.root.cookie(), ['admin'], isShared)).toEqual([
      'checkAudit',
      'listAudit',
      'listPveSources',
    ])
  })
})
