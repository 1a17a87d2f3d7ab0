import { afterAll, beforeAll, expect, test } from 'vitest'
import { openWorldOf, type RunWorld } from '../../changes/runs/testing/world.ts'

let world: RunWorld
beforeAll(async () => {
  world = await openWorldOf({
    nodes: [{ name: 'pve' }],
    storages: [{ id: 'pve', type: 'dir', content: 'images,iso', total: 2 ** 40, used: 0 }],
    guests: [{ vmid: 101, name: 'web', node: 'pve', config: { scsi0: 'pve:101/vm-101-disk-0.qcow2,size=8G' } }],
  })
})
afterAll(() => world.end())

test.each(['qemu/101/config', 'status', 'network', 'storage/pve/content'])(
  'on a node named pve, %s is passed on',
  async (path) => {
    expect((await world.root.get(`/api/clusters/cluster/pve/nodes/pve/${path}`)).status).toBe(200)
  },
)
