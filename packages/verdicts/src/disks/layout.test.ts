import { savedReplyKey, type SavedSettings } from '@steward/pve-format'
import { expect, test } from 'vitest'
import { disksOf, survivalOf, type Carrier } from './carrier.ts'
import { findDevice, physicalDisksOf } from './devices.ts'
import { diskLayoutOf, type DiskSources } from './layout.ts'
import { carrierOfPath } from './paths.ts'
import { savedDiskLayout, savedGuestData } from './saved.ts'
import { diskRows, member, mirrorOf, reportOf, rootMounts, usualNode, vdev, zfsParts, zfsPool } from './testing/node.ts'

const shown = (carrier: Carrier) => (carrier.isUnknown ? '?' : disksOf(carrier).join())
const layoutWith = (more: Partial<DiskSources>) => diskLayoutOf({ ...usualNode, ...more })
const withExt4 = [...usualNode.disks, ...diskRows('d', ['ext4*'])]

test.each([usualNode.report, null])('finds the disks of the root and of each storage (%#)', (report) => {
  const { root, storages } = layoutWith({ report })
  expect([root, ...storages.map(({ carrier }) => carrier)].map(shown)).toEqual(['A', 'A', 'A', 'B,C', ''])
})

test.each([
  ['/mnt/data/photos', 'D'],
  ['/mnt/database', 'A'],
  ['/tank/media', 'B,C'],
  ['/dev/zvol/tank/disk', 'B,C'],
  ['/dev/pve/swap', 'A'],
  ['/mnt/share/x', ''],
  ['/mnt/raid', '?'],
  ['/mnt/unplugged/x', '?'],
])('%s lies on “%s”', (path, expected) => {
  const mounts = [...rootMounts, '/mnt/data /dev/sdd1 ext4', '/mnt/share nas:/x nfs4', '/mnt/raid /dev/md0 ext4']
  const report = reportOf(withExt4, { mounts, fstab: 'UUID=1 /mnt/unplugged ext4 nofail 0 2\n' })
  expect(shown(carrierOfPath(layoutWith({ disks: withExt4, report }), path))).toBe(expected)
})

test('a mount follows its disk when a reboot swaps the names', () => {
  const report = reportOf(withExt4, { mounts: ['/mnt/data /dev/sdd1 ext4'] })
  const disks = [...diskRows('d', [], { serial: 'NEW' }), ...diskRows('e', ['ext4*'], { serial: 'D' })]
  expect(shown(carrierOfPath(layoutWith({ disks, report }), '/mnt/data'))).toBe('D')
})

test('without a report, a mounted disk may hold any path', () => {
  expect(shown(carrierOfPath(layoutWith({ disks: withExt4, report: null }), '/var/lib/vz'))).toBe('?')
})

test('a directory that is newer than the report is only traced if one disk can hold it', () => {
  const mountUnits = [{ path: '/mnt/pve/new', device: '/dev/disk/by-uuid/1', type: 'ext4' }]
  const on = (disks: DiskSources['disks']) => shown(carrierOfPath(layoutWith({ disks, mountUnits }), '/mnt/pve/new'))
  expect([on(withExt4), on([...withExt4, ...diskRows('e', ['ext4*'])]), on(usualNode.disks)]).toEqual(['D', '?', '?'])
})

const [b, c, d] = [member('B'), member('C'), member('D')]
const missing = { name: '1234', state: 'UNAVAIL', msg: 'was /dev/sdc1' }

test.each([
  ['a mirror', [vdev('tank', ...mirrorOf(b, c))], 'safe'],
  ['a degraded mirror', [vdev('tank', ...mirrorOf(b, missing))], 'lost'],
  ['a mirror that is being filled', [vdev('tank', ...mirrorOf(b, vdev('replacing-1', missing, d)))], 'lost'],
  ['a mirror with an untraced disk', [vdev('tank', ...mirrorOf(b, { ...c, name: '/dev/mapper/crypt' }))], 'unknown'],
  ['a stripe', [vdev('tank', b, c)], 'lost'],
  ['a degraded RAIDZ1', [vdev('tank', vdev('raidz1-0', b, missing, d))], 'lost'],
  ['a degraded RAIDZ2', [vdev('tank', vdev('raidz2-0', b, missing, d))], 'safe'],
  ['a cache', [vdev('tank', c), vdev('cache', b)], 'safe'],
  ['a single special device', [vdev('tank', ...mirrorOf(c, d)), vdev('special', b)], 'lost'],
])('the failure of a disk of %s', (_, children, survival) => {
  const layout = layoutWith({
    disks: [...usualNode.disks, ...diskRows('d', zfsParts)],
    pools: [zfsPool('tank', [], { children })],
  })
  expect(survivalOf(carrierOfPath(layout, '/tank'), ['B'])).toBe(survival)
})

test.each(['nvme-Other_Name_A_1-part2', 'usb-Box_A-0:0', 'wwn-0x5001', 'scsi-35001'])(
  'recognises the link %s',
  (link) => {
    const disks = physicalDisksOf([...diskRows('a', [], { wwn: '0x5001' }), ...diskRows('b', [], { serial: 'BA' })])
    expect(findDevice(disks, `/dev/disk/by-id/${link}`)?.disk).toBe('A')
  },
)

test('a serial number that two disks share identifies neither', () => {
  expect(
    physicalDisksOf([...diskRows('a'), ...diskRows('b', [], { serial: 'A' })]).map(({ serial }) => serial),
  ).toEqual([null, null])
})

test('saved settings give the same layout, and all bind mounts', () => {
  const node = 'alder'
  const saved: SavedSettings = {
    node,
    installation: '1',
    savedAt: 0,
    version: '9.2.1',
    clusterName: null,
    unread: [],
    ownVmid: null,
    outputs: {},
    files: { '/etc/pve/lxc/101.conf': 'lxc.mount.entry: /a a none bind\nlxc.mount.entry: /b b none bind\n' },
    guests: [{ vmid: 101, kind: 'lxc', name: 'web', wasRunning: true, backups: [] }],
    replies: {
      '/storage': usualNode.storages,
      [savedReplyKey('/nodes/{node}/disks/list', { node, skipsmart: true })]: usualNode.disks,
      [savedReplyKey('/nodes/{node}/disks/lvm', { node })]: { children: usualNode.groups },
      [savedReplyKey('/nodes/{node}/disks/zfs', { node })]: usualNode.pools,
      [savedReplyKey('/nodes/{node}/disks/zfs/{name}', { node, name: 'tank' })]: usualNode.pools[0],
    },
  }
  expect(savedDiskLayout(saved).storages).toEqual(layoutWith({}).storages)
  expect(savedGuestData(saved)[0]?.config?.['lxc.mount.entry']).toMatch(/\/a .*\n.*\/b /)
})
