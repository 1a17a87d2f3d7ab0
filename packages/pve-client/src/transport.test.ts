import { gzipSync } from 'node:zlib'
import { describe, expect, it } from 'vitest'
import { connect, failure, listen, version } from './testing/connect.ts'
import { respondOk, respondWithError, startServer, type RequestHandler } from './testing/server.ts'
import { createTransport } from './transport.ts'

it('calls a node that was set aside only when it is requested by name', async () => {
  const removed = await startServer('removed', respondOk(version))
  const member = await startServer('member', respondOk(version))
  const { api, transport } = connect([], { endpoints: [{ ...removed.endpoint, aside: true }, member.endpoint] })
  expect((await api.call('version')).via).toBe('member')
  expect((await api.call('version', {}, { via: 'removed' })).via).toBe('removed')
  await member.stop()
  expect((await failure(api.call('version'))).via).toBe('member')
  expect(transport.endpoints().map(({ name }) => name)).toEqual(['member'])
  expect(removed.seen).toHaveLength(1)
})

it('opens a console that an endpoint offered under its former name', async () => {
  const server = await startServer('pve1', respondOk(version))
  const { api, transport } = connect([], { endpoints: [{ ...server.endpoint, name: '192.0.2.1' }] })
  const { via } = await api.call('version')
  transport.update([server.endpoint])
  const socket = api.socket(via, '/nodes/pve1/vncwebsocket', {})
  expect(new URL(socket.url).port).toBe(String(server.endpoint.port))
  socket.close()
  expect(() => api.socket('another', '/nodes/pve1/vncwebsocket', {})).toThrow('there is no endpoint another')
})

describe('certificates', () => {
  it('sends no data to a server with another certificate, and reports that certificate', async () => {
    const server = await startServer('pve1', respondOk(version))
    const pinned = { ...server.endpoint, fingerprint: 'AA:'.repeat(31) + 'AA' }
    const { api, transport } = connect([], { endpoints: [pinned] })
    const error = await failure(api.call('version'))
    expect(error).toMatchObject({
      kind: 'certificate-changed',
      seenFingerprint: server.fingerprint,
      via: 'pve1',
      retryable: false,
    })
    const write = await failure(api.call('userDelete', { userid: 'a@pve' }))
    expect(write.kind).toBe('certificate-changed')
    await transport.close()
    await server.stop()
    expect(server.bytes()).toBe(0)
    expect(server.seen).toHaveLength(0)
  })

  it('accepts the pin of each endpoint, and keeps connections', async () => {
    const [first, two] = [await startServer('pve1', respondOk(version)), await startServer('pve2', respondOk(version))]
    const { api } = connect([first, two])
    expect((await api.call('version', {}, { via: 'pve1' })).via).toBe('pve1')
    expect((await api.call('version', {}, { via: 'pve2' })).via).toBe('pve2')
    expect(first.seen).toHaveLength(1)
  })

  it('trusts only the system’s authorities without a pin', async () => {
    const server = await startServer('pve1', respondOk(version))
    const { api, transport } = connect([], { endpoints: [{ ...server.endpoint, fingerprint: null }] })
    expect(await failure(api.call('version'))).toMatchObject({ kind: 'certificate-untrusted' })
    await transport.close()
    await server.stop()
    expect(server.bytes()).toBe(0)
  })

  it('refuses endpoints with invalid hosts', () => {
    for (const host of ['http://pve1', 'https://pve1', 'pve1/x', 'a@b', '', 'pve1:8006']) {
      expect(() => createTransport({ endpoints: [{ name: 'x', host, port: 8006, fingerprint: null }] })).toThrow(
        TypeError,
      )
    }
    expect(() =>
      createTransport({ endpoints: [{ name: 'x', host: 'pve1', port: 8006, fingerprint: 'AA:BB' }] }),
    ).toThrow(TypeError)
  })

  it('connects only to allowed addresses, literal or resolved', async () => {
    const server = await startServer('pve1', respondOk(version))
    for (const host of ['127.0.0.1', 'localhost']) {
      const { api } = connect([], { endpoints: [{ ...server.endpoint, host }], isAllowedAddress: () => false })
      expect(await failure(api.call('version'))).toMatchObject({ kind: 'target-refused', retryable: false })
    }
    expect(server.seen).toHaveLength(0)
  })
})

