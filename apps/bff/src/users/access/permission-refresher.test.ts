import { expect, test } from 'vitest'
import { fakeActor } from '../../changes/runs/testing/fake-actor.ts'
import { createPermissionRefresher, readUserAccess } from './permission-refresher.ts'

const clock = { now: () => 0, monotonic: () => 0 } as never

test.each([
  [{}, true],
  [{ id: 'qemu/102' }, false],
  [{ name: 'successor' }, false],
  [{ pool: 'other' }, false],
])('if the user’s own list has the guest with %j, the stored row is shown: %s', async (changes, isShown) => {
  const guest = { name: 'web', pool: 'family', addresses: [] }
  const replies = { clusterResources: [{ id: 'qemu/101', ...guest, ...changes }] }
  const { cluster, clusterView, auth } = fakeActor({ guest, replies })
  const { access } = await readUserAccess(cluster, 'ann', cluster.api(auth), clock)
  expect(access.row.guests(clusterView.poller.clusterState().guests.get('101')!) !== null).toBe(isShown)
})

test('new and denied guests stay hidden while the permissions cannot be read', async () => {
  const userAccess = new Map<string, object>([
    ['ann', { permissions: { '/vms': { 'VM.Audit': 1 } }, denied: ['guest/101'] }],
  ])
  const cluster = {
    record: {},
    userAccess,
    setUserAccess: (access: object) => userAccess.set('ann', access),
    newObjects: { count: 1, since: () => ['guest/102'] },
    sharedPoller: () => ({ status: () => ({ connection: { state: 'connected' } }) }),
    reader: () => ({ call: () => Promise.reject(new Error('no answer')) }),
  }
  const refresher = createPermissionRefresher({ clock, log: { info() {} }, sessions: { ticketOf() {} } } as never)
  await refresher.freshen(cluster as never, 'ann')
  expect(userAccess.get('ann')).toMatchObject({ denied: ['guest/101', 'guest/102'] })
})

test('without a reading token, the access list shows which guests a user is denied', async () => {
  const permissions = { '/vms': { 'VM.Audit': 1 }, '/vms/102': { 'VM.Audit': 1 } }
  const acl = ['/vms/101', '/vms/102', '/storage/nas'].map((path) => ({ path }))
  const { cluster, auth } = fakeActor({ permissions, hasReadingToken: false, replies: { acl } })
  expect((await readUserAccess(cluster, 'ann', cluster.api(auth), clock)).denied).toEqual(['guest/101'])
})
