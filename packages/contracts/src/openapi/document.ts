import { errorCodes } from '../errors.ts'
import { documentedEndpoints } from '../generated/documented-endpoints.ts'
import * as replies from '../replies/index.ts'
import { areaNames, listEndpoints, type Endpoint, type RouteArea } from '../schemas/index.ts'
import { schemaRef, toJsonSchemas } from './json-schemas.ts'
import { securityOf, securitySchemes, type CookieNames } from './security.ts'
import type { ApiOperation, ApiParameter, ApiResponse, JsonSchema, OpenApiDocument } from './types.ts'

export type OpenApiOptions = {
  version: string
  /** The path below which a proxy serves Steward; empty if there is none. */
  basePath: string
  cookies: CookieNames
  /** The input schema of each runbook, by ID. */
  runbookInputs: Readonly<Record<string, JsonSchema>>
}

const areaDescriptions: Readonly<Record<RouteArea, string>> = {
  clusters: 'Live data and history of a cluster.',
  firewall: "PVE's firewall. `listEntries` has its rules, aliases, IP sets and security groups.",
  diagnosis: 'Problems, and the rules that find them.',
  runs: 'Planning, starting and following changes.',
  schedules: 'Recurring schedules and restore tests.',
  ups: 'A UPS, and the automatic shutdown.',
  savedSettings: 'The saved settings of nodes, and reinstalled nodes.',
  guestUpdates: 'Updates inside guests.',
  applications: 'Docker Compose projects inside guests.',
  images: 'Templates, cloud images and package mirrors.',
  storage: 'Scans for new storages, encryption keys, and the files in backups.',
  forms: 'Drafts of forms, and uploads to a storage.',
  channel: 'Consoles, node logs and SSH access.',
  notifications: 'Notifications and their targets.',
  boards: 'Boards, the devices that show them, and pages that embed them.',
  session: 'Signing in, and the sessions of a user.',
  connections: 'Initial setup, and the connections to clusters.',
  server: 'Steward itself: certificate, releases, backups, audit log and demo.',
}

const introduction = [
  'The API of Steward, a dashboard for Proxmox VE. Send a PVE API token with each request, and begin with ' +
    '`listClusterLines` (`GET /api/clusters`), which returns the ID of your cluster.',
  'To read: `listFindings` has the problems, `listGuests` each guest with its `lastBackup`, and `readBackupHistory` ' +
    'all backups and failures. `judgement` in `readCluster` says what could not be checked. For all failed tasks ' +
    'since a time, ask `readFromPve` for `nodes/{node}/tasks?errors=1&since=SECONDS&limit=1000` on each node.',
  'The overall state is the highest `severity` among the `open` problems. Without any, a cluster is only known to be ' +
    'healthy if `judgement.complete` is true, `judgement.unchecked` is empty, `connection.state` is ' +
    '`connected` and `isStalled` is absent.',
  'To change something, choose a runbook from `RunRequest` and send it with its input to `planRun`. Unless the plan ' +
    'is `blocked`, send its `runbook`, `input`, `hash` and any `confirm` to `startRun`, with a random `key`. Then ' +
    'poll `readRun` until `endedAt` is set or `state` is `needs-attention`.',
  'Messages, problems and errors have a sentence in `text`: in English, or in Simplified Chinese with ' +
    // oxlint-disable-next-line steward/inline-text -- the API reference, which is in English
    '`Accept-Language: zh-CN`. Times are Unix seconds and sizes are bytes, unless a description names another unit. ' +
    'Later releases may add fields and enum values, so ignore unknown ones. An unknown field in a request is an error.',
].join('\n\n')

const json = 'application/json'
const endpointParts = ['params', 'query', 'body', 'response'] as const
type EndpointSchemas = { [Part in (typeof endpointParts)[number]]?: JsonSchema | undefined }