describe('limits', () => {
  it('count the time for an answer from the moment the call is sent', async () => {
    // A node gets one call at a time, so the last one waits longer than its limit, which does not count as late.
    const server = await startServer('pve1', (seen, response, request) => {
      setTimeout(() => respondOk([])(seen, response, request), 120)
    })
    const { api } = connect([server])
    const calls = Array.from({ length: 40 }, () => api.call('clusterStatus', {}, { answerMs: 3_000 }))
    expect(await Promise.all(calls)).toHaveLength(40)
  })

  it('end a call at the caller’s limit without counting a failure of the endpoint', async () => {
    const server = await startServer('pve1', () => undefined)
    const { api } = connect([server])
    expect(await failure(api.call('version', {}, { timeoutMs: 80 }))).toMatchObject({
      kind: 'timeout',
      retryable: true,
    })
    const { api: another, transport } = connect([await startServer('pve1', () => undefined)])
    expect(await failure(another.call('userDelete', { userid: 'a@pve' }, { timeoutMs: 80 }))).toMatchObject({
      kind: 'timeout',
      retryable: false,
    })
    expect(transport.health()[0]).toMatchObject({ state: 'untried', lastError: { kind: 'timeout' } })
  })

  it('end a reply that never finishes', async () => {
    const server = await startServer('pve1', (_, response) => {
      const timer = setInterval(() => response.write(' '), 10)
      response.on('close', () => clearInterval(timer))
    })
    const { api } = connect([server])
    expect(await failure(api.call('version', {}, { timeoutMs: 150 }))).toMatchObject({ kind: 'timeout' })
  })

  it('apply to the time until a connection is made', async () => {
    const port = await listen((socket) => socket.on('error', () => undefined))
    const { api } = connect([], {
      endpoints: [{ name: 'mute', host: '127.0.0.1', port, fingerprint: null }],
      timeouts: { connectMs: 200 },
    })
    expect(await failure(api.call('version'))).toMatchObject({ kind: 'timeout', retryable: true })
  })

  it('abort a reply that is too long', async () => {
    const server = await startServer('pve1', respondOk('x'.repeat(100_000)))
    const { api } = connect([server], { maxReplyBytes: 50_000 })
    expect(await failure(api.call('version'))).toMatchObject({ kind: 'too-large' })
    expect(server.seen).toHaveLength(1)
  })

  it('include a compressed reply that is too large when unpacked, or damaged', async () => {
    const bodies = [gzipSync('x'.repeat(100_000)), Buffer.from('not gzip')]
    const server = await startServer('pve1', (_, response) =>
      response.writeHead(200, { 'content-encoding': 'gzip' }).end(bodies.shift()),
    )
    const { api } = connect([server], { maxReplyBytes: 50_000 })
    expect(await failure(api.call('version'))).toMatchObject({ kind: 'too-large' })
    expect(await failure(api.call('version'))).toMatchObject({ kind: 'bad-reply' })
  })

  it('include an abort by the caller, before and during the call', async () => {
    const server = await startServer('pve1', () => undefined)
    const { api, transport } = connect([server])
    expect(await failure(api.call('version', {}, { signal: AbortSignal.abort() }))).toMatchObject({ kind: 'aborted' })
    expect(server.seen).toHaveLength(0)
    expect(await failure(api.call('version', {}, { signal: AbortSignal.timeout(50) }))).toMatchObject({
      kind: 'aborted',
    })
    expect(transport.health()[0]?.lastError).toBeNull()
  })

  it('a server without HTTP or TLS is reported as such', async () => {
    const port = await listen((socket) => {
      socket.on('error', () => undefined)
      socket.end('SSH-2.0-OpenSSH_10.0\r\n')
    })
    const { api } = connect([], { endpoints: [{ name: 'ssh', host: '127.0.0.1', port, fingerprint: null }] })
    expect(await failure(api.call('version'))).toMatchObject({ kind: 'unreachable' })
    const server = await startServer('pve1', (_, __, request) => request.socket.end('what?\r\n\r\n'))
    expect(await failure(connect([server]).api.call('version'))).toMatchObject({ kind: 'bad-reply' })
  })
})

it.each<[string, RequestHandler]>([
  ['reset', (_, response) => void response.destroy()],
  ['node-unreachable', respondWithError(596, 'Connection timed out')],
])('does not send a write to another node when its answer is lost as %s', async (kind, loseAnswer) => {
  const first = await startServer('first', (seen, ...rest) =>
    (seen.method === 'GET' ? respondOk([]) : loseAnswer)(seen, ...rest),
  )
  const second = await startServer('second')
  const { api } = connect([first, second])
  const error = await failure(api.callRaw({ method: 'POST', path: '/pools', args: { poolid: 'family' } }))
  expect(error).toMatchObject({ kind, sent: true, retryable: false })
  expect(first.seen.filter(({ method }) => method === 'POST')).toHaveLength(1)
  expect(second.seen).toEqual([])
})
