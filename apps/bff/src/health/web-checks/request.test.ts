import { createServer, type Server } from 'node:http'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { listenOnFreePort } from '../../testing/listen.ts'
import { failureOf, requestPage, toUrlTestReply } from './request.ts'

const tryNow = async (page: string, isOpened: boolean) =>
  toUrlTestReply(await requestPage(page, isOpened ? 'any' : 'none', null))

let service: Server
let status = 200
let url: string
beforeAll(async () => {
  service = createServer((_request, reply) => {
    if (status === 302) reply.setHeader('location', 'http://0.0.0.0/')
    reply.writeHead(status).end()
  })
  url = `http://127.0.0.1:${await listenOnFreePort(service)}`
})
afterAll(() => void service.close())

test('a private address is requested only after it was allowed', async () => {
  expect((await tryNow(url, false)).result).toBe('closed')
  expect((await tryNow(url.replace('http:', 'https:'), false)).result).toBe('closed')
  expect(await tryNow(url, true)).toEqual({ result: 'answers', told: '200' })
  // Reserved addresses stay blocked even if private ones are allowed. If the guard fails, this address still means this
  // machine.
  expect((await tryNow('http://0.0.0.0/latest', true)).result).toBe('closed')
})

test('a service that asks for a sign-in or redirects counts as working, and redirects are not followed', async () => {
  for (const [answer, result] of [
    [401, 'answers'],
    [302, 'answers'],
    [404, 'silent'],
    [503, 'silent'],
  ] as const) {
    status = answer
    expect(await tryNow(url, true)).toEqual({ result, told: String(answer) })
  }
})

test('a page that may only be at its guest’s addresses is not requested elsewhere, also by name', async () => {
  for (const page of [url, url.replace('127.0.0.1', 'localhost')]) {
    expect(await requestPage(page, ['127.0.0.2'], null)).toMatchObject({ isRefused: true, status: null })
    expect(await requestPage(page, ['127.0.0.1'], null)).toMatchObject({ isRefused: false, status })
  }
})

test('keeps the kind of failure', async () => {
  expect((await requestPage(url.replace('http:', 'https:'), 'any', null)).failure).toBe('tls')
  const closed = createServer()
  const port = await listenOnFreePort(closed)
  await new Promise((done) => closed.close(done))
  expect((await requestPage(`http://localhost:${port}`, 'any', null)).failure).toBe('refused')
})

test.each([
  ['connect EHOSTUNREACH 10.0.0.5:80', 'no-route'],
  ['connect EACCES fd00::5:80', 'no-route'],
  ['connect ECONNREFUSED 10.0.0.5:80', 'refused'],
  ['getaddrinfo ENOTFOUND notes.home.arpa', 'name-not-found'],
  ['other side closed', 'other'],
])('“%s” is %s', (message, failure) => {
  expect(failureOf({ trouble: 'unreachable', message })).toBe(failure)
})
