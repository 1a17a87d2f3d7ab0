import { routes } from '@steward/contracts'
import { expect, test } from 'vitest'
import { installOriginGuard } from './origin-guard.ts'

const host = 'steward.example:8443'
const proxy = '192.0.2.1'

/** Calls the hook directly, without a server. */
function guard(request: object, settings: object = {}): Promise<void> {
  let hook = async (_request: object) => {}
  const app = { addHook: (_: string, added: typeof hook) => (hook = added) }
  const config = { names: [], tls: { mode: 'own' }, host: '0.0.0.0', trustedProxy: [proxy], ...settings }
  installOriginGuard(app as never, config as never, () => false)
  return hook({ method: 'GET', host, headers: {}, routeOptions: {}, socket: { remoteAddress: proxy }, ...request })
}

const refused = { code: 'origin-refused' }
const guarded = (headers: object) => [
  { method: 'POST', headers: { ...headers, 'x-steward': '1' } },
  { method: 'DELETE', headers: { ...headers, authorization: 'PVEAPIToken=a@pve!b=c' } },
  { routeOptions: { url: routes.live.path }, headers },
  { headers: { ...headers, upgrade: 'websocket' } },
]

test.each([{}, { origin: `https://${host}`, 'sec-fetch-site': 'same-origin' }, { 'sec-fetch-site': 'none' }])(
  'writes and streams with %j are accepted',
  async (headers) => {
    for (const request of guarded(headers)) await expect(guard(request)).resolves.toBeUndefined()
  },
)

test.each([
  { 'sec-fetch-site': 'cross-site' },
  { 'sec-fetch-site': 'same-site' },
  { origin: 'null' },
  { origin: 'https://steward.example:8006' },
  { origin: `https://other.${host}` },
  { origin: 'https://other.example:8443', 'sec-fetch-site': 'same-origin' },
])('writes and streams with %j are refused, but pages open', async (headers) => {
  for (const request of guarded(headers)) await expect(guard(request)).rejects.toMatchObject(refused)
  for (const method of ['GET', 'HEAD']) await expect(guard({ method, headers })).resolves.toBeUndefined()
})

test.each(['POST', 'PUT', 'PATCH', 'DELETE'])('%s is refused with only headers that a browser adds', async (method) => {
  await expect(guard({ method, headers: { authorization: 'Basic abc' } })).rejects.toMatchObject(refused)
})

test.each([
  ['off', proxy, {}, null],
  ['off', `::ffff:${proxy}`, {}, null],
  ['off', `${proxy}0`, {}, 'proxy-only'],
  ['off', undefined, {}, 'proxy-only'],
  ['off', proxy, { names: ['other.example'] }, 'host-unknown'],
  ['off', proxy, { names: ['steward.example'] }, null],
  ['off', '127.0.0.1', { host: '127.0.0.1' }, 'host-unknown'],
  ['own', '192.0.2.7', {}, null],
])('with TLS %s, a request from %s under %j is refused with %s', async (mode, remoteAddress, settings, key) => {
  const result = guard({ socket: { remoteAddress } }, { tls: { mode }, ...settings })
  expect(
    await result.then(
      () => null,
      ({ reason }) => reason.key,
    ),
  ).toBe(key)
})
