import { createServer, type Server } from 'node:http'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { listenOnFreePort } from '../../testing/listen.ts'
import { eventually, testClock } from '../../testing/steward.ts'
import { createUrlChecks } from './url-checks.ts'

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
  const { tryNow } = createUrlChecks({ clock: testClock(), proxy: null })
  expect((await tryNow(url, false)).result).toBe('closed')
  expect((await tryNow(url.replace('http:', 'https:'), false)).result).toBe('closed')
  expect(await tryNow(url, true)).toEqual({ result: 'answers', told: '200' })
  // Reserved addresses stay blocked even if private ones are allowed. If the guard fails, this address still means this
  // machine.
  expect((await tryNow('http://0.0.0.0/latest', true)).result).toBe('closed')
})

test('a service that asks for a sign-in or redirects counts as working, and redirects are not followed', async () => {
  const { tryNow } = createUrlChecks({ clock: testClock(), proxy: null })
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

test('an address is broken after two failures, and unknown without a recent check', async () => {
  const clock = testClock()
  const { answers } = createUrlChecks({ clock, proxy: null })
  const becomes = (expected: boolean | null) => eventually(() => answers(url, true) === expected, `${expected}`)
  status = 200
  expect(answers(url, true)).toBe(null)
  await becomes(true)
  status = 500
  clock.jump(21)
  expect(answers(url, true)).toBe(true)
  await eventually(() => {
    clock.jump(1)
    return answers(url, true) === false
  }, 'the outage')
  clock.jump(300)
  expect(answers(url, true)).toBe(null)
})
