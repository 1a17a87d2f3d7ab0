import { createServer, type Server } from 'node:http'
import { PveError } from '@steward/pve-client'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { listenOnFreePort } from '../../testing/listen.ts'
import { measureMirror } from './mirror-speed.ts'
import { createWebClient } from '../../runtime/web-client.ts'

/** A proxy in place of the internet. */
let server: Server
let port: number
let calls: string[] = []
beforeEach(async () => {
  calls = []
  server = createServer((request, response) => {
    const url = new URL(request.url ?? '')
    calls.push(url.href)
    if (url.hostname.startsWith('mirrors.ustc')) return
    if (url.hostname.startsWith('mirrors.bfsu')) response.writeHead(503).end()
    else if (url.hostname.startsWith('mirrors.aliyun')) response.writeHead(302, { location: 'http://127.0.0.2/' }).end()
    else response.end('x'.repeat(100_000))
  })
  port = await listenOnFreePort(server)
})
afterEach(() => {
  server.closeAllConnections()
  server.close()
})

const webClient = () => createWebClient({ proxy: `http://127.0.0.1:${port}`, timeoutMs: 500 })
const refusal = (kind: 'forbidden' | 'timeout' | 'failed', reason: string) =>
  new PveError({ kind, reason, call: 'nodeQueryUrl', path: '/', retryable: false })
const measure = (id: string, error: PveError | null) =>
  measureMirror(id, {
    webClient: webClient(),
    requestFromNode: () => (error ? Promise.reject(error) : Promise.resolve()),
  })

test('the node measures the mirror, and reports why one does not respond', async () => {
  expect(await measure('tuna', null)).toMatchObject({ from: 'node', ms: expect.any(Number), trouble: null })
  const missing = refusal('failed', "invalid server response: '404 Not Found'")
  expect(await measure('tuna', missing)).toMatchObject({
    from: 'node',
    ms: null,
    trouble: { params: { words: '404 Not Found' } },
  })
  expect(await measure('tuna', refusal('timeout', 'no answer'))).toMatchObject({ trouble: { key: 'outside.slow' } })
  expect(calls).toEqual([])
})

test('without the permission to use the node, Steward reads only the beginning of a file', async () => {
  const forbidden = refusal('forbidden', 'Permission check failed')
  const official = await measure('official', forbidden)
  expect(official).toMatchObject({ from: 'steward', ms: expect.any(Number), trouble: null })
  expect(official.bytesPerSec).toBeGreaterThan(0)
  expect(await measure('ustc', forbidden)).toMatchObject({ from: 'steward', trouble: { key: 'outside.slow' } })
  expect(await measure('bfsu', forbidden)).toMatchObject({ trouble: { key: 'outside.refused' } })
  // A redirect to the private network is not followed.
  expect(await measure('aliyun', forbidden)).toMatchObject({ trouble: { key: 'outside.address' } })
  expect(calls.map((url) => new URL(url).hostname)).toEqual([
    'deb.debian.org',
    'mirrors.ustc.edu.cn',
    'mirrors.bfsu.edu.cn',
    'mirrors.aliyun.com',
  ])
  await expect(measure('127.0.0.1', forbidden)).rejects.toMatchObject({ code: 'not-found' })
})
