import { afterEach, expect, test } from 'vitest'
import { callAsRoot, eventually, passTime } from '../testing/steward.ts'
import { cluster, openWorld, params, type RunWorld } from '../changes/runs/testing/world.ts'
import { splitTokenId } from '../tokens/steps.ts'

let world: RunWorld
afterEach(() => world.end())

async function soon<Found>(what: string, find: () => Found | Promise<Found>) {
  return eventually(() => passTime(world, 30).then(find), what, { withinSec: 10 })
}
const view = () => world.steward.registry.get(cluster).clusterView('root@pam')
const unchecked = () =>
  view()
    ?.status()
    .judgement.unchecked.find(({ part }) => part === 'newestBackups')
const noBackupLeft = () =>
  [...(world.steward.registry.get(cluster).sharedFindings()?.values() ?? [])].filter(
    ({ rule, params: { context } }) => rule === 'guest-backup-old' && context === 'none',
  )

test('while nobody is signed in, backups are listed by their token, or else called unchecked', async () => {
  world = await openWorld('home-lab')
  const { token } = await world.root.call('readBackupToken', { params })
  expect(await world.root.call('createBackupToken', { params })).toMatchObject({ ok: true })
  await world.root.call('signOut')
  const { inputs } = world.steward.registry.get(cluster).sharedPoller()!.gathered()
  const signedOutAt = world.steward.clock.now() / 1000
  await passTime(world, 13 * 3600)
  const listing = await soon('a listing', () =>
    [inputs.newestBackups.read.get('nas')].find((one) => (one?.readAt ?? 0) > signedOutAt + 3600),
  )
  expect(listing?.value.length).toBeGreaterThan(0)
  expect(unchecked()).toBeUndefined()

  await callAsRoot(world.simulator, {
    method: 'DELETE',
    path: '/access/users/{userid}/token/{tokenid}',
    args: splitTokenId(token),
  })
  await passTime(world, 13 * 3600)
  expect(await soon('the gap', unchecked)).toMatchObject({ reason: 'needs-sign-in', since: expect.any(Number) })
})

test('backups on a storage that was removed are not good, and their loss is a problem', async () => {
  world = await openWorld('home-lab')
  const guests = async () => (await world.root.call('readBackupHistory', { params, query: {} })).guests
  await soon('the backups', async () => (await guests()).some(({ backups }) => backups.length > 0))
  expect(noBackupLeft()).toEqual([])
  await callAsRoot(world.simulator, { method: 'DELETE', path: '/storage/nas' })
  await passTime(world, 3600)
  await soon('the problem', () => noBackupLeft().length > 0)
  expect((await guests()).flatMap(({ attempts }) => attempts.filter(({ state }) => state === 'succeeded'))).toEqual([])
})

test('removing the token also removes its user and role, unless another Steward has a token there', async () => {
  world = await openWorld('single-node')
  const leftovers = async () => {
    const lists = ['users', 'roles', 'acl'].map((list) =>
      callAsRoot(world.simulator, { method: 'GET', path: `/access/${list}` }),
    )
    return new Set(JSON.stringify(await Promise.all(lists)).match(/steward-backups@pve(?:![\w-]+)?|StewardBackupList/g))
  }
  await world.root.call('createBackupToken', { params })
  expect(await world.root.call('removeBackupToken', { params })).toMatchObject({ ok: true })
  expect(await leftovers()).toEqual(new Set())

  await world.root.call('createBackupToken', { params })
  await callAsRoot(world.simulator, { method: 'POST', path: '/access/users/steward-backups@pve/token/other' })
  expect(await world.root.call('removeBackupToken', { params })).toMatchObject({ ok: true })
  expect(await leftovers()).toEqual(new Set(['steward-backups@pve', 'StewardBackupList']))
})

test('a token whose user was deleted in PVE can still be removed', async () => {
  world = await openWorld('single-node')
  await world.root.call('createBackupToken', { params })
  await callAsRoot(world.simulator, { method: 'DELETE', path: '/access/users/steward-backups@pve' })
  expect(await world.root.call('removeBackupToken', { params })).toMatchObject({ ok: true })
})
