import { afterAll, assert, beforeAll, expect, test } from 'vitest'
import { cluster, openWorld, type RunWorld } from '../changes/runs/testing/world.ts'
import { callAsRoot } from '../testing/steward.ts'
import { requestToken } from './request-token.ts'

let world: RunWorld
beforeAll(async () => void (world = await openWorld('single-node')))
afterAll(() => world.end())

test.each([
  ['require-privilege-separation=1', null],
  ['require-expiry=1', 365],
  ['max-lifetime=2592000', 30],
])('under the token policy %s, a token lasts %s days', async (policy, days) => {
  await callAsRoot(world.simulator, { method: 'PUT', path: '/cluster/options', args: { 'token-policy': policy } })
  const api = world.steward.registry.get(cluster).signedInWith('/', ['User.Modify'])
  assert(api)
  const [userid, tokenid] = ['root@pam', `lasts-${days}`]
  expect(await requestToken(api, { userid, tokenid, comment: 'test' })).toContain(`${userid}!${tokenid}=`)
  const { expire } = (await api.call('tokens', { userid })).data.find((token) => token.tokenid === tokenid) ?? {}
  const { time } = (await api.call('nodeTime', { node: 'attic' })).data
  expect(expire ? Math.round((expire - time) / 86_400) : null).toBe(days)
})
