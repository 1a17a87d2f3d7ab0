import { createServer, type Server } from 'node:http'
import { createServer as createSilent } from 'node:net'
import { ExternalError } from '@steward/runbooks'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { listenOnFreePort } from '../testing/listen.ts'
import { createWebClient, isPublicAddress } from './web-client.ts'

let server: Server
let host: string
beforeAll(async () => {
  server = createServer((request, response) => {
    if (request.url === '/moved') response.writeHead(302, { location: '/list' }).end()
    else if (request.url === '/round') response.writeHead(302, { location: '/round' }).end()
    else if (request.url === '/inside') response.writeHead(302, { location: 'http://127.0.0.2:1/' }).end()
    else if (request.url === '/large') response.end('x'.repeat(600_000))
    else if (request.url === '/cut')
      response.writeHead(200, { 'content-length': '10' }).write('abc', () => response.destroy())
    else if (request.url === '/slow') return
    else if (request.url === '/list') response.end('a list')
    else response.writeHead(404).end()
  })
  host = `http://127.0.0.1:${await listenOnFreePort(server)}`
})
afterAll(() => {
  server.closeAllConnections()
  server.close()
})

const troubleOf = async (pending: Promise<unknown>) => {
  const error: unknown = await pending.then(
    () => null,
    (reason: unknown) => reason,
  )
  return error instanceof ExternalError ? error.trouble : error
}
const allowed = () => createWebClient({ hosts: ['127.0.0.1'], timeoutMs: 500 })

test('reads a list, and reports the hosts of all redirects', async () => {
  await expect(allowed().text(`${host}/list`)).resolves.toBe('a list')
  await expect(allowed().text(`${host}/moved`)).resolves.toBe('a list')
  await expect(allowed().find(`${host}/moved`)).resolves.toEqual({
    url: `${host}/list`,
    via: ['127.0.0.1'],
    bytes: null,
  })
})

test('an address without TLS is refused with a sentence that fits downloads and messages', async () => {
  await expect(createWebClient().text(`${host}/list`)).rejects.toThrow('only https:// addresses are allowed')
})

test('reads the beginning of a file, also from a server that only sends whole files', async () => {
  const start = await allowed().start(`${host}/large`, 5)
  expect(Buffer.from(start).toString()).toBe('xxxxx')
  expect(await troubleOf(allowed().start(`${host}/missing`, 5))).toBe('refused')
})

test('names the problem of a reply that is too large, too slow, cut off, missing or redirected in a circle', async () => {
  for (const [path, trouble] of [
    ['large', 'too-large'],
    ['slow', 'slow'],
    ['cut', 'unreachable'],
    ['missing', 'refused'],
    ['round', 'refused'],
  ])
    expect(await troubleOf(allowed().text(`${host}/${path}`)), path).toBe(trouble)
})

test.each([
  '10.0.0.1',
  '172.31.0.1',
  '192.168.255.1',
  '100.127.0.1',
  '127.1.0.1',
  '2002:a00:1::',
  '169.254.169.254',
  '::ffff:10.0.0.1',
  'fd00::1',
  '64:ff9b::a00:1',
])('%s is not a public address', (address) => {
  expect(isPublicAddress(address)).toBe(false)
})

test('nothing in the private network is read unless its host is allowed', async () => {
  const outside = createWebClient({ timeoutMs: 500 })
  for (const url of [
    'https://127.0.0.1/',
    'https://2130706433/',
    'https://localhost/',
    'https://[::1]/',
    'https://[::ffff:127.0.0.1]/',
  ])
    expect(await troubleOf(outside.text(url)), url).toBe('private')
  for (const url of [
    `${host}/list`,
    'ftp://example.org/',
    'file:///etc/passwd',
    'https://a:b@example.org/',
    'nonsense',
  ])
    expect(await troubleOf(outside.text(url)), url).toBe('address')
  // A redirect from an allowed host does not change that.
  expect(await troubleOf(allowed().text(`${host}/inside`))).toBe('address')
})

test('without an SSH server there is no greeting, and names are not looked up', async () => {
  await expect(createWebClient({ timeoutMs: 500 }).greeting('localhost')).resolves.toBeNull()
  await expect(createWebClient({ timeoutMs: 500 }).greeting('0.0.0.0')).resolves.toBeNull()
})

test('a closed port is distinguished from a silent server', async () => {
  const silent = createSilent(() => undefined)
  const port = await listenOnFreePort(silent)
  const outside = createWebClient({ timeoutMs: 500 })
  expect(await outside.refuses('127.0.0.1', port)).toBe(false)
  await new Promise((done) => silent.close(done))
  expect(await outside.refuses('127.0.0.1', port)).toBe(true)
  // Host names are not resolved here, so they are not refused.
  expect(await outside.refuses('qnetd.lan', port)).toBe(false)
})
