import { PveError } from '@steward/pve-client'
import { TicketExpired, type RunRecord } from '@steward/runbooks'
import { expect, test } from 'vitest'
import type { Cluster } from '../../../clusters/cluster.ts'
import type { PermissionMap } from '../../../pve/permissions/visibility.ts'
import { createReadOnlyFollowers } from './followers.ts'

const all = { 'VM.Audit': 1, 'Sys.Audit': 1, 'Datastore.Audit': 1 }
const whole: PermissionMap = { '/': all, '/vms': all, '/nodes': all, '/storage': all }

/** A cluster whose reading account has these permissions. */
function clusterWith(permissions: PermissionMap, token: string | null = 'one') {
  const call = async (name: string) => {
    if (name === 'accessPermissions') return { data: permissions, via: 'alder' }
    if (name === 'storageContent') return { data: [], via: 'alder' }
    throw new PveError({ kind: 'forbidden', reason: 'Permission check failed', call: name, path: '/' })
  }
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion
  return { record: { id: 'home', token }, reader: () => ({ call }) } as unknown as Cluster
}
// oxlint-disable-next-line typescript/no-unsafe-type-assertion
const runAt = (state: 'doing' | 'waiting') => ({ cluster: 'home', steps: [{ state }] }) as unknown as RunRecord
const clock = { now: () => 0, monotonic: () => 0, sleep: async () => {} }

test('the reading account follows only sent calls, and only where nothing is hidden from it', async () => {
  const follows = async (permissions: PermissionMap, state: 'doing' | 'waiting' = 'doing') =>
    (await createReadOnlyFollowers(clock)(runAt(state), clusterWith(permissions))) !== null
  expect(await follows(whole)).toBe(true)
  expect(await follows(whole, 'waiting')).toBe(false)
  expect(await follows({ ...whole, '/vms/101': { 'VM.PowerMgmt': 1 } })).toBe(false)
  expect(await follows({ ...whole, '/storage/nas': { 'Datastore.AllocateSpace': 1 } })).toBe(false)
  // A permission on the root that does not propagate shows no guest.
  expect(await follows({ '/': { 'VM.Audit': 0, 'Sys.Audit': 0, 'Datastore.Audit': 0 } })).toBe(false)
})

test('another token is checked for its own permissions', async () => {
  const followerOf = createReadOnlyFollowers(clock)
  expect(await followerOf(runAt('doing'), clusterWith(whole))).not.toBeNull()
  expect(await followerOf(runAt('doing'), clusterWith({ '/': { 'Sys.Audit': 1 } }, 'two'))).toBeNull()
  expect(await followerOf(runAt('doing'), clusterWith(whole, null))).toBeNull()
})

test('data that only the user may read waits for them', async () => {
  const api = await createReadOnlyFollowers(clock)(runAt('doing'), clusterWith(whole))
  await expect(api?.call('clusterTasks', {})).rejects.toBeInstanceOf(TicketExpired)
})

test('a list of disks or backups waits for the user’s sign-in', async () => {
  const follower = await createReadOnlyFollowers(clock)(runAt('doing'), clusterWith(whole))
  const place = { node: 'alder', storage: 'local' }
  await expect(follower?.call('storageContent', place)).rejects.toBeInstanceOf(TicketExpired)
  await expect(follower?.call('storageContent', { ...place, content: 'iso' })).resolves.toMatchObject({ data: [] })
})
