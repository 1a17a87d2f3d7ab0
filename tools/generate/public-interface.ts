import { spawnSync } from 'node:child_process'
import { globSync, readFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import type { JsonSchema } from '@steward/contracts/openapi'
import { describeApi } from '../../apps/bff/src/http/openapi.ts'
import { cookies } from '../../apps/bff/src/http/plugins/cookies.ts'
import { createProgram } from '../../apps/cli/src/commands.ts'
import { publicEndpointNames, userDocuments } from './documented-routes.ts'

const root = join(import.meta.dirname, '../..')

export const snapshotFile = join(root, 'tools/generated/public-interface.txt')
export const readSnapshot = (): string[] => readFileSync(snapshotFile, 'utf8').split('\n').filter(Boolean)

/** Lines that were never committed are not released, so they go when they no longer hold. All others stay. */
export function nextSnapshot(): string[] {
  const options = { cwd: root, encoding: 'utf8', maxBuffer: Infinity } as const
  const { status, stdout } = spawnSync('git', ['show', `HEAD:./${relative(root, snapshotFile)}`], options)
  const released = new Set(status === 0 ? stdout.split('\n') : readSnapshot())
  return [...new Set([...readSnapshot().filter((line) => released.has(line)), ...publicInterface()])].toSorted()
}

/** What programs may rely on, with one fact in each line. So an addition leaves all other lines as they are. */
export function publicInterface(): string[] {
  const documented = new Set([...userDocuments.values()].join('\n').match(/\b(?:STEWARD|PVE)_[A-Z_]+/g))
  const variables = new Set(
    sourcesIn('apps/{bff,cli}/src', 'deploy', 'steward.mjs').match(/\b(?:STEWARD|PVE)_[A-Z_]+/g),
  )
  return [
    ...new Set([
      ...apiLines(),
      ...createProgram().commands.flatMap((command) =>
        ['', ...command.options.map(({ long }) => long)].map((flag) => `command ${command.name()} ${flag}`.trim()),
      ),
      ...[...documented.intersection(variables)].map((name) => `variable ${name}`),
      ...metricLines(),
    ]),
  ].toSorted()
}

const sourcesIn = (...places: string[]): string =>
  globSync(
    places.flatMap((place) => (place.includes('.') ? place : `${place}/**/*.{ts,sh}`)),
    { cwd: root, exclude: (path) => /\.test\.ts$|\/testing$/.test(path) },
  )
    .map((file) => readFileSync(join(root, file), 'utf8'))
    .join('\n')

/** Some names are put together in the code. A test of the metrics demands those that the documents name. */
const metricLines = (): string[] =>
  [
    ...new Set(
      sourcesIn('apps/bff/src/outbound/metrics', 'docs/monitoring/*.*').match(/\b(?:steward|pve)_[a-z_]*[a-z]\b/g),
    ),
  ].map((name) => `metric ${name}`)

function apiLines(): string[] {
  const { paths, components } = describeApi('', cookies(false))
  const lines: string[] = []
  const reached = new Set<string>()

  function add(place: string, schema: unknown, isRequest: boolean): void {
    if (!isSchema(schema)) return
    const named = schema.$ref?.split('/').at(-1)
    if (named !== undefined) {
      lines.push(`${place}: ${named}`)
      if (reached.has(`${isRequest} ${named}`)) return
      reached.add(`${isRequest} ${named}`)
      return add(`schema ${named}`, components.schemas[named], isRequest)
    }
    const values = schema.enum ?? (schema.const === undefined ? null : [schema.const])
    for (const value of values ?? [schema.type ?? []].flat())
      lines.push(`${place}: ${values ? JSON.stringify(value) : String(value)}`)
    // A request that must have one more field is a change, and so is a reply that may lack one.
    const required = schema.required?.toSorted() ?? []
    if (isRequest && schema.properties && !place.startsWith('schema RunRequest'))
      lines.push(`${place} requires ${required.join(' ') || 'nothing'}`)
    for (const [name, field] of Object.entries(schema.properties ?? {}))
      add(`${place}.${name}${isRequest || required.includes(name) ? '' : '?'}`, field, isRequest)
    for (const item of [schema.items, schema.additionalProperties]) add(`${place}[]`, item, isRequest)
    for (const option of [schema.anyOf, schema.oneOf, schema.allOf].flat()) add(place, option, isRequest)
  }

  const names = publicEndpointNames()
  for (const [path, operations] of Object.entries(paths))
    for (const [method, operation] of Object.entries(operations)) {
      if (!names.has(operation.operationId)) continue
      const place = `route ${operation.operationId}`
      lines.push(`${place} is ${method.toUpperCase()} ${path} for ${operation['x-access']}`)
      for (const { name, schema, in: where } of operation.parameters)
        if (where === 'query') add(`${place} query.${name}`, schema, true)
      for (const { schema } of Object.values(operation.requestBody?.content ?? {})) add(`${place} body`, schema, true)
      const reply = operation.responses[200]
      const content = reply && 'content' in reply ? reply.content : {}
      for (const { schema } of Object.values(content ?? {})) add(`${place} reply`, schema, false)
    }
  add('error', { $ref: 'ErrorBody' }, false)
  return lines
}

const isSchema = (value: unknown): value is JsonSchema => typeof value === 'object' && value !== null
