import { openApiPath, type RunPlan } from '@steward/contracts'
import type { OpenApiDocument } from '@steward/contracts/openapi'
import { listEndpoints } from '@steward/contracts/schemas'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { openScript } from '../../changes/runs/testing/script.ts'
import { cluster, openWorld, params, type RunWorld } from '../../changes/runs/testing/world.ts'
import { schemaProblems } from '../check-response.ts'
import { eventually } from '../steward.ts'

type Script = Awaited<ReturnType<typeof openScript>>
let world: RunWorld
let admin: Script
beforeAll(async () => {
  world = await openWorld('healthy')
  admin = await openScript(world, { '/': 'Administrator' })
})
afterAll(() => world.end())

const headersOf = ({ id, secret }: Script) => ({ authorization: `PVEAPIToken=${id}=${secret}` })

test('every example matches its schema and can be planned, without ignored fields', async () => {
  const { components }: OpenApiDocument = JSON.parse((await world.root.get(openApiPath)).text)
  const examples = (components.schemas['RunRequest']?.oneOf ?? []).flatMap(({ properties }) => {
    const { runbook, input: schema } = Object(properties)
    const inputs = components.schemas[schema.$ref.split('/').at(-1)]?.examples ?? []
    return inputs.map((input) => ({ runbook: runbook.const, input: Object(input), schema }))
  })
  expect(examples.length).toBeGreaterThan(15)
  for (const { runbook, input, schema } of examples) {
    expect.soft(schemaProblems(schema, input), runbook).toEqual([])
    const plan: RunPlan = await admin.plan(runbook, input)
    const faults = plan.checks.filter(({ id, level }) => level === 'block' || id.startsWith('ignored-field'))
    expect
      .soft(
        faults.map(({ says }) => says.text),
        runbook,
      )
      .toEqual([])
    expect.soft(plan.blocked, runbook).toBe(false)
  }
})

test('a body without its content type is explained in the language of the request', async () => {
  const headers = { ...headersOf(admin), 'content-type': 'application/x-www-form-urlencoded', 'accept-language': 'zh' }
  const response = await world.steward.app.inject({
    method: 'POST',
    url: `/api/clusters/${cluster}/runs/plan`,
    headers,
    payload: '{}',
  })
  expect(response.json()).toMatchObject({
    message: expect.stringContaining('Content-Type: application/json'),
    text: expect.stringContaining('标头 Content-Type'),
  })
})

test('a token can use every read of a cluster that does not belong to a browser', () => {
  const others = listEndpoints().filter(
    ({ method, path, access }) => method === 'GET' && path.startsWith('/api/clusters') && access === 'session',
  )
  expect(others.map(({ name }) => name).toSorted()).toEqual([
    'connectConsole',
    'listDrafts',
    'live',
    'readChoices',
    'readDraft',
    'readUpload',
  ])
})

test('a token reads what its own permissions allow, even beside the cookie of root', async () => {
  await world.run('save-point', { label: 'both', vmids: [101, 102] })
  const limited = await openScript(world, { '/vms/101': 'PVEAuditor' }, 'limited')
  const read = async (path: string) => {
    const headers = { ...headersOf(limited), cookie: world.root.cookie() }
    return (await world.steward.app.inject({ url: `/api/clusters${path && `/${cluster}${path}`}`, headers })).json()
  }
  expect((await admin.call('/guests/101/backups')).body.rows).not.toEqual([])
  expect((await admin.call('/backups?fresh=1')).body.jobs).not.toBeNull()
  expect(await read('')).toMatchObject([{ id: cluster, state: { guests: { running: 1 } } }])
  expect(await read('/backups?fresh=1')).toMatchObject({
    jobs: null,
    guests: [{ vmid: 101, backups: [] }],
    removed: [],
  })
  expect(await read('/guests/102/backups')).toMatchObject({ rows: [] })
  expect(await read('/templates')).toMatchObject({ rows: [] })
  expect(await read('/save-points')).toMatchObject([{ guests: [{ vmid: 101 }], missing: [], unread: [] }])
  expect(await read('/summary')).toMatchObject({ jobs: null, forecasts: [] })
  for (const path of ['/world', '/nodes/ash/log', '/pve/nodes/ash/status'])
    expect(await read(path), path).toMatchObject({ code: 'pve-refused' })
  expect(await read('/permissions?of=reader')).toMatchObject({ reason: { key: 'token-not-accepted' } })
})

test('a run with child runs reports their steps', async () => {
  const { body } = await admin.start('guest-clones', {
    vmid: 101,
    name: 'web-#',
    count: 2,
    storage: 'nas',
    start: false,
  })
  await eventually(async () => (await world.read(body.id)).endedAt !== null, 'the clones', { withinSec: 3600 })
  const { body: run } = await admin.call(`/runs/${body.id}`)
  expect(run).toMatchObject({
    state: 'succeeded',
    stepsDone: run.stepsTotal,
    result: { outcome: { text: expect.any(String) } },
  })
})

test('a schedule takes a UUID and `keep-last`, and says why a token of its owner cannot start it', async () => {
  const action = { kind: 'snapshot' as const, guests: { vmids: [101] }, 'keep-last': 3, keepDays: null }
  const body = {
    action,
    recurrence: { cron: '0 1 * * *', timeZone: 'UTC' },
    key: '3b241101-e2bb-4255-8caf-4136c566a962',
  }
  const { hash } = await world.root.call('planSchedule', { params, body })
  const { definition, next } = await world.root.call('saveSchedule', { params, body: { ...body, hash } })
  expect(definition.action).toMatchObject({ 'keep-last': 3 })
  const refusal = await admin.call(`/runs/${next?.run}/decide`, { what: 'start-now' })
  expect(refusal.body.reason).toMatchObject({ key: 'run-not-owner', params: { owner: 'root@pam' } })
})
