import { boardKeyHeader, type LiveMessage } from '@steward/contracts'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { cluster, params } from '../../changes/runs/testing/world.ts'
import { testBoardId, openBoardWorld, testTile, type BoardWorld } from '../../boards/testing/helpers.ts'
import { checkResponse, schemaProblems } from '../check-response.ts'
import { eventually } from '../time.ts'

// The test browser validates every response against the OpenAPI document. No other test sends these requests through it.
let world: BoardWorld
beforeAll(async () => {
  world = await openBoardWorld()
})
afterAll(() => world.end())

test('the responses for embedded boards are documented', async () => {
  const { root, steward } = world
  await world.saveBoard({ tiles: [testTile('1', 'Films', '101')] })
  const body = { name: 'Hall', origins: ['http://localhost:8123'] }
  const { id, key } = await root.call('createEmbed', { params: { board: testBoardId }, body })
  expect(await root.call('listEmbeds', { params: { board: testBoardId } })).toMatchObject([body])
  for (const url of [`/api/embeds/${id}`, `/api/embeds/${id}/summary`]) {
    const response = await steward.app.inject({ url, headers: { [boardKeyHeader]: key } })
    expect(response.statusCode).toBe(200)
    checkResponse('GET', url, response)
  }
  expect(await root.call('tryUrl', { body: { url: 'http://127.0.0.1:9/', isOpened: false } })).toMatchObject({
    result: 'closed',
  })
})

test('the responses about Steward’s own backups, keys and health are documented', async () => {
  const { root } = world
  const body = { password: 'correct horse' }
  const { id } = await root.call('makeBackup', { body })
  expect((await root.get(`/api/about/backups/${id}`)).status).toBe(200)
  expect((await root.call('saveNightlyBackup', { body })).nightly.isOn).toBe(true)
  expect((await root.call('runNightlyBackup')).nightly.copies).not.toEqual([])
  expect((await root.call('readCertificate')).source).toBe('none')
  expect((await root.call('readPushKey')).publicKey).not.toBe('')
  expect(await root.call('readOwnAddress')).toEqual({ address: null })
  for (const url of ['/healthz', '/readyz']) expect((await root.get(url)).status).toBe(200)
})

test('the responses that help with problems and permissions are documented', async () => {
  const { root } = world
  const grant = await root.call('readGrant', { params, query: { path: '/vms/101', privilege: 'VM.PowerMgmt' } })
  expect(grant.commands).not.toEqual([])
  const offers = await root.call('listOffers', {
    params,
    query: { guide: 'repair-service', node: 'ash', service: 'pvestatd' },
  })
  expect(offers).toMatchObject([{ runbook: 'node-start-service' }])
  expect(await root.call('askNodeAgain', { params: { cluster, node: 'ash' } })).toEqual({ ok: true })
})

test('the messages of the live stream are documented', async () => {
  const response = await world.steward.app.inject({
    url: `/api/clusters/${cluster}/live`,
    headers: { cookie: world.root.cookie() },
    payloadAsStream: true,
  })
  let text = ''
  response.stream().on('data', (chunk: Buffer) => (text += chunk.toString()))
  await world.run('guest-power', { vmid: 101, action: 'shutdown' })
  // News of runs is collected for a moment before it is sent.
  await eventually(async () => text.includes('"type":"runs"'), 'the message about the run')
  const messages = [...text.matchAll(/^data: (.*)\n/gm)].map(([, data = '']): LiveMessage => JSON.parse(data))
  expect(messages.map(({ type }) => type)).toEqual(expect.arrayContaining(['hello', 'patch', 'runs']))
  const schema = { $ref: '#/components/schemas/LiveMessage' }
  expect(messages.flatMap((message) => schemaProblems(schema, message))).toEqual([])
})
