import { execFile } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { Validator } from '@seriousme/openapi-schema-validator'
import { openApiPath } from '@steward/contracts'
import type { OpenApiDocument } from '@steward/contracts/openapi'
import { listEndpoints } from '@steward/contracts/schemas'
import { generateClientTypes } from '@steward/testing/generate-client'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { openScript } from '../../changes/runs/testing/script.ts'
import { cluster, openWorld, params, type RunWorld } from '../../changes/runs/testing/world.ts'
import { checkResponse } from '../check-response.ts'
import { eventually, guestsOf, pollInRealTime, startSteward } from '../steward.ts'

const root = join(import.meta.dirname, '../../../../..')
const run = promisify(execFile)

let world: RunWorld
let served: string
beforeAll(async () => {
  world = await openWorld('healthy')
  served = (await world.steward.browser().get(openApiPath)).text
})
afterAll(() => world.end())

test('the served document is valid OpenAPI 3.1, and all its references resolve', async () => {
  const validator = new Validator()
  expect(await validator.validate(JSON.parse(served))).toEqual({ valid: true })
  expect(validator.version).toBe('3.1')
  expect(() => validator.resolveRefs()).not.toThrow()
})

test('the document lists exactly the routes of the server', () => {
  const stack: string[] = []
  // Each line of the router's tree continues the path of the line above it that is indented less.
  const registered = world.steward.app
    .printRoutes({ commonPrefix: false })
    .split('\n')
    .flatMap((line) => {
      const [, indent = '', piece = '', methods = ''] = /^(.*)── (\S+)(?: \((.*)\))?$/.exec(line) ?? []
      stack.splice(Math.floor(indent.length / 4), Infinity, piece)
      return methods
        .split(', ')
        .flatMap((method) => (['', 'HEAD'].includes(method) ? [] : `${method} ${stack.join('')}`))
    })
  // The tree shows a wildcard without the path before it.
  const described = listEndpoints().map(({ method, path }) => `${method} ${path}`.replace('/pve/*', '*'))
  expect(registered.toSorted()).toEqual(described.toSorted())
  const { paths }: OpenApiDocument = JSON.parse(served)
  const ids = Object.values(paths).flatMap((operations) =>
    Object.values(operations).map((operation) => operation.operationId),
  )
  expect(new Set(ids).size).toBe(registered.length)
})

test('behind a proxy, the document names the base path and the secure cookie', async () => {
  const steward = await startSteward({}, undefined, { path: '/steward', trustedProxy: ['127.0.0.1'] })
  onTestFinished(() => steward.end())
  const { servers, components }: OpenApiDocument = (await steward.app.inject(`/steward${openApiPath}`)).json()
  expect(servers).toEqual([{ url: '/steward' }])
  expect(components.securitySchemes['session']?.name).toBe('__Host-steward')
})

test('the test browser notices a response that differs from the document', () => {
  const check = (body: object) => () =>
    checkResponse('GET', '/api/own-address', {
      statusCode: 200,
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(body),
    })
  expect(check({ address: null })).not.toThrow()
  expect(check({ address: 1 })).toThrow('/address must be string')
  expect(check({})).toThrow('must have required property')
  expect(check({ address: null, extra: 1 })).toThrow('must NOT have additional properties')
})

test('the client in docs/api.md, generated from the document, compiles and clones a VM with an API token', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'steward-client-'))
  onTestFinished(() => rmSync(directory, { recursive: true }))
  const [, example = ''] = /```ts\n([^]*?)```/.exec(readFileSync(join(root, 'docs/api.md'), 'utf8')) ?? []
  writeFileSync(join(directory, 'clone.mts'), example)
  writeFileSync(join(directory, 'misspelt.mts'), example.replace('newid:', 'newId:'))
  writeFileSync(join(directory, 'steward.d.ts'), await generateClientTypes(served))
  symlinkSync(join(root, 'apps/bff/node_modules'), join(directory, 'node_modules'), 'junction')

  const options = ['--noEmit', '--strict', '--module', 'nodenext', '--types', 'node', '--skipLibCheck']
  const compiler = [join(root, 'node_modules/typescript/bin/tsc'), ...options, 'clone.mts', 'misspelt.mts']
  const { stdout: errors } = await run(process.execPath, compiler, { cwd: directory }).catch(
    (failure: { stdout: string }) => failure,
  )
  expect(new Set(errors.match(/^\S+?(?=\(\d)/gm)), errors).toEqual(new Set(['misspelt.mts']))

  const url = await world.steward.app.listen({ host: '127.0.0.1', port: 0 })
  const token = await openScript(world, { '/vms': 'PVEVMAdmin', '/storage': 'PVEDatastoreUser', '/sdn': 'PVESDNUser' })
  const env = { STEWARD_URL: url, CLUSTER: cluster, PVE_TOKEN: `${token.id}=${token.secret}` }
  const script = run(process.execPath, ['clone.mts'], { cwd: directory, env })
  const hasEnded = () => {
    // The server's waits must end as quickly as the simulator's tasks.
    world.steward.clock.jump(1)
    return script.child.exitCode !== null
  }
  const [{ stdout }] = await Promise.all([script, pollInRealTime(hasEnded, 'the script to end')])
  expect(stdout.trim().split('\n').at(-1)).toMatch(/^succeeded: (\d+) of \1 steps$/)
  expect(await world.root.call('listRuns', { params })).toMatchObject([{ runbook: 'guest-clone', user: token.id }])
  await eventually(
    async () => (await guestsOf(world.root, cluster)).some(({ vmid, name }) => vmid === 140 && name === 'web-1'),
    'the clone',
  )
})
