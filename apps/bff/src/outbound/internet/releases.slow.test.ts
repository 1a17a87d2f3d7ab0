import { createServer, type Server } from 'node:http'
import type { ReleaseFeed } from '@steward/contracts'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { cluster, openWorld, params, type RunWorld } from '../../changes/runs/testing/world.ts'
import { listenOnFreePort } from '../../testing/listen.ts'
import { eventually } from '../../testing/steward.ts'
import { releaseFeedUrlOf } from './releases.ts'

let world: RunWorld
let server: Server
let port: number
let count = 0
let answer: { status: number; text: string }
const release = (tag: string, more: object = {}) => ({
  status: 200,
  text: JSON.stringify({
    tag_name: tag,
    html_url: `https://git.example.org/steward/releases/${tag}`,
    published_at: '2026-12-01T10:00:00Z',
    ...more,
  }),
})

beforeAll(async () => {
  server = createServer((_, response) => {
    count += 1
    response.writeHead(answer.status).end(answer.text)
  })
  port = await listenOnFreePort(server)
  world = await openWorld('healthy')
})
afterAll(async () => {
  await world.end()
  server.close()
})

const save = (more: Partial<ReleaseFeed> = {}) =>
  world.root.call('saveReleaseFeed', {
    body: {
      isOn: true,
      url: `http://127.0.0.1:${port}/releases/latest`,
      isPrivate: true,
      ...more,
    },
  })
const read = async () => (await world.root.call('readAbout')).releases
const notices = async () =>
  (await world.root.call('listFindings', { params })).rows.filter(
    ({ rule, state }) => rule === 'steward-release-newer' && state === 'open',
  )

test('no request is sent until it is switched on, then one a day, and a newer version causes a notice', async () => {
  answer = release('v99.1.0')
  expect(await read()).toMatchObject({ isOn: false, url: '', askedAt: null })
  world.steward.clock.jump(2 * 86_400)
  await world.root.signIn(cluster)
  await save({ isOn: false })
  expect(count).toBe(0)

  expect(await save()).toMatchObject({
    isNewer: true,
    trouble: null,
    newest: { version: '99.1.0', url: 'https://git.example.org/steward/releases/v99.1.0', publishedAt: 1796119200 },
  })
  expect(await eventually(async () => (await notices())[0], 'the notice')).toMatchObject({ severity: 'notice' })
  await world.restart()
  await world.root.signIn(cluster)
  expect(await read()).toMatchObject({ isNewer: true })
  expect(count).toBe(1)

  answer = release('v0.0.1')
  // After the restart the clock is two days behind.
  world.steward.clock.jump(3 * 86_400)
  await eventually(() => count === 2, 'the question of the next day')
  await world.root.signIn(cluster)
  expect(await eventually(async () => !(await read()).isNewer && read(), 'the answer')).toMatchObject({
    newest: { version: '0.0.1' },
  })
})

test.each([
  ['a page', { status: 200, text: '<html>' }, null],
  ['another list', { status: 200, text: '[]' }, null],
  ['a release without a number', release('latest'), null],
  ['a refusal', { status: 403, text: 'rate limit' }, '403 Forbidden'],
  ['a reply that is too large', release('v2.0.0', { body: 'x'.repeat(600_000) }), 'more than 524288 bytes'],
])('%s is reported as such', async (_, given, reason) => {
  answer = given
  expect(await save()).toMatchObject({ trouble: { answer: reason } })
})

test('an address that is not a web page is not shown as a link', async () => {
  answer = release('v99.1.0', { html_url: 'javascript:alert(1)', published_at: 'soon' })
  expect(await save()).toMatchObject({ newest: { version: '99.1.0', url: null, publishedAt: null }, trouble: null })
})

test('the private network is blocked until a user who may change settings allows it', async () => {
  expect(await save({ isPrivate: false })).toMatchObject({ trouble: { answer: expect.stringContaining('https') } })
  const auditor = world.steward.browser()
  await auditor.signIn(cluster, 'auditor@pve')
  const body = { isOn: true, url: 'https://git.example.org/', isPrivate: false }
  expect((await auditor.refusal('saveReleaseFeed', { body })).code).toBe('forbidden')
})

test.each([
  ['https://github.com/owner/name', 'https://api.github.com/repos/owner/name/releases/latest'],
  ['https://git.example.org/owner/name', 'https://git.example.org/api/v1/repos/owner/name/releases/latest'],
  ['owner/name', ''],
])('for the repository %s, the proposed address of releases is "%s"', (repository, feed) => {
  expect(releaseFeedUrlOf(repository)).toBe(feed)
})
