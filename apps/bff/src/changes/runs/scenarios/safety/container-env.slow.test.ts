import { afterAll, beforeAll, expect, test } from 'vitest'
import { cluster, openWorldOf, type RunWorld } from '../../testing/world.ts'
import { failedChecksOf, thin } from './testing.ts'

let world: RunWorld
beforeAll(async () => {
  const mp0 = 'local-lvm:vm-101-disk-1,mp=/data,size=1G'
  const container = { node: 'pve', type: 'lxc', run: 'stopped' }
  const guests = [
    { ...container, vmid: 101, config: { mp0 } },
    { ...container, vmid: 102, config: { mp0, env: 'TOKEN=secret' } },
  ]
  world = await openWorldOf({ nodes: [{ name: 'pve' }], storages: [thin], guests }, { pve: '9.2' })
})
afterAll(() => world.end())

test.each(['config', 'pending'])('before 9.3, PVE refuses an auditor the %s of a container with env', async (part) => {
  const auditor = world.steward.browser()
  await auditor.signIn(cluster, 'auditor@pve')
  const { text } = await auditor.get(`/api/clusters/${cluster}/pve/nodes/pve/lxc/102/${part}`)
  expect(text).toContain('Permission check failed (/vms/102, VM.Config.Options)')
})

test('a disk that such a container uses is not deleted with its owner', async () => {
  expect(failedChecksOf(await world.plan('guest-delete', { vmid: 101 }))).toContain('block delete.disk-used')
})
