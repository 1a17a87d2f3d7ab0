import fastify from 'fastify'
import { expect, onTestFinished, test } from 'vitest'
import { installUserRateLimit } from './user-rate-limit.ts'

test("a user's limit counts calls of the API, but not the app's files", async () => {
  const app = fastify()
  onTestFinished(() => app.close())
  const session = () => ({ holders: new Map([['home', { cluster: 'home', user: 'mia@pve' }]]) })
  installUserRateLimit(app, { requestAuth: { session }, clock: { monotonic: () => 0 } } as never)
  for (const path of ['/api/session', '/assets/page.js']) app.get(path, () => '')
  const statusesOf = async (url: string, count: number) => {
    const statuses = new Set<number>()
    for (let sent = 0; sent < count; sent += 1) statuses.add((await app.inject({ url })).statusCode)
    return [...statuses]
  }
  expect(await statusesOf('/assets/page.js', 1201)).toEqual([200])
  expect(await statusesOf('/api/session', 1200)).toEqual([200])
  expect(await statusesOf('/api/session', 1)).toEqual([429])
  expect(await statusesOf('/assets/page.js', 1)).toEqual([200])
})
