import { propertiesOf } from '@steward/contracts'
import type { JsonSchema, OpenApiDocument } from '@steward/contracts/openapi'
import { contract } from '@steward/contracts/schemas'
import * as fc from 'fast-check'
import { z } from 'zod'
import { checkResponse } from './check-response.ts'
import type { TestSteward } from './steward.ts'

/** Values that the document cannot supply: they must exist, or pass a check that JSON Schema does not express. */
const known: Record<string, unknown> = {
  cluster: 'cluster',
  node: 'alder',
  vmid: '103',
  path: '/version',
  until: 4_000_000_000,
  runbook: 'guest-migrate',
  timeZone: 'UTC',
}

/** The smallest value that a schema accepts. Any address in it points to this machine. */
async function sampleOf(
  document: OpenApiDocument,
  schema: JsonSchema | JsonSchema['items'],
  name = '',
): Promise<unknown> {
  if (typeof schema !== 'object' || Array.isArray(schema)) return null
  if (schema.$ref) return sampleOf(document, document.components.schemas[schema.$ref.split('/').at(-1) ?? ''])
  if (schema.allOf)
    return Object.assign({}, ...(await Promise.all(schema.allOf.map((member) => sampleOf(document, member)))))
  const [option] = schema.oneOf ?? schema.anyOf ?? []
  if (option) return sampleOf(document, option)
  if (schema.enum || 'const' in schema) return schema.enum?.[0] ?? schema.const
  if (schema.type === 'object')
    return Object.fromEntries(
      await Array.fromAsync(schema.required ?? [], async (key) => [
        key,
        await sampleOf(document, schema.properties?.[key], key),
      ]),
    )
  if (name in known) return schema.type === 'integer' ? Number(known[name]) : known[name]
  if (schema.type === 'array')
    return Array.fromAsync({ length: schema.minItems ?? 0 }, () => sampleOf(document, schema.items))
  if (schema.type === 'boolean') return false
  if (schema.type === 'integer') return schema.minimum ?? 1
  if (schema.pattern)
    return (await fc.sample(fc.stringMatching(new RegExp(schema.pattern)), { seed: 1, numRuns: 1 }))[0]
  return schema.format === 'uri' ? 'http://127.0.0.1:9/' : '127.0.0.1'
}

export type OperationFilter = (method: string, path: string) => boolean
type Options = { access: readonly string[]; headers: Record<string, string>; include?: OperationFilter }
let clients = 0
/** Sends a well-formed request to each operation with this access, and returns the operations by response status. */
export async function requestEveryOperation(
  { app }: TestSteward,
  document: OpenApiDocument,
  { access, headers, include = () => true }: Options,
) {
  const found: Record<number, string[]> = {}
  clients += 1
  for (const [template, operations] of Object.entries(document.paths))
    for (const [method, operation] of Object.entries(operations)) {
      if (!access.includes(operation['x-access']) || !include(method, template)) continue
      const values = await Array.fromAsync(
        operation.parameters.filter(({ required }) => required),
        async (parameter) => ({
          ...parameter,
          value: String(await sampleOf(document, parameter.schema, parameter.name)),
        }),
      )
      const path = template.replaceAll(/\{(\w+)\}/g, (_, key) => values.find(({ name }) => name === key)?.value ?? '')
      const query = values
        .filter((parameter) => parameter.in === 'query')
        .map(({ name, value }) => [name, value] as [string, string])
      const body = await sampleOf(document, operation.requestBody?.content['application/json']?.schema)
      const response = await app.inject({
        method: z.enum(['get', 'post', 'put', 'delete']).parse(method),
        url: `${path}?${new URLSearchParams(query).toString()}`,
        remoteAddress: `127.2.0.${clients}`,
        headers: { 'x-steward': 'used', ...headers },
        ...(typeof body === 'object' && body !== null && { payload: body }),
      })
      checkResponse(method, path, response)
      ;(found[response.statusCode] ??= []).push(operation.operationId)
    }
  return found
}

/** Those of the given fields that a route's query has. It would refuse any other, and so show nothing. */
export function queryFor(route: string, given: Readonly<Record<string, string | number>>): string {
  const { query } = propertiesOf(propertiesOf(contract)[route])
  const fields = Object.entries(given).filter(([name]) => query instanceof z.ZodObject && name in query.shape)
  return new URLSearchParams(fields.map(([name, value]): [string, string] => [name, String(value)])).toString()
}
