import { afterAll, beforeAll, expect, test } from 'vitest'
import { openWorld, params, type RunWorld } from '../../changes/runs/testing/world.ts'
import { callAsRoot, passTime } from '../../testing/steward.ts'

let world: RunWorld
const versions = async () => (await world.root.call('listVersions', { params, query: { fresh: '1' } })).versions

beforeAll(async () => {
  world = await openWorld('home-lab')
  await passTime(world, 10)
  await versions()
  await callAsRoot(world.simulator, {
    method: 'PUT',
    path: '/access/acl',
    args: { path: '/', users: 'steward@pve', roles: 'NoAccess' },
  })
  for (let round = 0; round < 8; round += 1) await passTime(world, 20)
})
afterAll(() => world.end())

test('no node is blamed when Steward’s token loses its permissions', async () => {
  const { rows } = await world.root.call('listFindings', { params })
  const rules = rows.map(({ rule }) => rule)
  expect(rules).toContain('reading-account-sees-nothing')
  expect(rules.filter((rule) => /^node-(api|statistics)/.test(rule))).toEqual([])
})

test('bridges and options that PVE now hides do not count as removed', async () => {
  expect((await versions()).map(({ kind }) => kind)).toEqual([])
})
