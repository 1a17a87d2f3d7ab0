import { gunzipSync } from 'node:zlib'
import Fastify from 'fastify'
import { afterAll, expect, test } from 'vitest'
import { installCompression } from './compression.ts'

const list = Buffer.from(JSON.stringify(Array.from({ length: 500 }, (_, vmid) => ({ vmid, state: 'running' }))))
const app = Fastify()
installCompression(app)
app.get('/list', (_request, reply) => reply.type('application/json; charset=utf-8').send(list))
app.get('/text', (_request, reply) =>
  reply.type('text/plain').header('vary', 'cookie').send('steward_up 1\n'.repeat(99)),
)
app.get('/huge', (_request, reply) => reply.type('text/plain').send('a'.repeat(17 * 1024 ** 2)))
app.get('/small', () => ({ ok: true }))
app.get('/file', (_request, reply) => reply.type('text/css').header('etag', '"a"').send(list))
app.get('/picture', (_request, reply) => reply.type('image/png').send(list))
afterAll(() => app.close())

const get = (url: string, headers: Record<string, string>, method: 'GET' | 'HEAD' = 'GET') =>
  app.inject({ method, url, headers })

test('a response is compressed for a browser that accepts it', async () => {
  const { headers, rawPayload } = await get('/list', { 'accept-encoding': 'gzip, deflate, br, zstd' })
  expect(headers).toMatchObject({
    'content-encoding': 'gzip',
    vary: 'accept-encoding',
    'content-length': String(rawPayload.length),
  })
  expect(rawPayload.length).toBeLessThan(list.length / 5)
  expect(gunzipSync(rawPayload)).toEqual(list)
  const text = await get('/text', { 'accept-encoding': 'gzip' })
  expect(text.headers).toMatchObject({ 'content-encoding': 'gzip', vary: 'cookie, accept-encoding' })
  expect(gunzipSync(text.rawPayload).toString()).toBe('steward_up 1\n'.repeat(99))
})

test('HEAD announces what GET sends', async () => {
  const headers = { 'accept-encoding': 'gzip' }
  const { headers: whole } = await get('/list', headers)
  const head = await get('/list', headers, 'HEAD')
  expect(head.rawPayload).toHaveLength(0)
  for (const name of ['content-encoding', 'content-length', 'content-type', 'vary'])
    expect(head.headers[name], name).toBe(whole[name])
})

test.each([
  {},
  ...['', 'identity', 'gzip;q=0', 'gzip; q=0, br', '*;q=0', 'br'].map((value) => ({ 'accept-encoding': value })),
])('a program that does not accept gzip gets plain text: %j', async (headers: Record<string, string>) => {
  const reply = await get('/list', headers)
  expect(reply.headers['content-encoding']).toBeUndefined()
  expect(reply.headers.vary).toBe('accept-encoding')
  expect(reply.rawPayload).toEqual(list)
})

test('small and huge responses, images, and files with an ETag are not compressed', async () => {
  for (const url of ['/small', '/huge', '/picture', '/file'])
    expect((await get(url, { 'accept-encoding': 'gzip' })).headers['content-encoding'], url).toBeUndefined()
})

test('responses to another site are not compressed, because their length would reveal their content', async () => {
  const encodingFor = async (site: string) =>
    (await get('/list', { 'accept-encoding': 'gzip', 'sec-fetch-site': site })).headers['content-encoding']
  expect(await encodingFor('same-origin')).toBe('gzip')
  expect(await encodingFor('none')).toBe('gzip')
  expect(await encodingFor('same-site')).toBeUndefined()
  expect(await encodingFor('cross-site')).toBeUndefined()
})
