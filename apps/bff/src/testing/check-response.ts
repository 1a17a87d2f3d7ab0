import type { ApiResponse, OpenApiDocument } from '@steward/contracts/openapi'
import { Ajv2020 } from 'ajv/dist/2020.js'
import { findRunbook } from '@steward/runbooks'
import { assertKnownFields } from '../changes/runs/plan/parse-input.ts'
import { describeApi } from '../http/openapi.ts'
import { cookies } from '../http/plugins/cookies.ts'

type Response = { statusCode: number; headers: Record<string, unknown>; body: string }

/** The published objects allow unknown fields. Tests forbid them, so that every field that is sent is documented. */
const closeObjects = (_key: string, value: unknown) =>
  typeof value === 'object' && value !== null && 'properties' in value && 'type' in value
    ? { additionalProperties: false, ...value }
    : value

function load() {
  const document: OpenApiDocument = JSON.parse(JSON.stringify(describeApi('', cookies(false)), closeObjects))
  const ajv = new Ajv2020({
    strict: false,
    validateSchema: false,
    validateFormats: false,
    inlineRefs: false,
    // Optimising a validator takes longer than all its calls.
    code: { optimize: false },
  })
  ajv.addSchema({ components: { schemas: document.components.schemas } }, 'api')
  const templates = Object.keys(document.paths).map((path) => ({
    path,
    pattern: new RegExp(`^${path.replace('{path}', '.+').replaceAll(/\{\w+\}/g, '[^/]+')}$`),
  }))
  // As in the router, a fixed segment wins over a parameter.
  templates.sort((a, b) => a.path.split('{').length - b.path.split('{').length)
  return { document, ajv, templates, validators: new Map<object, ReturnType<typeof ajv.compile>>() }
}
let loaded: ReturnType<typeof load> | undefined

/** Pages send the requests in a reply back as they are: repairs, ways out, next steps, undos and the plan's own input. */
function checkRequest(_key: string, value: unknown): unknown {
  if (typeof value !== 'object' || value === null || !('runbook' in value) || typeof value.runbook !== 'string')
    return value
  const book = findRunbook(value.runbook)
  try {
    if (book && 'input' in value) assertKnownFields(book, value.input)
    if (book && 'given' in value) assertKnownFields(book, value.given)
  } catch (cause) {
    throw new Error(`A reply offers an unknown field: ${JSON.stringify(value).slice(0, 500)}`, { cause })
  }
  return value
}

/** The last response to each request that has passed. A test that waits for something gets the same one many times. */
const passed = new Map<string, string>()

/** Throws unless the OpenAPI document describes this response. The test browser passes every response through here. */
export function checkResponse(method: string, url: string, response: Response): void {
  const request = `${method} ${url} ${response.statusCode} ${String(response.headers['content-type'])}`
  if (passed.get(request) === response.body) return
  checkNewResponse(method, url, response)
  passed.set(request, response.body)
}

function checkNewResponse(method: string, url: string, { statusCode, headers, body }: Response): void {
  const { document, templates } = (loaded ??= load())
  const [path = ''] = url.split('?')
  const operation = templates
    .filter(({ pattern }) => pattern.test(path))
    .map((template) => document.paths[template.path]?.[method.toLowerCase()])
    .find(Boolean)
  const fail = (problem: string) => new Error(`${method} ${path} (${statusCode}) ${problem}: ${body.slice(0, 300)}`)
  if (!operation) {
    if (statusCode < 400 && path.startsWith('/api/')) throw fail('is not in the OpenAPI document')
    return
  }
  const listed = operation.responses[statusCode] ?? (statusCode >= 400 ? operation.responses['default'] : undefined)
  const response: ApiResponse | undefined =
    listed && '$ref' in listed ? document.components.responses[listed.$ref.split('/').at(-1) ?? ''] : listed
  if (!response) throw fail('has an undocumented status')
  if (!response.content) return
  const [mediaType = ''] = String(headers['content-type']).split(';')
  const schema = response.content[mediaType]?.schema
  if (!schema) throw fail(`has the undocumented media type ${mediaType}`)
  if (mediaType !== 'application/json') return
  const value: { code?: string; reason?: unknown } | null = JSON.parse(body, checkRequest)
  if (value?.code === 'bad-input' && !value.reason) throw fail('has no reason')
  const problems = schemaProblems(schema, value)
  if (problems.length > 0) throw fail(`does not match the OpenAPI document (${problems.join('; ')})`)
}

/** Validates a value against a schema, which may refer to the components of the OpenAPI document. */
export function schemaProblems(schema: object, value: unknown): string[] {
  const { ajv, validators } = (loaded ??= load())
  const validate = validators.get(schema) ?? ajv.compile(JSON.parse(JSON.stringify(schema).replaceAll('"#/', '"api#/')))
  validators.set(schema, validate)
  if (validate(value) === true) return []
  return (validate.errors ?? []).map(
    (error) => `${error.instancePath} ${error.message} ${JSON.stringify(error.params)}`,
  )
}
