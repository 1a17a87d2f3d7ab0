import { routes } from '@steward/contracts'
import { afterAll, beforeAll, expect, test } from 'vitest'
import {
  testBoardId,
  findLeakedDetails,
  openBoardWorld,
  testPin,
  testTile,
  type BoardWorld,
} from './testing/helpers.ts'

let world: BoardWorld
const origins = ['https://home.example:8123']
const get = async (url: string, key: string, headers: Record<string, string> = {}) => {
  const reply = await world.steward.app.inject({ method: 'GET', url, headers: { 'x-board-key': key, ...headers } })
  return { status: reply.statusCode, body: reply.json(), cookies: reply.cookies }
}
const create = () =>
  world.root.call('createEmbed', { params: { board: testBoardId }, body: { name: 'Dashboard', origins } })

beforeAll(async () => {
  world = await openBoardWorld()
  const running = (await world.guests()).filter(({ state }) => state === 'running')
  await world.saveBoard({
    pin: testPin,
    tiles: [testTile('1', 'Films', running[0]?.id ?? '', { actions: ['restart'] })],
  })
})
afterAll(() => world.end())

test('the key of an address shows one board without a cookie, and opens nothing else', async () => {
  const { id, key } = await create()
  const { status, body, cookies } = await get(`/api/embeds/${id}`, key)
  expect({ status, cookies }).toEqual({ status: 200, cookies: [] })
  expect(body.board.tiles).toMatchObject([{ name: 'Films', actions: [] }])
  expect(await findLeakedDetails(world, [body])).toEqual([])
  for (const { method, path } of Object.values(routes).filter((route) => route.method === 'GET')) {
    const url = path.replaceAll(/:(\w+)/g, (_, name: string) => (name === 'cluster' ? 'cluster' : testBoardId))
    if (['/api/session', '/api/certificate', '/api/realms', '/api/clusters/:cluster/realms'].includes(path)) continue
    expect((await get(url, key)).status, `${method} ${path}`).toBeGreaterThanOrEqual(400)
  }
})

test('another key, or the key of another address, is refused, and a removed one stops at once', async () => {
  const [first, other] = [await create(), await create()]
  expect((await get(`/api/embeds/${first.id}`, other.key)).status).toBe(401)
  expect((await get(`/api/embeds/${first.id}`, '')).status).toBe(401)
  expect((await get(`/api/embeds/${first.id}/summary`, other.key)).status).toBe(401)
  await world.root.call('removeEmbed', { params: { board: testBoardId, embed: first.id } })
  expect((await get(`/api/embeds/${first.id}`, first.key)).status).toBe(401)
  expect((await get(`/api/embeds/${other.id}`, other.key)).status).toBe(200)
})

test('only administrators allow sites, and patterns are refused', async () => {
  const params = { board: testBoardId }
  const auditor = world.steward.browser()
  await auditor.signIn('cluster', 'auditor@pve')
  expect((await auditor.refusal('createEmbed', { params, body: { name: 'x', origins } })).code).toBe('forbidden')
  for (const origin of [
    '*',
    'https://*',
    'https://a.example/path',
    'https://a.example; script-src *',
    "'self'",
    'data:',
  ])
    expect((await world.root.refusal('createEmbed', { params, body: { name: 'x', origins: [origin] } })).code).toBe(
      'bad-input',
    )
})
