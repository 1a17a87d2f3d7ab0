import { afterAll, beforeAll, expect, test } from 'vitest'
import { expectEventually } from '../../../testing/expect-eventually.ts'
import { openWorld, type RunWorld } from '../testing/world.ts'

let world: RunWorld
beforeAll(async () => {
  world = await openWorld('home-lab', 50)
})
afterAll(() => world.end())

const windows = {
  system: 'windows',
  node: 'alder',
  iso: 'nas:iso/debian-13.1.0-amd64-netinst.iso',
  drivers: 'nas:iso/debian-13.1.0-amd64-netinst.iso',
  name: 'office',
  storage: 'local-lvm',
  gib: 64,
  bridge: 'vmbr0',
  firmware: 'secure-boot',
}

test('if PVE cannot create a VM but leaves its disks, the run counts as a change, and the disks can be deleted', async () => {
  await world.simulator.event('firmware-tool-missing', { node: 'alder' })
  const { id } = await world.run('vm-create', windows)
  const volumes = expect.stringMatching(/^local-lvm:vm-\d+-disk-/)
  await expectEventually(() => world.read(id)).toMatchObject({
    state: 'failed',
    left: { key: 'engine.left-volumes', params: { count: 1, volumes } },
  })
  const failed = await world.read(id)
  const next = failed.next.find(({ runbook }) => runbook === 'storage-file-delete')
  const deleted = await world.run('storage-file-delete', next?.input)
  expect(deleted, JSON.stringify(deleted.steps)).toMatchObject({ state: 'succeeded' })
  expect((await world.plan('storage-file-delete', next?.input)).blocked).toBe(true)
})

test('the disk of an existing guest cannot be deleted as a file', async () => {
  const plan = await world.plan('storage-file-delete', { node: 'alder', volid: 'local-lvm:vm-101-disk-0' })
  expect(plan.checks).toContainEqual(expect.objectContaining({ says: { key: 'storage.owned', params: { vmid: 101 } } }))
})
