import type { RawCall } from '@steward/pve-client'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { expectEventually } from '../../testing/expect-eventually.ts'
import { callAsRoot, passTime } from '../../testing/steward.ts'
import { cluster, openWorldOf, params, type RunWorld } from '../runs/testing/world.ts'
import { fire, passToNextTime, readSchedule, saveHourly } from './testing.ts'

let world: RunWorld
const pve = (method: RawCall['method'], path: string, args: RawCall['args'] = {}) =>
  callAsRoot(world.simulator, { method, path, args })

beforeEach(async () => {
  world = await openWorldOf({
    nodes: [{ name: 'pve' }],
    storages: [
      { id: 'local-lvm', type: 'lvmthin', content: 'images,rootdir', total: 2 ** 40, used: 0 },
      { id: 'nas', type: 'nfs', content: 'backup', total: 2 ** 40, used: 0 },
    ],
    guests: [101, 102, 103].map((vmid) => ({
      vmid,
      name: `web${vmid}`,
      node: 'pve',
      config: { memory: '192', agent: '1', scsi0: `local-lvm:vm-${vmid}-disk-0,size=1G` },
    })),
  })
  await pve('POST', '/nodes/pve/vzdump', { vmid: '101,103', storage: 'nas' })
  await passTime(world, 600)
  await world.root.call('createRestoreTestToken', { params })
})
afterEach(() => world.end())

test('guests are tested in turn, and one without a backup is skipped', async () => {
  const { id } = await saveHourly(world, { kind: 'restore-test', guests: { all: true } })
  for (let times = 0; times < 3; times += 1) expect(await fire(world, id)).toMatchObject({ state: 'succeeded' })
  await expectEventually(async () =>
    (await world.root.call('listRestoreTests', { params })).tests.map(({ vmid, result }) => `${vmid} ${result}`),
  ).toEqual(['101 proven', '103 proven', '102 skipped', '101 proven'])
})

test('the schedule pauses when its owner is disabled, although the shared token still works', async () => {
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
