import type { JsonSchema, OpenApiDocument } from '@steward/contracts/openapi'
import { openApiPath, routes } from '@steward/contracts'
import fc from 'fast-check'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import type { Simulator } from '@steward/testing/start-simulator'
import { cluster, openWorld, type RunWorld } from '../../changes/runs/testing/world.ts'
import { checkResponse } from '../check-response.ts'
import { openSimulator } from '../simulator.ts'

let world: RunWorld
let document: OpenApiDocument
beforeAll(async () => {
  world = await openWorld('home-lab')
  document = JSON.parse((await world.root.get(openApiPath)).text)
})
afterAll(() => world.end())

/** Values that the document cannot supply: they must exist, or pass a check that JSON Schema does not express. */
const known: Record<string, unknown> = {
  cluster,
  node: 'alder',
  vmid: '103',
  path: '/version',
  until: 4_000_000_000,
  runbook: 'guest-migrate',
  timeZone: 'UTC',
}

/** The smallest value that a schema accepts. Any address in it points to this machine. */
function sampleOf(schema: JsonSchema | JsonSchema['items'], name = ''): unknown {
  if (typeof schema !== 'object' || Array.isArray(schema)) return null
  if (schema.$ref) return sampleOf(document.components.schemas[schema.$ref.split('/').at(-1) ?? ''])
  if (schema.allOf) return Object.assign({}, ...schema.allOf.map((member) => sampleOf(member)))
  const [option] = schema.oneOf ?? schema.anyOf ?? []
  if (option) return sampleOf(option)
  if (schema.enum || 'const' in schema) return schema.enum?.[0] ?? schema.const
  if (schema.type === 'object')
    return Object.fromEntries((schema.required ?? []).map((key) => [key, sampleOf(schema.properties?.[key], key)]))
  if (name in known) return schema.type === 'integer' ? Number(known[name]) : known[name]
  if (schema.type === 'array') return Array.from({ length: schema.minItems ?? 0 }, () => sampleOf(schema.items))
  if (schema.type === 'boolean') return false
  if (schema.type === 'integer') return schema.minimum ?? 1
  if (schema.pattern) return fc.sample(fc.stringMatching(new RegExp(schema.pattern)), { seed: 1, numRuns: 1 })[0]
  return schema.format === 'uri' ? 'http://127.0.0.1:9/' : '127.0.0.1'
}

type Filter = (method: string, path: string) => boolean
let clients = 0
/** Sends a well-formed request to each operation with this access, and returns the operations by response status. */
async function statusesOf(access: readonly string[], headers: Record<string, string>, include: Filter = () => true) {
  const found: Record<number, string[]> = {}
  clients += 1
  for (const [template, operations] of Object.entries(document.paths))
    for (const [method, operation] of Object.entries(operations)) {
      if (!access.includes(operation['x-access']) || !include(method, template)) continue
      const values = operation.parameters
        .filter(({ required }) => required)
        .map((parameter) => ({ ...parameter, value: String(sampleOf(parameter.schema, parameter.name)) }))
      const path = template.replaceAll(/\{(\w+)\}/g, (_, key) => values.find(({ name }) => name === key)?.value ?? '')
      const query = values
        .filter((parameter) => parameter.in === 'query')
        .map(({ name, value }) => [name, value] as [string, string])
      const body = sampleOf(operation.requestBody?.content['application/json']?.schema)
      const response = await world.steward.app.inject({
        method: method as 'get',
        url: `${path}?${new URLSearchParams(query).toString()}`,
        remoteAddress: `127.2.0.${clients}`,
        headers: { 'x-steward': 'used', ...headers },
        ...(body !== null && { payload: body as object }),
      })
      checkResponse(method, path, response)
      ;(found[response.statusCode] ??= []).push(operation.operationId)
    }
  return found
}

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