/** Generates the OpenAPI document from the same schemas that validate requests and define the types of responses. */
export function buildOpenApi({ version, basePath, cookies, runbookInputs }: OpenApiOptions): OpenApiDocument {
  const endpoints = listEndpoints()
  // An endpoint's own schemas are converted in the same pass, so that they refer to the named ones.
  const own = endpoints.flatMap((endpoint) =>
    endpointParts.flatMap((part) => {
      const schema = part === 'response' ? endpoint.response(replies) : endpoint[part]
      return schema ? [{ key: `${endpoint.name}.${part}`, schema }] : []
    }),
  )
  const converted = toJsonSchemas(replies, own)

  const paths: OpenApiDocument['paths'] = {}
  for (const endpoint of endpoints) {
    const schemas = Object.fromEntries(endpointParts.map((part) => [part, converted.own[`${endpoint.name}.${part}`]]))
    const path = endpoint.path.replaceAll(/:(\w+)/g, '{$1}').replace('*', '{path}')
    paths[path] = { ...paths[path], [endpoint.method.toLowerCase()]: operationOf(endpoint, schemas) }
  }
  return {
    openapi: '3.1.0',
    info: {
      title: 'Steward',
      version,
      description: introduction,
      license: { name: 'MIT', identifier: 'MIT' },
    },
    servers: [{ url: basePath || '/' }],
    tags: areaNames.map((name) => ({ name, description: areaDescriptions[name] })),
    paths,
    components: {
      schemas: {
        ...converted.named,
        ...Object.fromEntries(Object.entries(runbookInputs).map(([id, input]) => [inputName(id), input])),
        RunRequest: runRequest(runbookInputs),
      },
      responses: {
        BadRequest: errorResponse(400),
        Unauthorized: errorResponse(401),
        Forbidden: errorResponse(403),
        Error: errorResponse(),
      },
      securitySchemes: securitySchemes(cookies),
    },
  }
}

/** `guest-clone` becomes `GuestCloneInput`. */
const inputName = (id: string) => `${id.replaceAll(/(?:^|-)(\w)/g, (_, letter: string) => letter.toUpperCase())}Input`

const runRequest = (inputs: OpenApiOptions['runbookInputs']): JsonSchema => ({
  description: 'A runbook and its input. An optional field without a stated default is not set, or stays as it is.',
  oneOf: Object.keys(inputs)
    .toSorted()
    .map((id) => ({
      description: inputs[id]?.description ?? '',
      type: 'object',
      properties: { runbook: { type: 'string', const: id }, input: schemaRef(inputName(id)) },
      required: ['runbook', 'input'],
    })),
})

function errorResponse(status?: number): ApiResponse {
  const codes = Object.entries(errorCodes).flatMap(([code, entry]) => (entry.status === status ? `\`${code}\`` : []))
  return {
    description: status === undefined ? 'Any other error.' : `An error with one of these codes: ${codes.join(', ')}.`,
    content: { [json]: { schema: schemaRef('ErrorBody') } },
  }
}

const internalNote = 'Internal: it serves the web app, and may change in any release.'

function operationOf(endpoint: Endpoint, { params, query, body, response = {} }: EndpointSchemas): ApiOperation {
  const { name, summary, area, access, method, rawBody, mediaType = json, statuses = [200] } = endpoint
  const error = (component: string) => ({ $ref: `#/components/responses/${component}` })
  const content = body ? { [json]: { schema: withRunRequest(body) } } : rawBody && { [rawBody]: { schema: {} } }
  const responseFor = (status: number): ApiResponse =>
    bodiless[status] ?? {
      description: status === 200 ? 'Success.' : 'The check failed.',
      content: { [mediaType]: { schema: response } },
    }
  const security = securityOf(endpoint)
  const isInternal = access !== 'token' && !documentedEndpoints.has(name)
  return {
    operationId: name,
    summary,
    tags: [area],
    ...security,
    ...(isInternal && { 'x-internal': true, description: `${security.description} ${internalNote}` }),
    parameters: [...parametersOf('path', params), ...parametersOf('query', query)],
    ...(content && { requestBody: { required: true, content } }),
    responses: {
      ...Object.fromEntries(statuses.map((status) => [status, responseFor(status)])),
      ...((params || query || body) && { 400: error('BadRequest') }),
      ...(access !== 'public' && { 401: error('Unauthorized') }),
      ...((access !== 'public' || method !== 'GET') && { 403: error('Forbidden') }),
      default: error('Error'),
    },
  }
}

const bodiless: Readonly<Record<number, ApiResponse>> = {
  101: { description: 'The connection is upgraded to a WebSocket.' },
  302: { description: 'A redirect.' },
}

/** The route's schema accepts any `input`, which the runbook validates later. Clients get both schemas at once. */
function withRunRequest(body: JsonSchema): JsonSchema {
  const { runbook, input, ...properties } = body.properties ?? {}
  if (!runbook || !input) return body
  const required = body.required?.filter((name) => name in properties) ?? []
  return { allOf: [schemaRef('RunRequest'), { ...body, properties, required }] }
}

const parametersOf = (place: ApiParameter['in'], { properties = {}, required = [] }: JsonSchema = {}): ApiParameter[] =>
  Object.entries(properties).map(([name, field]) => {
    const { description, ...schema } = typeof field === 'object' ? field : {}
    return { name, in: place, required: required.includes(name), ...(description && { description }), schema }
  })
