import type { RawCall } from '@steward/pve-client'
import { afterEach, expect, test } from 'vitest'
import { expectEventually } from '../../testing/expect-eventually.ts'
import { callAsRoot, passTime } from '../../testing/steward.ts'
import { cluster, openWorldOf, params, type RunWorld } from '../../changes/runs/testing/world.ts'
import { fire, passToNextTime, readSchedule, saveHourly } from '../../changes/schedules/testing.ts'

let world: RunWorld
const pve = (method: RawCall['method'], path: string, args: RawCall['args'] = {}) =>
  callAsRoot(world.simulator, { method, path, args })

async function open(version = '9.2') {
  world = await openWorldOf(
    {
      nodes: [{ name: 'pve' }],
      storages: [
        { id: 'local-lvm', type: 'lvmthin', content: 'images,rootdir', total: 2 ** 40, used: 0 },
        { id: 'nas', type: 'nfs', content: 'backup', total: 2 ** 40, used: 0 },
      ],
      guests: [101, 102, 103].map((vmid) => ({
        vmid,
        name: `web${vmid}`,
        node: 'pve',
        config: {
          memory: '192',
          agent: '1',
          net0: 'virtio,bridge=vmbr0',
          scsi0: `local-lvm:vm-${vmid}-disk-0,size=1G`,
        },
      })),
    },
    { pve: version },
  )
  await pve('POST', '/nodes/pve/vzdump', { vmid: '101,103', storage: 'nas' })
  await passTime(world, 600)
  await world.root.call('createRestoreTestToken', { params })
}
afterEach(() => world.end())

test('guests are tested in turn, and one without a backup is skipped, also on PVE 8', async () => {
  await open('8.4')
  const { id } = await saveHourly(world, { kind: 'restore-test', guests: { all: true } })
  for (let times = 0; times < 3; times += 1) expect(await fire(world, id)).toMatchObject({ state: 'succeeded' })
  await expectEventually(async () =>
    (await world.root.call('listRestoreTests', { params })).tests.map(({ vmid, result }) => `${vmid} ${result}`),
  ).toEqual(['101 proven', '103 proven', '102 skipped', '101 proven'])
})

test('the schedule pauses when its owner is disabled, although the shared token still works', async () => {
  await open()
  await pve('POST', '/access/users', { userid: 'noor@pve', password: 'steward-demo' })
  await pve('PUT', '/access/acl', { path: '/vms/101', users: 'noor@pve', roles: 'PVEVMUser' })
  await pve('PUT', '/access/acl', { path: '/storage', users: 'noor@pve', roles: 'PVEDatastoreUser' })
  const noor = world.steward.browser()
  await noor.signIn(cluster, 'noor@pve')
  const { id } = await saveHourly(world, { kind: 'restore-test', guests: { vmids: [101] } }, { by: noor })
  expect(await fire(world, id)).toMatchObject({ state: 'succeeded' })
  await pve('PUT', '/access/users/noor@pve', { enable: 0 })
  await passToNextTime(world, id)
  await expectEventually(() => readSchedule(world, id)).toMatchObject({ problem: { key: 'schedule.owner-gone' } })
})

test('NoAccess on a guest or storage stops its test, by hand and on schedule', async () => {
  await open()
  await pve('POST', '/access/users', { userid: 'noor@pve', password: 'steward-demo' })
  const grant = (path: string, roles: string) => pve('PUT', '/access/acl', { path, users: 'noor@pve', roles })
  await grant('/vms', 'PVEVMUser')
  await grant('/storage', 'PVEDatastoreUser')
  await grant('/vms/101', 'NoAccess')
  const noor = world.steward.browser()
  await noor.signIn(cluster, 'noor@pve')
  const hidden = await world.plan('restore-test', { vmid: 101 }, noor)
  expect(hidden).toMatchObject({ blocked: true, steps: [] })
  expect(JSON.stringify(hidden)).not.toContain('web101')

  const { id } = await saveHourly(world, { kind: 'restore-test', guests: { all: true } }, { by: noor })
  await fire(world, id)
  await expectEventually(async () =>
    (await world.root.call('listRestoreTests', { params })).tests.map(({ vmid }) => vmid),
  ).toEqual([103, 102])

  await grant('/storage/local-lvm', 'NoAccess')
  expect(await world.plan('restore-test', { vmid: 103 }, noor)).toMatchObject({
    blocked: true,
    checks: [{ says: { params: { path: '/storage/local-lvm' } } }],
  })
})
