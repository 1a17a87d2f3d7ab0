import { createServer, get, type IncomingMessage } from 'node:http'
import type { AddressInfo } from 'node:net'
import { createGunzip } from 'node:zlib'
import type { LiveMessage } from '@steward/contracts'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { createEventStreamHub } from './hub.ts'

const hub = createEventStreamHub()
const server = createServer((request, response) => {
  const gzip = request.url === '/gzip'
  hub.open(response, { group: 'g', session: 's', person: null, hello: { type: 'read', readAt: 0 }, gzip })
})
beforeAll(() => new Promise<void>((done) => void server.listen(0, '127.0.0.1', done)))
afterAll(() => new Promise((done) => void server.close(done)))

const open = (path: string) =>
  new Promise<IncomingMessage>((done, failed) => {
    get({ port: (server.address() as AddressInfo).port, host: '127.0.0.1', path, agent: false }, done).on(
      'error',
      failed,
    )
  })

test('a compressed stream shows each message as soon as it is sent, and ends without an error', async () => {
  const stream = (await open('/gzip')).pipe(createGunzip()).setEncoding('utf8')
  const plain = (await open('/plain')).setEncoding('utf8')
  const messages = (of: AsyncIterable<string>) => of[Symbol.asyncIterator]()
  const [packed, other] = [messages(stream), messages(plain)]
  const next = async () => {
    const [first, two] = await Promise.all([packed.next(), other.next()])
    expect(first).toEqual(two)
    return first.value
  }
  expect(await next()).toBe('data: {"type":"read","readAt":0}\n\n')
  for (let readAt = 1; readAt < 50; readAt += 1) {
    const message: LiveMessage = { type: 'read', readAt }
    hub.publish('g', message)
    // The next message is not sent before this one has been read.
    expect(await next()).toBe(`data: ${JSON.stringify(message)}\n\n`)
  }
  hub.closeAll()
  expect(await packed.next()).toEqual({ done: true, value: undefined })
})
