import { expect, onTestFinished, test } from 'vitest'
import { cluster, openWorldOf } from '../../testing/world.ts'
import { failedChecksOf, gib, thin } from './testing.ts'

test('a node’s report traces its network and its boot disk to their IOMMU groups', async () => {
  const pci = [
    { id: '0000:00:1f.3', class: '0x040300', iommugroup: 9 },
    { id: '0000:00:1f.6', class: '0x020000', iommugroup: 9 },
    { id: '0000:02:00.0', class: '0x0c0330', iommugroup: 14 },
    { id: '0000:02:00.1', class: '0x010601', iommugroup: 14 },
  ]
  const disks = [
    { devpath: '/dev/sda', size: 500 * gib, serial: 'BOOT', used: 'BIOS boot', controller: '0000:02:00.1' },
  ]
  const world = await openWorldOf({
    nodes: [{ name: 'pve', pci, disks }],
    storages: [thin],
    guests: [
      { vmid: 101, node: 'pve', run: 'stopped' },
      { vmid: 102, node: 'pve', run: 'stopped', config: { hostpci0: '0000:00:1f.3' } },
    ],
  })
  onTestFinished(() => world.end())
  const checksFor = async (address: string) =>
    failedChecksOf(await world.plan('guest-device-add', { vmid: 101, device: `pci:0000:${address}` }))
  expect(await checksFor('00:1f.3')).toContain('block device.node-network')
  expect(await checksFor('02:00.0')).toContain('block device.node-disks')

  await world.root.call('saveNodeSettings', { params: { cluster, node: 'pve' } })
  await world.run('guest-share', { vmid: 102, userid: 'sam@pve', password: 'correct horse' })
  const sam = world.steward.browser()
  await sam.signIn(cluster, 'sam@pve', 'correct horse')
  const start = { vmid: 102, action: 'start' }
  expect(failedChecksOf(await world.plan('guest-power', start))).toContain('block device.node-network')
  expect(failedChecksOf(await world.plan('guest-power', start, sam))).toContain('block device.node-needs')
})
