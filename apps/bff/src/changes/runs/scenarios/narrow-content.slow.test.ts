import { expect, onTestFinished, test } from 'vitest'
import { openWorldOf } from '../testing/world.ts'

test('a storage with the narrow content types of PVE 9.3 takes disks, and keeps its types when it is edited', async () => {
  const world = await openWorldOf({
    nodes: [{ name: 'pve' }],
    storages: [
      { id: 'local-lvm', type: 'lvmthin', content: 'images', total: 1e12 },
      { id: 'disks', type: 'dir', content: 'vm-vol', total: 1e12 },
    ],
    guests: [{ vmid: 100, node: 'pve', name: 'web', run: 'stopped' }],
  })
  onTestFinished(() => world.end())
  const moved = await world.run('guest-disk-move', { vmid: 100, disk: 'scsi0', storage: 'disks' })
  expect(moved.state).toBe('succeeded')
  const edited = await world.run('storage-edit', { storage: 'disks', content: ['vm-vol', 'iso'] })
  expect(edited.state).toBe('succeeded')
  const withoutDisks = await world.plan('storage-edit', { storage: 'disks', content: ['iso'] })
  expect(withoutDisks.checks.map(({ says }) => says.key)).toContain('storage-edit.guests-excluded')
})
