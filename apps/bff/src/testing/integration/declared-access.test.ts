import type { JsonSchema, OpenApiDocument } from '@steward/contracts/openapi'
import { openApiPath } from '@steward/contracts'
import fc from 'fast-check'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { cluster, openWorld, type RunWorld } from '../../changes/runs/testing/world.ts'
import { checkResponse } from '../check-response.ts'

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

let clients = 0
/** Sends a well-formed request to each operation with this access, and returns the operations by response status. */
async function statusesOf(access: readonly string[], headers: Record<string, string>) {
  const found: Record<number, string[]> = {}
  clients += 1
  for (const [template, operations] of Object.entries(document.paths))
    for (const [method, operation] of Object.entries(operations)) {
      if (!access.includes(operation['x-access'])) continue
      const values = operation.parameters
        .filter(({ required }) => required)
        .map((one) => ({ ...one, value: String(sampleOf(one.schema, one.name)) }))
      const path = template.replaceAll(/\{(\w+)\}/g, (_, key) => values.find(({ name }) => name === key)?.value ?? '')
      const query = values
        .filter((one) => one.in === 'query')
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
