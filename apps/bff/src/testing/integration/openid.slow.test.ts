import { openIdReturnPath } from '@steward/contracts'
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest'
import { OpenIdProvider } from '../../../../../packages/pve-simulator/src/access/openid-provider.ts'
import { cluster, openWorld, params, type RunWorld } from '../../changes/runs/testing/world.ts'
import { eventually, startSteward, type TestBrowser } from '../steward.ts'

let world: RunWorld
let provider: OpenIdProvider
/** The host of injected requests. */
const returnAddress = `http://localhost:80${openIdReturnPath}`
beforeAll(async () => {
  world = await openWorld('home-lab')
  provider = await new OpenIdProvider().open()
})
afterAll(async () => {
  provider.close()
  await world.end()
})
beforeEach(async () => {
  provider.redirects = [returnAddress]
  const realm = { realm: 'keycloak', clientId: 'pve', usernameClaim: 'preferred_username', issuer: provider.issuer }
  const away = { realm: 'away', clientId: 'pve', issuer: 'http://127.0.0.1:1' }
  const users = [{ userid: 'lena@keycloak' }]
  const acl = [{ path: '/', ugid: 'lena@keycloak', roleid: 'PVEAuditor' }]
  await world.simulator.ask('/world', { access: { realms: [realm, away], users, acl } })
})

/** The last request to PVE that ends like this. */
const lookUp = async (end: string) =>
  (await world.simulator.ask<{ log: { path: string; node: string }[] }>('/requests')).log.findLast(({ path }) =>
    path.endsWith(end),
  )

const begin = (browser: TestBrowser, from?: string) =>
  browser.call('startOpenId', { body: { cluster, realm: 'keycloak', ...(from !== undefined && { from }) } })

/** Signs in at the provider's page, and returns the parameter for Steward's sign-in page. */
async function atProvider(url: string, login: string): Promise<string> {
  const target = new URL(url)
  target.searchParams.set('login', login)
  const back = (await fetch(target, { redirect: 'manual' })).headers.get('location') ?? ''
  const { pathname, search } = new URL(back)
  expect(pathname).toBe(openIdReturnPath)
  const page = await world.steward.app.inject({ url: `${pathname}${search}` })
  expect(page.headers.location).toMatch(/^\/sign-in\?openid=/)
  return new URL(page.headers.location ?? '', 'http://localhost').searchParams.get('openid') ?? ''
}

test('signs in with the permissions of PVE’s user, and returns to the requested page', async () => {
  const browser = world.steward.browser()
  const { url } = await begin(browser, '/c/cluster/nodes')
  const answer = await atProvider(url, 'lena')
  const reply = await browser.call('finishOpenId', { body: { answer } })
  expect(reply).toMatchObject({ cluster, from: '/c/cluster/nodes', session: { user: 'lena@keycloak', admin: false } })
  expect((await browser.call('listNodes', { params })).rows.length).toBeGreaterThan(0)
  // Like every ticket, this one is renewed without the provider.
  await world.simulator.ask('/requests/reset', {})
  world.steward.clock.jump(50 * 60)
  await eventually(async () => (await lookUp('/access/ticket')) !== undefined, 'the ticket to be renewed')
  expect((await browser.call('readSession')).session?.mode).toBe('signed-in')

  expect((await browser.refusal('finishOpenId', { body: { answer } })).code).toBe('openid-expired')
})

test('works only in the browser that started it, and for ten minutes', async () => {
  const browser = world.steward.browser()
  const answer = await atProvider((await begin(browser)).url, 'lena')
  expect((await world.steward.browser().refusal('finishOpenId', { body: { answer } })).code).toBe('openid-expired')
  const other = world.steward.browser()
  await begin(other)
  expect((await other.refusal('finishOpenId', { body: { answer } })).code).toBe('openid-expired')
  world.steward.clock.jump(11 * 60)
  expect((await browser.refusal('finishOpenId', { body: { answer } })).code).toBe('openid-expired')
})

test('reports the cause of a failure: refused there, unknown in PVE, no response from the provider, address not allowed', async () => {
  const attempt = async (login: string) => {
    const browser = world.steward.browser()
    const answer = await atProvider((await begin(browser)).url, login)
    return browser.refusal('finishOpenId', { body: { answer } })
  }
  expect(await attempt('')).toMatchObject({ code: 'openid-denied', pve: { message: /^access_denied: The user/ } })
  expect(await attempt('noah')).toMatchObject({ code: 'openid-refused', pve: { message: 'authentication failure' } })
  const browser = world.steward.browser()
  const body = { cluster, realm: 'away' }
  expect(await browser.refusal('startOpenId', { body })).toMatchObject({ code: 'openid-away' })
  provider.redirects = []
  expect((await fetch((await begin(browser)).url)).status).toBe(400)
})

test('uses the node that started it, and reports if that node does not respond', async () => {
  const browser = world.steward.browser()
  const answer = await atProvider((await begin(browser)).url, 'lena')
  const node = (await lookUp('/access/openid/auth-url'))?.node
  await world.simulator.event('node-power-off', { node })
  expect((await browser.refusal('finishOpenId', { body: { answer } })).code).toBe('openid-node-away')
  await world.simulator.event('node-power-on', { node })
})

test('below a path, it sends that path to the provider and returns there', async () => {
  const steward = await startSteward({ STEWARD_PATH: '/steward' })
  const { headers } = await steward.app.inject({ url: `/steward${openIdReturnPath}?code=1&state=2` })
  expect(headers.location).toMatch(/^\/steward\/sign-in\?openid=/)
  await steward.end()
})
